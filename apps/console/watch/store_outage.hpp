#pragma once

#include "console/watch/cluster_list.hpp"
#include "entry_points/runtime_impl.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/seeds.hpp>

#include <optional>
#include <set>
#include <string>
#include <vector>

namespace console {

/// Decides whether the clusters of a DCS cannot be checked, and why.
class StoreOutage {
public:
    enum class State {
        none,
        failing,  ///< It is not reported yet, because a watch moves to another server on its own.
        unreadable,
        isolated,  ///< The members of many clusters do not respond, but keep their keys.
    };

    /// All arguments must outlive it.
    StoreOutage(patroni::Runtime& runtime, const std::string& store, const patroni::Seeds& seeds,
                ClusterList& clusters, PollSchedule& schedule)
        : store_(store),
          seeds_(seeds),
          clusters_(clusters),
          schedule_(schedule),
          timer_(impl_of(runtime).context) {}

    void stop() { timer_.stop(); }
    void on_read();
    void on_error(patroni::Error error);
    /// Returns true if the poll must be ignored, because this host cannot reach the members.
    bool on_poll(const WatchedCluster& cluster,
                 const std::vector<patroni::observe::Observation>& responses);
    void on_removed(const ClusterId& id) { unresponsive_.erase(id); }

    State state() const noexcept;
    bool has_error() const noexcept { return error_.has_value(); }
    /// Also while the DCS has an error.
    bool is_isolated() const noexcept { return is_isolated_; }
    /// Only in the states `unreadable` and `isolated`.
    const std::optional<std::string>& reason() const noexcept { return reason_; }
    patroni::WallTime since() const noexcept { return since_; }
    const std::set<ClusterId>& unresponsive() const noexcept { return unresponsive_; }

private:
    bool are_pods_unreachable() const;
    void publish();

    const std::string& store_;
    const patroni::Seeds& seeds_;
    ClusterList& clusters_;
    PollSchedule& schedule_;
    patroni::transport::LoopTimer timer_;
    std::optional<patroni::Error> error_;
    std::set<ClusterId> unresponsive_;
    bool is_isolated_ = false;
    std::optional<std::string> reason_;
    patroni::WallTime since_{};
};

}  // namespace console
