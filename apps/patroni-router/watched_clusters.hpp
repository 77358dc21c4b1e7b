#pragma once

#include "client_config/environment.hpp"
#include "monitor/store_warning.hpp"
#include "patroni-router/router_settings.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/monitor.hpp>
#include <patroni/runtime.hpp>

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace patroni::router {

/// A Monitor for each configured cluster.
class WatchedClusters {
public:
    struct Cluster {
        std::shared_ptr<Monitor> monitor;
        Value source;
        Operation events;
        bool has_store = false;  ///< The source is a DCS.
        bool has_ended = false;
        std::shared_ptr<monitor::StoreWarning::Listener> on_store_warning = nullptr;
    };
    using ByName = std::map<std::string, Cluster>;

    /// `reapply` applies the settings again, to replace a monitor that has ended.
    WatchedClusters(Runtime& runtime, std::function<void(const std::string&)> log,
                    std::function<Result<void>()> reapply,
                    client_config::Environment environment = {});

    /// Returns the clusters for `use`. Monitors with the same source continue. Throws Failure.
    ByName prepare(const std::vector<ClusterSettings>& settings) const;
    void use(ByName clusters);

    const ByName& all() const noexcept { return clusters_; }

private:
    std::shared_ptr<Monitor> make_monitor(const ClusterSettings& settings) const;
    void on_event(const std::string& cluster, const TopologyEvent& event);
    void on_store_warning(const std::string& cluster, const std::string& warning);
    void log_silent_members(const std::string& cluster, Monitor& monitor);
    void schedule_restart();

    Runtime& runtime_;
    std::function<void(const std::string&)> log_;
    std::function<Result<void>()> reapply_;
    client_config::Environment environment_;  ///< For the cache of known members.
    ByName clusters_;
    transport::LoopTimer restart_timer_;
};

}  // namespace patroni::router
