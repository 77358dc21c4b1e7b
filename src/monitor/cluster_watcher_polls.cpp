// The part of ClusterWatcher that polls the members while no DCS responds.
#include "base/random_engine.hpp"
#include "base/text.hpp"
#include "monitor/cluster_watcher.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// While a cluster has a primary that responds to its probes, a poll costs this for each member.
constexpr milliseconds k_poll_interval_per_member{7000};
constexpr milliseconds k_min_poll_interval{500};
/// With more clusters than this, only their primaries are probed while the DCS does not respond.
constexpr std::size_t k_max_polled_clusters = 20;

bool is_unreachable(const ClusterStatus& cluster) {
    return std::ranges::none_of(
        cluster.members, [](const MemberHealth& member) { return member.observed_at.has_value(); });
}

}  // namespace

bool ClusterWatcher::needs_polls() const {
    const bool store_responds = store_ && !source_error_;
    const bool has_too_many = store_ && clusters_.size() > k_max_polled_clusters;
    return !is_stopped_ && !watch_error_ && !store_responds && !has_too_many;
}

/// Queries all members, as `Client::status` does.
void ClusterWatcher::poll_members() {
    if (is_polling_ || !needs_polls()) {
        return;
    }
    for (auto& [name, cluster] : clusters_) {
        cluster->prober.on_polled();
        require_overview(name, *cluster);
    }
    is_polling_ = true;
    const auto started_at = steady_clock::now();
    discovery::Request request{seeds_, member_tls_,
                               started_at + std::exchange(poll_timeout_, k_poll_timeout)};
    if (store_) {
        if (auto known = known_members()) {
            *known_ = *std::move(known);
        }
        request.listed = *source_error_;
    }
    request.known = known_;
    const auto round = std::make_shared<StatusRound>(
        http_, std::move(request), poll_memory_,
        [weak = weak_from_this(), started_at](Result<StatusReport> report) {
            if (const auto self = weak.lock()) {
                self->on_poll_ended(std::move(report), started_at);
            }
        });
    round->start();
}

/// Only `GET /cluster` shows that a leader without a reachable REST API still renews its lock.
void ClusterWatcher::require_overview(const Name& name, const ClusterEntry& cluster) {
    const auto due = cluster.live.overview_due();
    OverviewSchedule* schedule = poll_memory_->schedule_of(name.first);
    if (due && *due <= steady_clock::now() && schedule != nullptr) {
        schedule->require_read_after(*due);
    }
}

topology::LiveCluster::Overview ClusterWatcher::overview_of(const Name& name) const {
    const OverviewSchedule* schedule = poll_memory_->schedule_of(name.first);
    if (schedule == nullptr) {
        return {};
    }
    const auto& read = schedule->last();
    return {schedule->config(), schedule->read_at(), read ? read->overview.leader() : nullptr};
}

std::optional<Discovery> ClusterWatcher::known_members() const {
    Discovery known;
    for (const auto& [name, cluster] : clusters_) {
        for (const TopologyMember& member : cluster->live.topology()->members) {
            known.members.push_back({.name = member.name,
                                     .scope = name.first,
                                     .api = member.api,
                                     .postgres = member.postgres,
                                     .registrator = {}});
        }
    }
    return known.members.empty() ? std::nullopt : std::optional(std::move(known));
}

void ClusterWatcher::on_poll_ended(Result<StatusReport> report, Time started_at) {
    polled_at_ = steady_clock::now();
    if (!needs_polls()) {
        is_polling_ = false;
        if (report) {
            discard_report(*report);
        }
        return;
    }
    const bool has_report = report.has_value();
    if (report) {
        on_report(*report, started_at);
    } else {
        if (!store_) {
            source_error_ = std::move(report).error();
        }
        on_silent_poll({}, started_at);
    }
    // The budget of a cluster has paid for the requests to its members.
    const std::size_t unpaid = has_report && !clusters_.empty() ? 0 : poll_memory_->all_requests();
    source_budget_.spend(std::max<std::size_t>(unpaid, 1), *polled_at_);
    source_budget_.limit_debt();
    if (!seeds_.scope.empty() && clusters_.empty()) {
        is_complete_ = true;
        publish_initial_state();
    }
    is_polling_ = false;
    schedule_poll();
}

/// The DCS has come back during the poll. Its requests count anyway.
void ClusterWatcher::discard_report(const StatusReport& report) {
    for (const ClusterStatus& status : report.clusters) {
        if (const auto found = clusters_.find(name_of(status)); found != clusters_.end()) {
            found->second->budget.spend(poll_memory_->requests_for(status), steady_clock::now());
        }
    }
}

void ClusterWatcher::on_report(const StatusReport& report, Time started_at) {
    source_problem_ = !store_ && report.is_remembered
                          ? report.problems.front().where + ": " + report.problems.front().message
                          : "";
    is_complete_ = has_polled_ = true;
    std::optional<Error> unreachable;
    std::set<Name> reported;
    std::vector<std::string> other_scopes;
    for (const ClusterStatus& status : report.clusters) {
        if (has_other_scope(status)) {
            other_scopes.push_back(status.scope);
            continue;
        }
        const Name name = name_of(status);
        reported.insert(name);
        // An unreachable member cannot be assigned to a cluster.
        if (name.first.empty() && !clusters_.contains(name) && is_unreachable(status)) {
            unreachable = status.members.empty() ? std::nullopt : status.members.front().error;
            continue;
        }
        ClusterEntry& cluster = entry(name);
        cluster.budget.spend(poll_memory_->requests_for(status), steady_clock::now());
        // The outage of another cluster may have set the pace. That must not delay later polls.
        cluster.budget.limit_debt();
        cluster.live.on_status(status, overview_of(name), started_at, steady_clock::now());
        publish_changes(cluster);
        if (is_stopped_) {
            return;
        }
    }
    on_silent_poll(reported, started_at);
    if (!store_) {
        missing_reason_ = other_scopes.empty() || !reported.empty()
                              ? ""
                              : "the source has no cluster " + in_quotes(seeds_.scope) + ", only " +
                                    joined(other_scopes, ", ", in_quotes);
        source_error_ = std::move(unreachable);
        remove_unlisted(reported);
    }
}

void ClusterWatcher::on_silent_poll(const std::set<Name>& reported, Time started_at) {
    for_each_cluster([&](const Name& name, ClusterEntry& cluster) {
        if (!reported.contains(name)) {
            cluster.live.on_silent_poll(started_at, steady_clock::now());
            publish_changes(cluster);
        }
    });
}

/// Without a DCS, a cluster ends when the source lists none of its members.
void ClusterWatcher::remove_unlisted(const std::set<Name>& reported) {
    if (!source_error_) {
        for_each_cluster([&](const Name& name, ClusterEntry&) {
            if (!reported.contains(name)) {
                on_cluster_changed(name, nullptr);
            }
        });
    }
}

void ClusterWatcher::schedule_poll() {
    if (!is_polling_ && needs_polls()) {
        poll_timer_.start(next_poll_at(), [this] { poll_members(); });
    }
}

/// A poll queries all clusters, so their budgets must allow it, unless one of them is urgent.
ClusterWatcher::Time ClusterWatcher::next_poll_at() {
    const auto now = steady_clock::now();
    if (!polled_at_) {
        return now;
    }
    source_budget_.set(!selections_.empty(), 0, now);
    const bool is_urgent =
        std::ranges::any_of(clusters_, [](const auto& entry) { return entry.second->is_urgent; });
    Time ready_at = std::max(now, source_budget_.ready_at());
    bool is_unsettled = clusters_.empty();
    std::size_t members = 1;
    for (const auto& [name, cluster] : clusters_) {
        if (cluster->is_urgent || !is_urgent) {
            ready_at = std::max(ready_at,
                                cluster->budget.ready_at(cluster->live.topology()->members.size()));
        }
        is_unsettled = is_unsettled || cluster->is_unsettled;
        members = std::max(members, cluster->live.topology()->members.size());
    }
    const milliseconds interval =
        is_unsettled ? k_min_poll_interval : k_poll_interval_per_member * static_cast<int>(members);
    return std::max(*polled_at_ + with_jitter(interval),
                    now + with_jitter(std::chrono::ceil<milliseconds>(ready_at - now)));
}

/// A member reports its own cluster, even if the seeds name another scope.
bool ClusterWatcher::has_other_scope(const ClusterStatus& status) const {
    return !store_ && !seeds_.scope.empty() && !status.scope.empty() &&
           status.scope != seeds_.scope;
}

/// Members do not report their Citus group, so a group is recognized by its members.
ClusterWatcher::Name ClusterWatcher::name_of(const ClusterStatus& status) const {
    for (const auto& [name, cluster] : clusters_) {
        if (name.first == status.scope &&
            std::ranges::any_of(status.members, [&](const MemberHealth& member) {
                return cluster->live.topology()->find(member.name) != nullptr;
            })) {
            return name;
        }
    }
    return {status.scope, std::nullopt};
}

}  // namespace patroni
