#include "console/fleet/fleet_monitor.hpp"

#include "base/certificate_expiry.hpp"
#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"
#include "codec/json.hpp"
#include "codec/known_document.hpp"

#include <algorithm>
#include <array>
#include <set>

namespace console {
namespace {

using patroni::Verdict;

constexpr std::array<std::string_view, 6> k_urgencies{"needs_somebody", "unclear", "troubled",
                                                      "passing",        "well",    "not_asked"};

}  // namespace

std::string_view to_string(Urgency urgency) noexcept {
    return k_urgencies[static_cast<std::size_t>(urgency)];
}

Urgency urgency_from(std::string_view word) noexcept {
    const auto* const found = std::ranges::find(k_urgencies, word);
    return found == k_urgencies.end() ? Urgency::unknown
                                      : static_cast<Urgency>(found - k_urgencies.begin());
}

Urgency urgency_of(const WatchedCluster& cluster, Silenced silenced) {
    if (!cluster.checked_at()) {
        return Urgency::unchecked;
    }
    if (cluster.has_critical(silenced)) {
        return Urgency::critical;
    }
    // A new critical problem matters more than an open warning.
    if (!cluster.has_open(silenced) || cluster.has_pending_critical(silenced)) {
        return cluster.problems().empty() ? Urgency::healthy : Urgency::recovering;
    }
    return cluster.status().verdict == Verdict::unknown ? Urgency::unknown : Urgency::degraded;
}

std::pair<Urgency, int> urgency_rank(Urgency urgency, std::optional<Verdict> verdict) {
    const bool has_no_leader = verdict == Verdict::split || verdict == Verdict::no_leader;
    if (urgency == Urgency::recovering && has_no_leader) {
        return {Urgency::critical, 3};  // Just below the critical ones.
    }
    const int rank = urgency != Urgency::critical    ? 0
                     : verdict == Verdict::split     ? 0
                     : verdict == Verdict::no_leader ? 1
                                                     : 2;
    return {urgency, rank};
}

const TimedProblem* Row::problem() const {
    return cluster->problems().empty() ? nullptr : &cluster->problems().front();
}

std::string Row::path() const {
    return cluster_path(store->name(), cluster->scope(), cluster->group());
}

std::string Row::known_members() const {
    return patroni::codec::to_json(patroni::codec::known_document(cluster->known()));
}

std::string cluster_path(const std::string& store, const std::string& scope,
                         std::optional<int> group) {
    return patroni::percent_encode_query(store) + "/" + patroni::percent_encode_query(scope) +
           (group ? "/" + std::to_string(*group) : "");
}

void FleetMonitor::add(std::string name, patroni::Seeds seeds,
                       patroni::ClientOptions client_options, std::string options,
                       std::string login_options) {
    stores_.push_back(std::make_shared<WatchedStore>(
        runtime_, std::move(name), std::move(seeds), std::move(client_options),
        [this](const WatchedStore& store, const WatchedCluster* cluster,
               const LeaderChange* change) { on_change(store, cluster, change); },
        [this](const WatchedStore& store, WatchedCluster& cluster) { restore(store, cluster); },
        [this](WatchedStore& store, const WatchedCluster& cluster, patroni::ClusterStatus& status) {
            partners_.compare(store, cluster, status, patroni::wall_now());
        }));
    stores_.back()->options = std::move(options);
    stores_.back()->login_options = std::move(login_options);
}

void FleetMonitor::set_history(std::unique_ptr<EventHistory> history) {
    memory_.use(*history);
    partners_.restore(memory_.partnerships());
    events_.set_history(std::move(history));
}

void FleetMonitor::restore(const WatchedStore& store, WatchedCluster& cluster) {
    const std::string name = cluster.name();
    cluster.restore(events_.open_problems(store.name(), name),
                    events_.failures(store.name(), name));
    for (auto& work : events_.planned_work(store.name(), name)) {
        cluster.add_planned_work(std::move(work), patroni::wall_now());
    }
    cluster.restore_vanished(events_.vanished(store.name(), name));
    if (auto memory = memory_.take(store.name(), name, patroni::wall_now())) {
        cluster.restore(*std::move(memory));
    }
}

void FleetMonitor::start() {
    std::set<std::string> names;
    for (const auto& store : stores_) {
        names.insert(store->name());
    }
    events_.close_other_stores(names, patroni::wall_now());
    memory_.keep_only(names);
    for (const auto& store : stores_) {
        for (const auto& cluster : memory_.clusters(store->name(), store->selection())) {
            store->add_remembered({cluster->scope, cluster->group});
        }
        store->start();
    }
    started_at_ = patroni::wall_now();
    update_lost_hosts();
    update_alerts();
}

void FleetMonitor::stop() {
    alert_timer_.stop();
    host_timer_.stop();
    memory_.save(partners_.known());
    for (const auto& store : stores_) {
        store->stop();
        for (const auto& [name, cluster] : store->clusters()) {
            memory_.save(store->name(), *cluster, patroni::wall_now());
        }
    }
}

std::vector<Row> FleetMonitor::rows(Silenced silenced) const {
    std::vector<Row> rows;
    for (const auto& store : stores_) {
        for (const auto& [name, cluster] : store->clusters()) {
            rows.push_back({store.get(), cluster.get(), urgency_of(*cluster, silenced)});
        }
    }
    // Stores and clusters are sorted by name already.
    std::ranges::stable_sort(rows, {}, [](const Row& row) {
        return urgency_rank(row.urgency, row.cluster->status().verdict);
    });
    return rows;
}

std::optional<Row> FleetMonitor::find(std::string_view store, std::string_view name) const {
    for (const auto& one : stores_) {
        if (one->name() != store) {
            continue;
        }
        for (const auto& [key, cluster] : one->clusters()) {
            if (cluster->name() == name) {
                return Row{one.get(), cluster.get(), urgency_of(*cluster)};
            }
        }
    }
    return std::nullopt;
}

void FleetMonitor::poll_soon(const Row& row) {
    for (const auto& store : stores_) {
        if (store.get() == row.store) {
            store->poll_soon(*row.cluster);
        }
    }
}

void FleetMonitor::add_planned_work(const Row& row, const PlannedWork& work) {
    const WatchedCluster& cluster = *row.cluster;
    row.store->clusters()
        .at({cluster.scope(), cluster.group()})
        ->add_planned_work(work, patroni::wall_now());
    events_.on_planned_work(row.store->name(), cluster.name(), work, patroni::wall_now());
    poll_soon(row);
    changed_(*row.store, &cluster);
}

void FleetMonitor::end_finished_work(const WatchedStore& store, const WatchedCluster& cluster) {
    const auto now = patroni::wall_now();
    WatchedCluster& watched = *store.clusters().at({cluster.scope(), cluster.group()});
    for (const PlannedWork& work : watched.end_finished_work(now)) {
        events_.on_planned_work(store.name(), cluster.name(), work, now);
    }
}

bool FleetMonitor::forget(const Row& row, const std::string& member) {
    if (!row.cluster->can_forget(member)) {
        return false;
    }
    const auto store = std::ranges::find(stores_, row.store, &std::shared_ptr<WatchedStore>::get);
    (*store)->forget(*row.cluster, member);
    return true;
}

bool FleetMonitor::forget_partner(const Row& row, const std::string& scope) {
    if (!partners_.forget(*row.store, *row.cluster, scope)) {
        return false;
    }
    poll_soon(row);
    return true;
}

/// They have no remaining time, which would change a label of the metrics.
std::vector<patroni::ClusterProblem> FleetMonitor::warnings() const {
    std::vector<patroni::ClusterProblem> all;
    const auto validity = own_certificate_ ? own_certificate_() : std::nullopt;
    if (validity && !expiry_warning(*validity, patroni::wall_now()).empty()) {
        all.push_back({patroni::problem_kind::certificate_expires, "console",
                       "The certificate of patctl serve is valid until " +
                           patroni::to_iso(validity->ends) + ". Renew the file of --tls-cert"});
    }
    const std::string failure = events_.history() != nullptr ? events_.history()->failure() : "";
    if (!failure.empty()) {
        all.push_back({"history_unwritable", "console",
                       "patctl serve cannot write its history: " + failure +
                           ". A restart would lose events and outages. Check its disk"});
    }
    return all;
}

StoreState FleetMonitor::state_of(const WatchedStore& store) const {
    StoreState state{store.name()};
    for (const auto& [name, cluster] : store.clusters()) {
        if (cluster->checked_at()) {
            state.clusters.push_back(cluster.get());
        }
        if (store.unresponsive().contains(name)) {
            state.unreachable.insert(cluster.get());
        }
    }
    if (store.outage()) {
        const std::string kind(store.is_down() ? k_store_lost : k_members_unreachable);
        state.outage = {{kind, "", *store.outage(), patroni::Severity::critical},
                        store.outage_since()};
    }
    for (const TimedProblem& problem : events_.open_problems(store.name(), "")) {
        if (problem.what.kind == k_host_lost) {
            state.lost_hosts.insert(problem.what.member);
        } else if (problem.what.kind == k_store_lost && !store.is_current()) {
            // Also an outage from before a restart.
            state.outage = {
                {problem.what.kind, "", problem.what.message, patroni::Severity::critical},
                problem.since};
        }
    }
    state.warnings = store.warnings();
    return state;
}

void FleetMonitor::update_alerts() {
    // A shared cause is only visible after the first poll of all clusters.
    constexpr std::chrono::seconds k_max_first_poll{30};
    const auto now = patroni::wall_now();
    for (const auto& store : stores_) {
        const std::string& name = store->name();
        store->check_quorum(now);
        const StoreState state = state_of(*store);
        // The outage of an unread DCS is reported after some seconds.
        const bool is_ready = store->is_checked() && (store->is_current() || state.outage);
        if (!alerts_.contains(name) && (is_ready || now - started_at_ > k_max_first_poll)) {
            alerts_.emplace(name, memory_.alerts(name, now));
        }
        if (const auto alerts = alerts_.find(name); alerts != alerts_.end()) {
            alerts->second.update(state, now);
            memory_.save(name, {now, store->selection(), alerts->second.firing()});
        }
    }
    save_outages(now);
    memory_.save(partners_.known());
    alert_timer_.start(std::chrono::seconds(1), [this] { update_alerts(); });
}

/// Each poll of an outage raises its lower limit, although nothing visible changes.
void FleetMonitor::save_outages(patroni::WallTime now) {
    for (const auto& store : stores_) {
        for (const auto& [name, cluster] : store->clusters()) {
            const Leadership& leadership = cluster->leadership();
            if ((leadership.down_since() || leadership.no_commit_since()) &&
                cluster->checked_at() > outages_saved_at_) {
                memory_.save(store->name(), *cluster, now);
            }
        }
    }
    outages_saved_at_ = now;
}

void FleetMonitor::update_lost_hosts() {
    constexpr std::chrono::seconds k_pause{5};
    for (const auto& store : stores_) {
        if (store->is_complete() && !store->outage()) {
            events_.on_lost_hosts(store->name(),
                                  find_lost_hosts(hosted_members(*store), is_one_host),
                                  patroni::wall_now());
        }
    }
    host_timer_.start(k_pause, [this] { update_lost_hosts(); });
}

void FleetMonitor::on_change(const WatchedStore& store, const WatchedCluster* cluster,
                             const LeaderChange* change) {
    if (change != nullptr) {
        events_.on_leader_change(store.name(), cluster->name(), *change);
    } else if (cluster != nullptr) {
        end_finished_work(store, *cluster);
        events_.on_problems(store.name(), *cluster);
        events_.on_vanished(store.name(), *cluster, patroni::wall_now());
    } else if (store.outage()) {
        events_.on_store_outage(store.name(), *store.outage(), store.outage_since());
    } else if (store.is_current()) {
        std::set<std::string> names;
        for (const auto& [name, one] : store.clusters()) {
            names.insert(one->name());
        }
        events_.on_store_read(store.name(), names, patroni::wall_now());
        memory_.keep_only(store.name(), names);
    }
    if (cluster != nullptr) {
        memory_.save(store.name(), *cluster, patroni::wall_now());
    }
    changed_(store, cluster);
}

}  // namespace console
