#pragma once

#include "observe/contacts.hpp"
#include "observe/observed_cluster.hpp"
#include "observe/overview_facts.hpp"
#include "routing/route_rules.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace patroni::routing {

struct LockReport {
    enum class State { held, free, unknown };

    State state = State::unknown;
    std::optional<RouteRules::Lock> lock = std::nullopt;  ///< If it is held.
    Split split = Split::none;
};

/// Finds the lock holder in the reports of the members, for a client without the DCS.
///
/// Of two primaries, the one with the higher timeline has the lock, unless the other one sees a
/// lock and reaches the DCS. Then only a current `GET /cluster` decides.
///
/// Registrator has the names of containers, and often other addresses than Patroni publishes. The
/// leader of `GET /cluster` is then matched with a container only if the member reports its name.
/// So this class remembers both names: a leader that stops responding is no leader change.
class ReportedLock {
public:
    /// `contacts` have the times of the responses in `observed`. `last_holder` can be empty.
    LockReport judge(observe::ObservedCluster observed, const observe::OverviewFacts& overview,
                     const std::string& last_holder, const observe::Contacts& contacts,
                     observe::Contact::Time now);
    /// The holder has the name of the source. `leader` is that of `GET /cluster`, or nullptr.
    /// Returns nullopt if no member is named, or runs as the only newest primary.
    std::optional<RouteRules::Lock> find(const observe::ObservedCluster& observed,
                                         const PublishedMember* leader);
    void on_leader_named(std::string in_patroni, std::string in_source);

private:
    /// `GET /cluster` has named `holder`, so this timeline of `rival` began with no failover. It
    /// outvotes the holder no longer, even if that one loses the DCS or restarts.
    struct Defence {
        std::string holder;
        std::string rival;
        std::optional<std::int64_t> timeline;
    };

    LockReport contest(const observe::Contact& defender, const observe::Contact& rival);

    Split split_ = Split::none;  ///< Of the contest that `GET /cluster` has yet to decide.
    observe::Contact::Time rival_seen_at_{};  ///< The start of that contest.
    std::optional<Defence> defence_;
    std::string in_patroni_;
    std::string in_source_;
    std::optional<std::int64_t> timeline_;  ///< By which the names were matched.
};

}  // namespace patroni::routing
