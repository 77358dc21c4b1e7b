#pragma once

#include <patroni/topology.hpp>

#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::topology {

/// Keeps a responsive replica without a member key for one `loop_wait` after the DCS has returned.
/// A hung etcd ends its overdue leases then, and Patroni writes the key again in its next HA loop.
/// No I/O and no clock.
class KeyGrace {
public:
    using Time = std::chrono::steady_clock::time_point;

    void on_dcs_lost();
    void on_dcs_returned(Time grace_ends_at);
    /// The result of a request to the REST API of a member.
    void on_result(const std::string& member, bool has_responded);

    /// Returns the members with a key, and those of `before` that stay without one, sorted by name.
    std::vector<TopologyMember> complete(std::vector<TopologyMember> with_key,
                                         const std::vector<TopologyMember>& before, Time now);
    /// Removes the members that may no longer stay.
    void remove_overdue(std::vector<TopologyMember>& members, Time now);
    std::optional<Time> due() const { return kept_.empty() ? std::nullopt : ends_at_; }

private:
    bool may_stay(const std::string& member, Time now) const;

    bool is_dcs_lost_ = false;
    std::optional<Time> ends_at_;
    std::set<std::string> responsive_;  ///< By their last result since the loss of the DCS.
    std::set<std::string> kept_;
};

}  // namespace patroni::topology
