// The part of ClusterWatcher that polls the members while no DCS responds.
#include "base/clock.hpp"
#include "base/random_engine.hpp"
#include "base/text.hpp"
#include "monitor/cluster_watcher.hpp"
#include "topology/container_problems.hpp"
#include "topology/member_identity.hpp"

#include <algorithm>
#include <random>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;

/// While a cluster has a primary that responds to its probes, a poll costs this for each member.
constexpr milliseconds k_poll_interval_per_member{7000};
constexpr milliseconds k_min_poll_interval{500};
constexpr milliseconds k_min_poll_interval_in_overload{15000};
/// With more clusters than this, only their primaries are probed while the DCS does not respond.
constexpr std::size_t k_max_polled_clusters = 20;

/// Spreads the polls of many clients over the interval, after a pause for the members.
milliseconds random_part_of(milliseconds interval) {
    return interval * std::uniform_int_distribution(25, 100)(random_engine()) / 100;
}

bool has_leader(const StatusReport& report, const std::string& scope) {
    return std::ranges::any_of(report.clusters, [&](const ClusterStatus& cluster) {
        return cluster.scope == scope && cluster.leader() != nullptr;
    });
}

/// A standby cluster has the identifier of its upstream. Returns an empty text unless one fits.
std::string only_scope_with(const std::string& system_identifier, const StatusReport& report) {
    const auto field = &ClusterStatus::system_identifier;
    if (std::ranges::count(report.clusters, system_identifier, field) != 1) {
        return {};
    }
    return std::ranges::find(report.clusters, system_identifier, field)->scope;
}

}  // namespace

/// The first poll gets the whole time, so that it does not miss a second cluster of the same scope.
void ClusterWatcher::prepare_polls_of_containers() {
    poll_timeout_ = k_poll_timeout;
    poll_memory_->poll.queries_all = roster_->members_of(seeds_.scope).empty();
    poll_memory_->poll.is_wanted = [weak = weak_from_this()](const std::string& scope,
                                                             const std::string& identifier) {
        const auto self = weak.lock();
        return self && self->is_wanted(scope, identifier);
    };
}

bool ClusterWatcher::is_wanted(const std::string& scope,
                               const std::string& system_identifier) const {
    const auto choice = choices_.find(name_of(scope));
    return !has_other_scope(scope) &&
           (choice == choices_.end() || !choice->second.is_excluded(system_identifier));
}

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
    const auto started_at = steady_now();
    discovery::Request request{seeds_, member_tls_,
                               started_at + std::exchange(poll_timeout_, k_poll_timeout)};
    if (store_) {
        request.listed = *source_error_;
    }
    request.seeds.system_identifier.clear();  // An upgrade changes it; see ClusterChoice.
    request.roster = members_to_poll();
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
    OverviewSchedule* schedule =
        poll_memory_->schedule_of(name.first, cluster.live.system_identifier());
    if (due && *due <= steady_now() && schedule != nullptr) {
        schedule->require_read_after(*due);
    }
}

topology::LiveCluster::Overview ClusterWatcher::overview_of(const ClusterStatus& status) const {
    const OverviewSchedule* schedule =
        poll_memory_->schedule_of(status.scope, status.system_identifier.value_or(""));
    if (schedule == nullptr) {
        return {};
    }
    const auto& read = schedule->last();
    return {schedule->config(), schedule->read_at(), read ? read->overview.leader() : nullptr};
}

/// While the DCS does not respond, members that had already left it do not come back.
std::shared_ptr<roster::Roster> ClusterWatcher::members_to_poll() const {
    if (!store_) {
        return roster_;
    }
    Discovery known;
    for (const auto& [name, cluster] : clusters_) {
        for (const TopologyMember& member : cluster->live.topology()->members) {
            known.members.push_back({.name = member.name,
                                     .scope = text_of(name),
                                     .api = member.api,
                                     .postgres = member.postgres,
                                     .registrator = {}});
        }
    }
    return known.members.empty() ? roster_ : std::make_shared<roster::Roster>(std::move(known));
}

void ClusterWatcher::on_poll_ended(Result<StatusReport> report, Time started_at) {
    polled_at_ = steady_now();
    if (!needs_polls()) {
        is_polling_ = false;
        if (report) {
            discard_report(*report);
        }
        return;
    }
    has_polled_with_all_clients_ = store_ && !has_polled_;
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
    // Containers of other clusters are queried only once.
    const bool is_paid = has_report && (!clusters_.empty() || !seeds_.scope.empty());
    const std::size_t unpaid = is_paid ? 0 : poll_memory_->all_requests();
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
        if (const auto found = clusters_.find(name_of(status.scope)); found != clusters_.end()) {
            found->second->budget.spend(poll_memory_->requests_for(status), steady_now());
        }
    }
}

void ClusterWatcher::on_report(const StatusReport& report, Time started_at) {
    source_problem_ = !store_ && report.is_remembered
                          ? report.problems.front().where + ": " + report.problems.front().message
                          : "";
    // What an earlier run knew of the other containers can be out of date.
    const bool relies_on_earlier_run = !has_polled_ && !poll_memory_->poll.queries_all;
    poll_memory_->poll.queries_all = relies_on_earlier_run && !has_leader(report, seeds_.scope);
    is_complete_ = has_polled_ = true;
    poll_memory_->poll.outlasts_directory = true;
    if (seeds_.scope.empty() && !seeds_.system_identifier.empty()) {
        seeds_.scope = only_scope_with(seeds_.system_identifier, report);
    }
    std::optional<Error> unreachable;
    std::map<Name, topology::Namesakes> by_name;
    for (const ClusterStatus& status : report.clusters) {
        const Name name = name_of(status.scope);
        // An unreachable member cannot be assigned to a cluster.
        if (name.first.empty() && !clusters_.contains(name) && topology::has_no_response(status)) {
            unreachable = status.members.empty() ? std::nullopt : status.members.front().error;
        } else if (is_followed(status)) {
            by_name[name].push_back(&status);
        }
    }
    // A selection without a scope must see all clusters before it takes one for the only one.
    for (const auto& [name, clusters] : by_name) {
        entry(name);
    }
    std::set<Name> reported;
    for (const auto& [name, clusters] : by_name) {
        if (on_namesakes(name, clusters, started_at)) {
            reported.insert(name);
        }
        if (is_stopped_) {
            return;
        }
    }
    if (!store_) {
        missing_reason_ = reported.empty() && !unreachable ? why_missing(report) : "";
    }
    on_silent_poll(reported, started_at);
    if (!store_) {
        source_error_ = std::move(unreachable);
        remove_unlisted(reported);
    }
}

/// A removed cluster that only the roster knows must not make a selection ambiguous.
bool ClusterWatcher::is_followed(const ClusterStatus& status) const {
    if (has_other_scope(status.scope)) {
        return false;
    }
    return !seeds_.scope.empty() || clusters_.contains(name_of(status.scope)) ||
           !topology::has_only_missing_containers(status);
}

/// Returns false if none of the clusters is the one that this Monitor follows.
bool ClusterWatcher::on_namesakes(const Name& name, const topology::Namesakes& clusters,
                                  Time started_at) {
    topology::ClusterChoice& choice =
        choices_.try_emplace(name, seeds_.system_identifier).first->second;
    const ClusterStatus* status = choice.choose(clusters);
    ClusterEntry& cluster = entry(name);
    cluster.budget.spend(
        poll_memory_->requests_for(status != nullptr ? *status : *clusters.front()), steady_now());
    // The outage of another cluster may have set the pace. That must not delay later polls.
    cluster.budget.limit_debt();
    cluster.live.set_outlived(choice.is_outlived());
    if (status == nullptr && !choice.refusal()) {
        return false;
    }
    if (status != nullptr) {
        check_unlisted_members(*status);
        cluster.overload =
            overload_after_poll(cluster.overload, status->members, steady_now() - started_at);
        cluster.live.on_status(*status, overview_of(*status), started_at, steady_now());
    }
    publish_changes(cluster);
    return true;
}

/// A new member can have the key and the address of a container that was in another cluster.
void ClusterWatcher::check_unlisted_members(const ClusterStatus& status) {
    if (seeds_.scope.empty() || status.lock_source == FactSource::none) {
        return;
    }
    const auto earlier = std::exchange(unlisted_members_, {});
    for (const ClusterProblem& problem : status.problems) {
        if (problem.kind == problem_kind::unlisted_member) {
            unlisted_members_.insert(problem.member);
        }
    }
    poll_memory_->poll.queries_all |= !std::ranges::includes(earlier, unlisted_members_);
}

/// Returns an empty text if the requested cluster may still appear in the next poll.
std::string ClusterWatcher::why_missing(const StatusReport& report) const {
    std::vector<std::string> scopes = roster_->scopes();
    if (scopes.empty() || std::ranges::any_of(report.problems, topology::hides_container)) {
        return {};
    }
    const auto choice = choices_.find(name_of(seeds_.scope));
    const std::string& identifier =
        choice != choices_.end() ? choice->second.system_identifier() : seeds_.system_identifier;
    if (!identifier.empty()) {
        return "the source has no cluster with the system identifier " + shown_word(identifier) +
               ". If that cluster was replaced, start this program again for the new one";
    }
    if (seeds_.scope.empty()) {
        return {};
    }
    return "the source has no cluster " + in_quotes(seeds_.scope) + ", only " +
           topology::some_scopes(std::move(scopes));
}

void ClusterWatcher::on_silent_poll(const std::set<Name>& reported, Time started_at) {
    for_each_cluster([&](const Name& name, ClusterEntry& cluster) {
        if (!reported.contains(name)) {
            cluster.live.on_silent_poll(started_at, steady_now());
            publish_changes(cluster);
        }
    });
}

/// Without a DCS, a cluster ends when none of its members is listed or remembered.
void ClusterWatcher::remove_unlisted(const std::set<Name>& reported) {
    if (!source_error_) {
        for_each_cluster([&](const Name& name, ClusterEntry& cluster) {
            // The probes decide about a primary, even if a seed now leads to another cluster.
            if (!reported.contains(name) && !cluster.live.topology()->writable) {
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
    const auto now = steady_now();
    if (!polled_at_) {
        return now;
    }
    source_budget_.set(!selections_.empty(), 0, now);
    const bool is_urgent =
        std::ranges::any_of(clusters_, [](const auto& entry) { return entry.second->is_urgent; });
    Time ready_at = std::max(now, source_budget_.ready_at());
    for (const auto& [name, cluster] : clusters_) {
        if (cluster->is_urgent || !is_urgent) {
            ready_at = std::max(ready_at,
                                cluster->budget.ready_at(cluster->live.topology()->members.size()));
        }
    }
    return std::max(*polled_at_ + with_jitter(wanted_poll_interval()),
                    now + with_jitter(std::chrono::ceil<milliseconds>(ready_at - now)));
}

/// The cluster that needs a poll first decides.
milliseconds ClusterWatcher::wanted_poll_interval() const {
    if (clusters_.empty()) {
        return k_min_poll_interval;
    }
    std::size_t members = 1;
    bool waits_in_overload = false;
    for (const auto& [name, cluster] : clusters_) {
        if (cluster->is_unsettled && cluster->overload != Overload::lasting) {
            return k_min_poll_interval;
        }
        waits_in_overload = waits_in_overload || cluster->is_unsettled;
        members = std::max(members, cluster->live.topology()->members.size());
    }
    if (waits_in_overload) {
        return k_min_poll_interval_in_overload;
    }
    const milliseconds idle = k_poll_interval_per_member * static_cast<int>(members);
    return has_polled_with_all_clients_ ? random_part_of(idle) : idle;
}

/// A member reports its own cluster, even if the seeds name another scope.
bool ClusterWatcher::has_other_scope(const std::string& scope) const {
    return !store_ && !seeds_.scope.empty() && !scope.empty() && scope != seeds_.scope;
}

/// `scope` is that of a report or of the roster. Only a DCS has the group of Citus.
ClusterWatcher::Name ClusterWatcher::name_of(const std::string& scope) const {
    if (!store_ || scope == seeds_.scope) {
        return {scope, std::nullopt};
    }
    ClusterName name = ClusterName::parse(scope);
    return {std::move(name.scope), name.group};
}

}  // namespace patroni
