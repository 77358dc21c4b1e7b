#pragma once

#include "console/watch/watched_cluster.hpp"

#include <chrono>
#include <map>
#include <vector>

namespace console {

/// When each cluster of a DCS is polled next. A cluster has no time while it is being polled,
/// unless a change in the DCS asks for another poll.
class PollSchedule {
public:
    using Time = std::chrono::steady_clock::time_point;

    void set(const ClusterId& id, Time time) { times_[id] = time; }
    void set_now(const ClusterId& id) { set(id, std::chrono::steady_clock::now()); }
    /// Keeps a time that was set during the poll.
    void set_after_poll(const ClusterId& id, Time time) { times_.try_emplace(id, time); }
    /// Makes the poll due, unless it is running.
    void advance(const ClusterId& id);
    void advance_all();
    void remove(const ClusterId& id) { times_.erase(id); }

    /// The longest waiting first, so that unresponsive members do not delay others for long.
    std::vector<ClusterId> due() const;

private:
    std::map<ClusterId, Time> times_;
};

}  // namespace console
