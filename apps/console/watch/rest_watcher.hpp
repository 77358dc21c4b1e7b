#pragma once

#include "transport/loop_timer.hpp"

#include <patroni/client.hpp>
#include <patroni/store_watch.hpp>

namespace console {

/// Replaces the watch of a DCS that only the members can read, such as Patroni's Raft. It polls
/// their REST API, and reports `cluster` and `current`, or else `lost`.
class RestWatcher {
public:
    using Listener = patroni::Callback<void(const patroni::StoreEvent&)>;

    /// Starts to poll. `runtime` must outlive it, and the listener must not destroy it.
    RestWatcher(patroni::Runtime& runtime, patroni::Seeds seeds, patroni::ClientOptions options,
                Listener listener);

private:
    void poll();
    void publish(const patroni::Result<patroni::Cluster>& cluster);
    patroni::Result<patroni::Cluster> cluster_in(const patroni::StatusReport& report) const;

    std::string scope_;
    patroni::Client client_;
    Listener listener_;
    patroni::transport::LoopTimer timer_;
};

}  // namespace console
