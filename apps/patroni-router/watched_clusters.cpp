#include "patroni-router/watched_clusters.hpp"

#include "base/text.hpp"
#include "client_config/known_members.hpp"
#include "entry_points/runtime_impl.hpp"
#include "monitor/known_members_writer.hpp"
#include "monitor/monitor_impl.hpp"

#include <chrono>
#include <utility>

namespace patroni::router {
namespace {

constexpr std::chrono::seconds k_restart_delay{10};
/// For the first response of a cluster without a DCS.
constexpr std::chrono::seconds k_first_response_limit{1};

}  // namespace

WatchedClusters::WatchedClusters(Runtime& runtime, std::function<void(const std::string&)> log,
                                 std::function<Result<void>()> reapply,
                                 client_config::Environment environment)
    : runtime_(runtime),
      log_(std::move(log)),
      reapply_(std::move(reapply)),
      environment_(std::move(environment)),
      restart_timer_(impl_of(runtime).context) {}

WatchedClusters::ByName WatchedClusters::prepare(
    const std::vector<ClusterSettings>& settings) const {
    ByName clusters;
    for (const ClusterSettings& wanted : settings) {
        const auto known = clusters_.find(wanted.name);
        const bool continues = known != clusters_.end() && known->second.source == wanted.source &&
                               !known->second.has_ended;
        clusters[wanted.name] = continues ? known->second
                                          : Cluster{.monitor = make_monitor(wanted),
                                                    .source = wanted.source,
                                                    .events = {},
                                                    .has_store = is_store(wanted.seeds.kind)};
    }
    return clusters;
}

std::shared_ptr<Monitor> WatchedClusters::make_monitor(const ClusterSettings& settings) const {
    MonitorOptions options = settings.monitor;
    if (Known cached = client_config::load_known_members(settings.seeds, environment_);
        !cached.empty()) {
        options.known = std::move(cached);
    }
    auto monitor = std::make_shared<Monitor>(runtime_, settings.seeds, std::move(options));
    keep_known_members(runtime_, *monitor, settings.seeds, environment_);
    return monitor;
}

void WatchedClusters::use(ByName clusters) {
    for (auto& [name, old] : clusters_) {
        const auto still = clusters.find(name);
        if (still == clusters.end() || still->second.monitor != old.monitor) {
            old.events.cancel();
        }
    }
    for (auto& [name, cluster] : clusters) {
        const auto known = clusters_.find(name);
        if (known == clusters_.end() || known->second.monitor != cluster.monitor) {
            cluster.events = cluster.monitor->start_events(
                [this, cluster_name = name](const TopologyEvent& event) {
                    on_event(cluster_name, event);
                });
            cluster.on_store_warning = std::make_shared<monitor::StoreWarning::Listener>(
                std::bind_front(&WatchedClusters::on_store_warning, this, name));
            impl_of(*cluster.monitor)->watcher().store_warning().add(cluster.on_store_warning);
            impl_of(*cluster.monitor)
                ->watcher()
                .set_warning_log(
                    {LogLevel::warning, [this, cluster_name = name](const LogEvent& event) {
                         log_(cluster_name + ": " + std::string(event.message));
                     }});
            if (!cluster.has_store) {
                log_silent_members(name, *cluster.monitor);
            }
        }
    }
    clusters_ = std::move(clusters);
}

void WatchedClusters::on_store_warning(const std::string& cluster, const std::string& warning) {
    log_(cluster + ": " + (warning.empty() ? "the DCS can be read again" : warning));
}

/// Only a DCS has an event for a source that does not respond.
void WatchedClusters::log_silent_members(const std::string& cluster, Monitor& monitor) {
    monitor.start_select({.target = Selector::Target::any}, k_first_response_limit,
                         [this, cluster](const Result<Selection>& selected) {
                             // Only an error of the source has an endpoint.
                             if (!selected && !selected.error().endpoint.empty()) {
                                 log_(cluster +
                                      ": the source cannot be read, and no member is known: " +
                                      to_line(selected.error()));
                             }
                         });
}

void WatchedClusters::on_event(const std::string& cluster, const TopologyEvent& event) {
    using Kind = TopologyEvent::Kind;
    const std::string name = cluster + ": ";
    if (event.kind == Kind::store_lost || (event.kind == Kind::current && event.now->store_lost)) {
        if (event.now->members.empty()) {  // Otherwise `on_store_warning` follows.
            log_(name + "the source cannot be read, and no member is known: " + event.why);
        }
    } else if (event.kind == Kind::current && !event.why.empty()) {
        log_(name + event.why);
    } else if (event.kind == Kind::current && event.now->kind == Topology::Kind::unknown) {
        const auto found = clusters_.find(cluster);
        const std::string labels =
            found != clusters_.end() ? impl_of(*found->second.monitor)->watcher().label_hint() : "";
        log_(name + "the source has no cluster " + in_quotes(shown_word(event.now->scope)) +
             " yet. Check the name" + labels);
    } else if (event.kind == Kind::lock_moved) {
        log_(name + shown_word(event.member) + " now holds the leader lock");
    } else if (event.kind == Kind::store_back && event.before->members.empty()) {
        log_(name + "the source can be read again");
    } else if (event.kind == Kind::ended) {
        log_(name + "the cluster cannot be watched; the router tries again in 10 s: " + event.why);
        if (const auto found = clusters_.find(cluster); found != clusters_.end()) {
            found->second.has_ended = true;
            schedule_restart();
        }
    }
}

void WatchedClusters::schedule_restart() {
    restart_timer_.start(k_restart_delay, [this] {
        if (!reapply_()) {
            schedule_restart();
        }
    });
}

}  // namespace patroni::router
