#pragma once

#include "entry_points/call_loop.hpp"
#include "monitor/cluster_watcher.hpp"
#include "monitor/hang_watch.hpp"

#include <patroni/monitor.hpp>

#include <memory>
#include <stop_token>
#include <thread>
#include <utility>

namespace patroni {

/// A ClusterWatcher with its event loop, and a thread for the loop if the user has no Runtime.
/// PoolGuard and PoolCore also use this class.
class [[gnu::visibility("hidden")]] Monitor::Impl {
public:
    Impl(Runtime* runtime, Seeds seeds, MonitorOptions options);
    ~Impl();

    Runtime& runtime() const noexcept { return runtime_; }
    const OwningProcess& owner() const noexcept { return loop_.owner(); }
    ClusterWatcher& watcher() const noexcept { return *watcher_; }
    bool running_in_this_thread() const noexcept { return runtime_.running_in_this_thread(); }

    /// For reads of the cluster that the watcher does not make.
    struct Source {
        Seeds seeds;
        TlsSettings member_tls;
    };
    const Source& source() const noexcept { return source_; }

    /// Ends blocked selections, and waits for the thread if there is one.
    void stop_thread();
    /// Thread-safe.
    void close();
    /// Ends blocked selections without the loop, which may not be running.
    std::stop_token closed() const noexcept { return closed_.get_token(); }

    /// Calls `function(watcher)` on the loop, unless the monitor ends before. Thread-safe.
    template <class Function>
    void post(Function function) const {
        runtime_.post([weak = std::weak_ptr(watcher_), function = std::move(function)]() mutable {
            if (const auto watcher = weak.lock()) {
                function(*watcher);
            }
        });
    }

    /// See `HangWatch::add`. Thread-safe.
    void watch_for_hangs(std::weak_ptr<ReadPool> pool) const;

    /// Adds a listener or a selection, which the Operation removes. Thread-safe.
    template <class... Arguments>
    Operation add(Arguments... arguments) const;

private:
    const Source source_;
    std::unique_ptr<Runtime> own_;
    Runtime& runtime_;
    CallLoop loop_;
    std::unique_ptr<dcs::Backend> store_;  ///< nullptr if the seeds name members.
    std::shared_ptr<ClusterWatcher> watcher_;
    std::shared_ptr<HangWatch> hang_watch_;
    std::stop_source closed_;
    std::thread thread_;
};

}  // namespace patroni
