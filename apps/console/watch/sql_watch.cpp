#include "console/watch/sql_watch.hpp"

#include "cluster_settings/setting_value.hpp"

namespace console {
namespace {

constexpr std::chrono::seconds k_test_interval{1};
constexpr std::chrono::seconds k_statistics_interval{5};
/// CREATE DATABASE waits 5 s for the sessions in its template.
constexpr std::chrono::seconds k_sql_session_lifetime{3};

}  // namespace

void SqlWatch::update(const std::map<Name, std::unique_ptr<WatchedCluster>>& clusters) {
    if (!options_.is_enabled()) {
        return;
    }
    std::erase_if(watches_, [&](const auto& watch) {
        return !clusters.contains(watch.first) && !watch.second.worker->is_busy();
    });
    for (const auto& [name, cluster] : clusters) {
        if (!patroni::cluster_settings::is_standby_cluster(cluster->published().config)) {
            check(name, cluster->status_for_login());
        }
    }
}

/// The holder of the lock may accept writes before a poll shows it, or while its Patroni is hung.
void SqlWatch::check(const Name& name, const patroni::ClusterStatus& status) {
    const auto* primary = status.find(status.primary.value_or(status.lock_holder.value_or("")));
    if (primary == nullptr) {
        return;
    }
    Watch& watch = watches_[name];
    if (!watch.worker) {
        watch.worker = std::make_shared<patroni::SqlWorker>(
            loop_, options_,
            options_.tests_writes ? k_sql_session_lifetime : std::chrono::seconds(0));
    }
    const auto now = std::chrono::steady_clock::now();
    if (now < watch.due || watch.worker->is_busy()) {
        return;
    }
    const bool is_urgent = options_.tests_writes || !status.accepts_writes();
    watch.due = now + (is_urgent ? k_test_interval : k_statistics_interval);
    watch.worker->start(patroni::sql_check::target_of(*primary, status),
                        std::bind_front(found_, name));
}

}  // namespace console
