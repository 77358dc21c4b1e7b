#pragma once

#include "topology/route_rules.hpp"

#include <patroni/status.hpp>

#include <cstdint>
#include <optional>
#include <string>

namespace patroni::topology {

/// Finds the lock holder in the reports of the members, for a client without the DCS.
///
/// Registrator has the names of containers, and often other addresses than Patroni publishes. A
/// status then matches the leader of `GET /cluster` with a container only if the member reports its
/// name. So this class remembers both names: a leader that stops responding is no leader change.
class ReportedLock {
public:
    /// The holder has the name of the source. `leader` is that of `GET /cluster`, or nullptr.
    /// Returns nullopt if the lock is free or unknown.
    std::optional<RouteRules::Lock> find(const ClusterStatus& status,
                                         const PublishedMember* leader);
    void on_leader_named(std::string in_patroni, std::string in_source);

private:
    std::string in_patroni_;
    std::string in_source_;
    std::optional<std::int64_t> timeline_;  ///< By which the names were matched.
};

}  // namespace patroni::topology
