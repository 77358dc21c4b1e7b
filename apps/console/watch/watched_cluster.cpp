#include "console/watch/watched_cluster.hpp"

#include "advice/cluster_state.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"
#include "codec/gone_members.hpp"
#include "console/watch/write_sample.hpp"
#include "observe/assign_responses.hpp"
#include "observe/member_health.hpp"
#include "report/last_leader.hpp"
#include "report/status_report.hpp"
#include "report/without_keys.hpp"
#include "roster/listing.hpp"

#include <algorithm>
#include <utility>

namespace console {

using patroni::Cluster;
using patroni::ClusterStatus;
using patroni::PublishedMember;
using patroni::WallTime;
using patroni::advice::Writes;

void WatchedCluster::restore(std::vector<TimedProblem> problems, std::vector<WallTime> failures) {
    lasting_.restore(problems);
    problems_.restore(std::move(problems));
    leadership_.restore(std::move(failures));
}

void WatchedCluster::restore_vanished(const std::vector<patroni::RosterEntry>& members) {
    patroni::RosterState stored = roster_->known();
    for (const patroni::RosterEntry& member : members) {
        if (!member.name || !member.seen_at) {
            continue;
        }
        stored.members.emplace_back(member).scope = name();
        if (std::ranges::count(problems(), *member.name,
                               [](const auto& one) { return one.what.member; }) == 0) {
            problems_.restore_begin({patroni::problem_kind::gone, *member.name, ""},
                                    *member.seen_at);
        }
    }
    roster_->remember(std::move(stored));
}

void WatchedCluster::restore(ClusterMemory memory) {
    keys_.restore(std::move(memory.published));
    Cluster with_leader = published();
    with_leader.leader = memory.leadership.leader;
    roster_->on_cluster(with_leader, memory.watched_until);
    leadership_.restore(std::move(memory.leadership), memory.watched_until);
    watched_.restore(memory.watched, memory.watched_until);
    roles_ = RoleHistory(std::move(memory.roles));
    for (const TimedProblem& problem : memory.problems) {
        problems_.restore_begin(problem.what, problem.since);
    }
}

ClusterMemory WatchedCluster::memory(WallTime now) const {
    return {keys_.last(), leadership_.memory(), roles_.spans(), now, problems(), watched()};
}

void WatchedCluster::add_planned_work(PlannedWork work, WallTime now) {
    silences_.add(std::move(work), now);
    problems_.apply(silences_);
}

bool WatchedCluster::can_forget(const std::string& member) const {
    const patroni::MemberHealth* found = status_.find(member);
    // The status has a forgotten member until the next poll.
    const bool is_forgotten = std::ranges::any_of(vanished(), [&](const patroni::RosterEntry& one) {
        return one.name == member && one.memory.is_forgotten;
    });
    return !is_forgotten && found != nullptr && found->role == patroni::Role::gone &&
           found->postgres_listens != true && published().leader != member;
}

void WatchedCluster::forget(const std::string& member, WallTime now) {
    roster_->forget_in_dcs(member, name(), now);
    problems_.remove_those_of(member);
}

bool WatchedCluster::on_published(std::shared_ptr<const Cluster> now, WallTime at) {
    if (is_remembered()) {
        roster_->on_cluster(published(), at);  // A member that is missing now has just vanished.
    }
    roster_->on_cluster(*now, at);
    return on_listed(std::move(now), at);
}

bool WatchedCluster::on_listed(std::shared_ptr<const Cluster> now, WallTime at) {
    leadership_.on_published(is_remembered() ? nullptr : keys_.last().get(), *now, at);
    return keys_.on_listed(std::move(now));
}

bool WatchedCluster::is_running(const patroni::Census& polled,
                                const std::vector<patroni::observe::Observation>& responses,
                                WallTime now) {
    const auto own = patroni::observe::assign_responses(polled, responses);
    const bool has_response = std::ranges::any_of(own ? *own : responses, [](const auto& one) {
        // PostgreSQL may run on purpose where Patroni was stopped (connection refused).
        return one.answer.has_value() ||
               (one.postgres_listens.value_or(false) &&
                patroni::observe::is_silent(one.answer.error()) &&
                one.answer.error().kind != patroni::ErrorKind::connect_refused);
    });
    return keys_.on_poll(has_response, now);
}

std::vector<patroni::RosterEntry> WatchedCluster::members() const {
    std::vector<patroni::RosterEntry> members;
    for (const PublishedMember& key : published().members) {
        members.push_back(
            {.name = key.name, .scope = name(), .api = key.api, .postgres = key.postgres});
    }
    for (patroni::RosterEntry& member : vanished()) {
        if (!member.memory.is_forgotten) {
            members.push_back(std::move(member));
        }
    }
    return members;
}

patroni::Census WatchedCluster::census(bool is_store_down) const {
    patroni::Census census;
    auto known = roster_->members_of(name());  // Empty after `start_without_keys`.
    if (keys_.facts(is_store_down).are_current() || known.empty()) {
        census.members = members();
    } else {
        census = patroni::roster::recall({.members = std::move(known)});
    }
    census.configs.emplace(name(), published().config);
    for (patroni::RosterEntry& member : census.members) {
        member.memory.silent_since = lost_since(member.display_name());
    }
    return census;
}

/// The keys can have changed during the poll, so the latest ones are used.
ClusterStatus WatchedCluster::status_of(patroni::Census polled,
                                        const std::vector<patroni::observe::Observation>& responses,
                                        bool has_keys) const {
    polled.is_remembered = !has_keys;
    if (has_keys) {
        Cluster cluster = published();
        const auto& last_leader = leadership_.last_leader();
        for (const patroni::RosterEntry& member : vanished()) {
            patroni::codec::add_vanished(cluster.gone, member,
                                         cluster.leader ? cluster.leader : last_leader);
        }
        if (last_leader) {
            patroni::report::mark_last_leader(cluster, *last_leader, polled, responses);
        }
        polled.clusters.emplace(name(), std::move(cluster));
    }
    auto clusters = patroni::report::assemble_report(polled, responses, {}).clusters;
    // A member of another cluster may respond at one of the addresses.
    auto own = std::ranges::find_if(clusters, [&](const ClusterStatus& status) {
        return status.scope == name() &&
               (!published().initialize || status.system_identifier == published().initialize);
    });
    own = own == clusters.end() ? clusters.begin() : own;
    if (own == clusters.end()) {
        return status_;
    }
    return std::move(*own);
}

void WatchedCluster::on_poll(patroni::Census polled,
                             const std::vector<patroni::observe::Observation>& responses,
                             WallTime now, bool is_store_down, const Compare& compare) {
    on_status(status_of(std::move(polled), responses, keys_.facts(is_store_down).are_current()),
              now, is_store_down, compare);
}

void WatchedCluster::on_status(ClusterStatus status, WallTime now, bool is_store_down,
                               const Compare& compare) {
    status_ = std::move(status);
    if (awaits_first_login()) {
        status_before_login_ = std::exchange(status_, {});
        return;
    }
    status_before_login_ = {};
    const auto keys = keys_.facts(is_store_down);
    patroni::report::correct_for_keys(status_, keys);
    if (evidence_) {
        patroni::sql_check::add_evidence(*evidence_, status_);
    }
    roles_.add(status_, now);
    if (compare) {
        compare(status_);
    }
    if (is_store_down) {
        leadership_.on_store_down(status_);
    }
    add_write_sample(now);
    lasting_.add_to(status_, leadership_.recent_failures(now), now);
    update_lost_members(now);
    lags_.add(status_, now);
    silences_.remove_ended(now);
    problems_.update(status_, lags_, silences_, now);
    if (is_standby_cluster()) {
        write_stop_.on_standby_cluster();
    } else {
        write_stop_.update(status_, problems(), keys.are_current(), now);
    }
    watched_.on_poll(now);
    checked_at_ = now;
}

bool WatchedCluster::is_standby_cluster() const {
    return patroni::cluster_settings::is_standby_cluster(published().config);
}

bool WatchedCluster::awaits_first_login() const {
    return expects_evidence_ && !evidence_ && !checked_at_ && status_.primary &&
           !is_standby_cluster();
}

bool WatchedCluster::on_evidence(const patroni::sql_check::Evidence& evidence) {
    if (is_untestable(evidence)) {
        leadership_.on_test_impossible();
    }
    const bool is_late_commit =
        leadership_.on_test(evidence.member, writes_in(evidence), {evidence.began, evidence.ended});
    const auto next = evidence_ ? with_earlier_facts(evidence, *evidence_) : evidence;
    const auto before = std::exchange(evidence_, next);
    return is_late_commit || !before || differs_urgently(*before, next);
}

void WatchedCluster::add_write_sample(WallTime now) {
    const Writes writes = write_sample(status_, evidence_, is_standby_cluster());
    if (writes == Writes::accepted || status_.standby_leader) {
        // Test writes are commits too, and make frequent polls needless.
        is_busy_ = writes == Writes::accepted &&
                   status_.write_evidence != patroni::WriteEvidence::test_write &&
                   has_fresh_commit(status_);
    }
    leadership_.on_poll(status_, writes, now);
}

void WatchedCluster::update_lost_members(WallTime now) {
    std::map<std::string, WallTime> lost;
    for (const auto& member : status_.members) {
        if (!member.observed_at || published().find(member.name) == nullptr) {
            lost[member.name] = lost_since(member.name).value_or(now);
        }
    }
    lost_ = std::move(lost);
}

std::optional<WallTime> WatchedCluster::lost_since(const std::string& member) const {
    const auto found = lost_.find(member);
    return found == lost_.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace console
