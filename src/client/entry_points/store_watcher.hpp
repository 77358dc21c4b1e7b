#pragma once

#include "dcs/backend.hpp"
#include "discovery/cluster_mirror.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/store_watch.hpp>

#include <chrono>
#include <memory>

namespace patroni {

/// Returns the silence after which a program that acts on a watch checks its connection. A watch on
/// an unreachable node is silent, and its keys are outdated until that is noticed.
std::chrono::milliseconds close_watch_silence(Seeds::Kind kind);

/// One watch of a Store. A ClusterMirror turns changed keys into events of clusters. It delays some
/// of them, because a key that vanishes may come back immediately.
class StoreWatcher : public std::enable_shared_from_this<StoreWatcher> {
public:
    /// No callback runs after `store` has expired.
    StoreWatcher(boost::asio::io_context& context, std::weak_ptr<const void> store,
                 discovery::ClusterMirror mirror, std::chrono::milliseconds silence,
                 Callback<void(const StoreEvent&)> on_event);

    void start(dcs::Backend& backend, dcs::Resumption resumption = dcs::Resumption::each_change);
    /// The last event is `ended` (cancelled). It is sent from the loop, even before `start`.
    void cancel();

private:
    void on_watch_event(dcs::WatchEvent event);
    void publish(const std::vector<StoreEvent>& events);
    void start_timer();

    boost::asio::io_context& context_;
    std::weak_ptr<const void> store_;
    discovery::ClusterMirror mirror_;
    std::chrono::milliseconds silence_;
    Callback<void(const StoreEvent&)> on_event_;
    transport::LoopTimer timer_;
    Operation operation_;
    bool is_started_ = false;
    bool is_cancelled_ = false;
    bool has_ended_ = false;
};

}  // namespace patroni
