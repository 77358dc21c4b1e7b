#pragma once

#include <patroni/types/topology.hpp>

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace patroni::routing {

/// Keeps a responsive replica without a member key for one `loop_wait` after the DCS has returned.
/// A hung etcd ends its overdue leases then, and Patroni writes the key again in its next HA loop.
/// No I/O and no clock.
class KeyGrace {
public:
    using Time = std::chrono::steady_clock::time_point;

    void on_dcs_lost() { *this = {}; }
    void on_dcs_returned(Time grace_ends_at) { ends_at_ = grace_ends_at; }
    /// The result of a request to the REST API of a member.
    void on_result(const std::string& member, bool has_responded) {
        has_responded_[member] = has_responded;
    }

    /// Returns the members with a key, and those of `before` that stay without one, sorted by name.
    std::vector<TopologyMember> complete(std::vector<TopologyMember> with_key,
                                         const std::vector<TopologyMember>& before, Time now);
    /// Removes the members that may no longer stay. One that was not queried since the loss of the
    /// DCS loses its `round_trip`, so that it must respond before it is selected again.
    void update(std::vector<TopologyMember>& members, Time now);
    std::optional<Time> due() const { return kept_.empty() ? std::nullopt : ends_at_; }

private:
    bool may_stay(const std::string& member, Time now) const;

    std::optional<Time> ends_at_;
    std::map<std::string, bool> has_responded_;  ///< The last results since the loss of the DCS.
    std::set<std::string> kept_;
};

}  // namespace patroni::routing
