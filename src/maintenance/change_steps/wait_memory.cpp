#include "change_steps/wait_memory.hpp"

#include "base/cluster_name.hpp"
#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "monitor/monitor_impl.hpp"
#include "roster/merge.hpp"

#include <patroni/client.hpp>

#include <chrono>
#include <utility>

namespace patroni::change_steps {
namespace {

/// A cluster that was not read for this long may have been deleted.
constexpr std::chrono::hours k_max_memory_age{24};

}  // namespace

WaitMemory::WaitMemory(Seeds::Kind source, const std::shared_ptr<Monitor::Impl>& monitor)
    : source_(source), monitor_(monitor), of_monitor_(monitor ? monitor->roster() : nullptr) {}

std::string WaitMemory::scope_to_read(const std::string& cluster) const {
    return is_store(source_) ? ClusterName::parse(cluster).scope : "";
}

MaintenanceOptions WaitMemory::with_monitor(MaintenanceOptions options,
                                            const std::string& cluster) const {
    if (of_monitor_ && source_ == Seeds::Kind::registrator) {
        options.known = to_known(of_monitor_->known_for(ClusterName::parse(cluster).scope));
    } else if (of_monitor_) {
        options.known = to_known(of_monitor_->known_cluster(scope_to_read(cluster)));
    }
    return options;
}

MaintenanceOptions WaitMemory::for_change(MaintenanceOptions options, const std::string& cluster) {
    return source_ == Seeds::Kind::registrator ? attach(std::move(options), cluster)
                                               : with_monitor(std::move(options), cluster);
}

MaintenanceOptions WaitMemory::attach(MaintenanceOptions options, const std::string& cluster) {
    if (of_monitor_ || options.load_known) {
        return with_monitor(std::move(options), cluster);
    }
    const std::string scope = scope_to_read(cluster);
    options.save_known = [this, scope, save = std::move(options.save_known)](const Seeds& seeds,
                                                                             const Known& known) {
        remember(scope, to_roster_state(known));
        if (save) {
            save(seeds, known);
        }
    };
    const std::lock_guard lock(mutex_);
    if (const auto known = by_scope_.find(scope); known != by_scope_.end()) {
        options.known = to_known(known->second);
    }
    return options;
}

void WaitMemory::on_change(const ChangeReport& change) const {
    if (const auto monitor = monitor_.lock()) {
        monitor->report_change(change.plan.seen, change.outcome);
    }
}

void WaitMemory::remember(const std::string& scope, RosterState found) {
    const std::lock_guard lock(mutex_);
    std::erase_if(by_scope_, [&](const auto& entry) {
        return found.found_at - entry.second.found_at > k_max_memory_age;
    });
    RosterState& known = by_scope_[scope];
    known = roster::merge(std::move(found), std::move(known));
}

bool WaitMemory::forget_member(const Seeds& seeds, MaintenanceOptions options,
                               std::string_view member) {
    options = attach(std::move(options), seeds.scope);
    Client client(
        seeds,
        {.member_tls = options.member.tls, .known = options.known, .log = options.member.log});
    if (options.load_known) {
        client.remember(options.load_known(seeds));
    }
    try {
        client.status();
    } catch (const Failure& failure) {
        if (failure.error().kind != ErrorKind::not_found) {
            throw;
        }
    }
    const bool is_forgotten = client.forget_member(member, seeds.scope);
    if (options.save_known) {
        options.save_known(seeds, client.known());
    }
    if (of_monitor_ && is_forgotten) {
        // A member URL lists one cluster, possibly without its name.
        const std::string scope = source_ == Seeds::Kind::api ? "" : seeds.scope;
        const roster::Roster learned(to_roster_state(client.known()));
        of_monitor_->remember_cluster(scope, learned.known_cluster(scope));
    }
    return is_forgotten;
}

void WaitMemory::forget_cluster(Seeds seeds, const MaintenanceOptions& options,
                                const std::string& cluster) {
    const ClusterName name = ClusterName::parse(cluster);
    if (name.scope.empty()) {
        return;
    }
    // A Monitor would forget all groups of a Citus cluster.
    if (const auto monitor = monitor_.lock(); monitor && !name.group) {
        monitor->forget(name.scope);
    } else if (of_monitor_) {
        of_monitor_->forget_cluster(cluster, wall_now());
    } else if (!options.load_known) {
        const std::lock_guard lock(mutex_);
        RosterState& known =
            by_scope_.try_emplace(scope_to_read(cluster), to_roster_state(options.known))
                .first->second;
        known = roster::without_cluster(std::move(known), cluster);
    } else if (options.save_known) {
        seeds.scope = name.scope;
        roster::Roster stored(to_roster_state(options.load_known(seeds)));
        if (stored.forget_cluster(cluster, wall_now())) {
            options.save_known(seeds, to_known(stored.known()));
        }
    }
}

}  // namespace patroni::change_steps
