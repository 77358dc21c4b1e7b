#pragma once

#include "observe/contacts.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/value.hpp>

#include <optional>

namespace patroni::observe {

/// What an ObservedCluster does not show of the last `GET /cluster` and `GET /config`.
struct OverviewFacts {
    Value config;                          ///< The dynamic configuration; null: unknown.
    std::optional<Contact::Time> read_at;  ///< nullopt: there is no overview.
    const PublishedMember* leader = nullptr;
    bool lacks_standby = false;  ///< A standby has connected since then, and may be a new member.
};

}  // namespace patroni::observe
