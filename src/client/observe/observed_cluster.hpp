#pragma once

#include <patroni/status.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::observe {

/// What the members and the source show of one cluster, without any judgement. Routing decides from
/// this alone. A report adds the health, the problems and the verdict.
struct ObservedCluster {
    // ClusterStatus describes these fields.
    std::string scope;
    std::optional<std::string> system_identifier;
    /// Sorted by name. The fields about health and failover candidates are not set.
    std::vector<MemberHealth> members;
    std::optional<std::string> primary;
    std::optional<std::string> standby_leader;
    std::vector<std::string> primaries_seen;
    FactSource lock_source = FactSource::none;
    std::optional<std::string> lock_holder;
    std::optional<ScheduledSwitchover> scheduled_switchover;

    /// The members in `GET /cluster` that the source does not list.
    std::vector<std::string> unlisted_members;
    /// True if `GET /cluster` was needed, but has failed or was not sent.
    bool lacks_overview = false;

    /// As in ClusterStatus.
    const MemberHealth* find(std::string_view member) const noexcept;
    const MemberHealth* leader() const noexcept;
};

/// The parameter of a rule that applies to an ObservedCluster and to a ClusterStatus alike. Like a
/// `std::string_view`, it must not outlive its source.
struct ClusterRef {
    ClusterRef(const ObservedCluster& cluster);
    ClusterRef(const ClusterStatus& cluster);

    const std::string& scope;
    const std::optional<std::string>& system_identifier;
    const std::vector<MemberHealth>& members;
    const std::optional<std::string>& lock_holder;
    const MemberHealth* leader;  ///< nullptr: none.
};

}  // namespace patroni::observe
