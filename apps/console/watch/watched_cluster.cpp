#include "console/watch/watched_cluster.hpp"

#include "advice/cluster_state.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/dcs_values.hpp"
#include "codec/gone_members.hpp"
#include "observe/assign_responses.hpp"
#include "observe/member_health.hpp"
#include "report/status_report.hpp"
#include "report/without_keys.hpp"
#include "roster/listing.hpp"

#include <algorithm>
#include <functional>
#include <tuple>

namespace console {

namespace problem_kind = patroni::problem_kind;

namespace {

using patroni::Cluster;
using patroni::ClusterStatus;
using patroni::PublishedMember;
using patroni::WallTime;
using patroni::advice::stops_writes;
using patroni::advice::Writes;
using patroni::topology::ProblemAges;

/// A member is expected for this long after its key has expired. Later it counts as removed.
constexpr std::chrono::hours k_expected{24};
/// Members of a cluster without keys that do not respond for this long were stopped.
constexpr std::chrono::seconds k_stopped_after{10};
/// A primary is busy if a standby has replayed a commit that is newer than this.
constexpr std::chrono::milliseconds k_fresh_commit{1500};
constexpr std::chrono::minutes k_sample{1};
constexpr std::chrono::hours k_long_pause{24};
constexpr std::size_t k_many_failures = 3;
constexpr std::size_t k_max_samples = 60;

/// Everything but the WAL position.
auto state_of(const PublishedMember& member) {
    return std::tie(member.name, member.state, member.role_reported, member.timeline, member.api,
                    member.tags, member.pending_restart);
}

bool has_same_state(const Cluster& before, const Cluster& now) {
    return before.leader == now.leader && before.config == now.config &&
           before.scheduled_switchover == now.scheduled_switchover &&
           before.waiting_switchover == now.waiting_switchover &&
           before.initialize == now.initialize && before.gone.size() == now.gone.size() &&
           before.sync.has_value() == now.sync.has_value() &&
           (!now.sync || before.sync->standbys == now.sync->standbys) &&
           std::ranges::equal(before.members, now.members, [](const auto& a, const auto& b) {
               return state_of(a) == state_of(b);
           });
}

/// The times of commits are from the primary's clock.
bool has_fresh_commit(const ClusterStatus& status) {
    const patroni::MemberHealth* primary = status.leader();
    if (primary == nullptr) {
        return false;
    }
    const auto clock_lag = primary->clock_lag.value_or(std::chrono::seconds(0));
    return std::ranges::any_of(status.members, [&](const patroni::MemberHealth& member) {
        return member.observed_at && member.replayed_at &&
               member.replayed_at->time > *member.observed_at - clock_lag - k_fresh_commit;
    });
}

Writes writes_in(const patroni::sql::Evidence& evidence) {
    using patroni::sql::LoginResult;
    using patroni::sql::TestResult;
    if (evidence.login == LoginResult::server_down || evidence.login == LoginResult::not_ready ||
        evidence.is_read_only == true || evidence.test == TestResult::waited ||
        evidence.test == TestResult::failed) {
        return Writes::refused;
    }
    return evidence.test == TestResult::committed ? Writes::accepted : Writes::unknown;
}

/// The role is unusable, or the options ask only for a login.
bool is_untestable(const patroni::sql::Evidence& evidence) {
    const bool is_only_login = evidence.error.empty() && writes_in(evidence) == Writes::unknown;
    return evidence.is_role_unusable || is_only_login;
}

/// The part that can be critical.
auto urgent_part(const patroni::sql::Evidence& evidence) {
    return std::tuple(evidence.member, evidence.login, evidence.test, evidence.is_read_only,
                      evidence.statistics.commit_wait.is_blocked(),
                      evidence.statistics.connections.is_exhausted());
}

}  // namespace

bool is_split_brain(const patroni::ClusterProblem& problem) {
    return problem.kind == problem_kind::two_primaries ||
           problem.kind == problem_kind::unfenced_leader ||
           problem.kind == problem_kind::writable_partner ||
           problem.kind == problem_kind::without_lock;
}

std::optional<std::uint64_t> upstream_lag(const ClusterStatus& status) {
    std::optional<std::uint64_t> lag;
    for (const patroni::PartnerStatus& partner : status.partners) {
        lag = std::max(lag, partner.lag_bytes);
    }
    return lag;
}

std::optional<std::uint64_t> worst_lag(const ClusterStatus& status) {
    std::optional<std::uint64_t> worst;
    if (status.leader() == nullptr || !status.leader()->observed_at) {
        return worst;
    }
    for (const auto& member : status.members) {
        worst = std::max({worst, member.lag_bytes, member.replay_lag_bytes});
    }
    return worst;
}

void WatchedCluster::restore(std::vector<TimedProblem> problems, std::vector<WallTime> failures) {
    problems_ = std::move(problems);
    leadership_.restore(std::move(failures));
    for (TimedProblem& problem : problems_) {
        problem.opening_message = problem.what.message;
        problem.first = {problem.what.kind, problem.what.member};
        ages_.remember(problem.what, problem.since, problem.seen);
    }
    const auto pause = std::ranges::find(problems_, k_paused_long,
                                         [](const TimedProblem& one) { return one.what.kind; });
    if (pause != problems_.end()) {
        paused_since_ = pause->since - k_long_pause;
    }
}

void WatchedCluster::restore_vanished(const std::vector<patroni::RosterEntry>& members) {
    patroni::RosterState stored = roster_->known();
    for (const patroni::RosterEntry& member : members) {
        if (!member.name || !member.seen_at) {
            continue;
        }
        stored.members.emplace_back(member).scope = name();
        if (std::ranges::count(problems_, *member.name,
                               [](const auto& one) { return one.what.member; }) == 0) {
            ages_.remember({problem_kind::gone, *member.name, ""}, *member.seen_at,
                           *member.seen_at);
        }
    }
    roster_->remember(std::move(stored));
}

void WatchedCluster::restore(ClusterMemory memory) {
    published_ = std::move(memory.published);
    is_remembered_ = true;
    roster_->on_cluster(*published_, memory.watched_until);
    leadership_.restore(std::move(memory.leadership), memory.watched_until);
    roles_ = RoleHistory(std::move(memory.roles));
    for (const TimedProblem& problem : memory.problems) {
        ages_.remember(problem.what, problem.since, problem.since);
    }
}

void WatchedCluster::start_without_keys(std::shared_ptr<const Cluster> known) {
    published_ = std::move(known);
    is_remembered_ = true;
}

ClusterMemory WatchedCluster::memory(WallTime now) const {
    return {published_, leadership_.memory(), roles_.spans(), now, problems_};
}

bool PlannedWork::explains(const patroni::ClusterProblem& problem) const {
    const bool is_of_member =
        problem.severity != patroni::Severity::critical &&
        (member == problem.member || problem.kind == problem_kind::no_candidate);
    return !is_split_brain(problem) && (member.empty() || is_of_member);
}

std::vector<PlannedWork> WatchedCluster::planned_work(WallTime now) const {
    std::vector<PlannedWork> works = planned_work_;
    std::erase_if(works, [now](const PlannedWork& work) { return work.until <= now; });
    return works;
}

void WatchedCluster::add_planned_work(PlannedWork work, WallTime now) {
    std::erase_if(planned_work_, [&](const PlannedWork& one) { return one.member == work.member; });
    if (work.until > now) {
        planned_work_.push_back(std::move(work));
    }
    for (TimedProblem& problem : problems_) {
        problem.work = planned_work_for(problem.what);
    }
}

std::vector<PlannedWork> WatchedCluster::end_finished_work(WallTime now) {
    // Patroni needs an HA loop or two to make the member a synchronous standby again.
    constexpr std::chrono::seconds k_settling_time{30};
    std::vector<PlannedWork> finished;
    for (PlannedWork& work : planned_work_) {
        const patroni::MemberHealth* member = status_.find(work.member);
        // The switchover of the drain restarts only PostgreSQL, so Patroni keeps responding.
        const bool is_down = member == nullptr || !member->observed_at;
        if (work.awaits == PlannedWork::Awaits::shutdown && is_down) {
            work.awaits = PlannedWork::Awaits::recovery;
        } else if (work.awaits == PlannedWork::Awaits::recovery && !is_down && member->healthy) {
            work.awaits = PlannedWork::Awaits::nothing;
            work.until = std::min<WallTime>(work.until, now + k_settling_time);
            work.reason = "shortened, because it is healthy again";
            finished.push_back(work);
        }
    }
    return finished;
}

bool WatchedCluster::can_forget(const std::string& member) const {
    const patroni::MemberHealth* found = status_.find(member);
    return found != nullptr && found->role == patroni::Role::gone &&
           found->postgres_listens != true && published_->leader != member;
}

void WatchedCluster::forget(const std::string& member, WallTime now) {
    roster_->forget_in_dcs(member, name(), now);
    std::erase_if(problems_, [&](const TimedProblem& one) { return one.what.member == member; });
}

std::string WatchedCluster::planned_work_for(const patroni::ClusterProblem& problem) const {
    const auto work = std::ranges::find_if(
        planned_work_, [&](const PlannedWork& one) { return one.explains(problem); });
    return work == planned_work_.end()
               ? std::string()
               : work->user + ", until " + patroni::to_iso(work->until).substr(11, 5) + " UTC";
}

bool WatchedCluster::on_published(std::shared_ptr<const Cluster> now, WallTime at) {
    if (is_remembered_) {
        roster_->on_cluster(*published_, at);  // A member that is missing now has just vanished.
    }
    roster_->on_cluster(*now, at);
    return on_listed(std::move(now), at);
}

bool WatchedCluster::on_listed(std::shared_ptr<const Cluster> now, WallTime at) {
    const bool was_remembered = std::exchange(is_remembered_, false);
    has_read_keys_ = true;
    leadership_.on_published(was_remembered ? nullptr : published_.get(), *now, at);
    const auto before = std::exchange(published_, std::move(now));
    const bool had_keys = !std::exchange(keys_lost_at_, std::nullopt);
    return before == nullptr || was_remembered || !had_keys ||
           !has_same_state(*before, *published_);
}

void WatchedCluster::on_keys_lost(WallTime at, bool is_store_reset) {
    is_remembered_ = false;
    if (!keys_lost_at_) {
        keys_lost_at_ = at;
        running_until_ = is_store_reset ? at + k_expected : at;
    }
}

bool WatchedCluster::is_running(const patroni::Census& polled,
                                const std::vector<patroni::topology::Observation>& responses,
                                WallTime now) {
    const auto own = patroni::topology::assign_responses(polled, responses);
    const bool has_response = std::ranges::any_of(own ? *own : responses, [](const auto& one) {
        // PostgreSQL may run on purpose where Patroni was stopped (connection refused).
        return one.answer.has_value() ||
               (one.postgres_listens.value_or(false) &&
                patroni::topology::is_silent(one.answer.error()) &&
                one.answer.error().kind != patroni::ErrorKind::connect_refused);
    });
    running_until_ = has_response ? std::max(running_until_, now) : running_until_;
    return has_response || running_until_ > now;
}

bool WatchedCluster::is_removed(WallTime now) const {
    return keys_lost_at_ &&
           (now - running_until_ >= k_stopped_after || now - *keys_lost_at_ >= k_expected);
}

bool WatchedCluster::has_current_keys(bool is_store_down) const {
    return !is_store_down && !is_remembered_ && !has_lost_keys();
}

std::vector<patroni::RosterEntry> WatchedCluster::members() const {
    std::vector<patroni::RosterEntry> members;
    for (const PublishedMember& key : published_->members) {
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
    if (has_current_keys(is_store_down) || known.empty()) {
        census.members = members();
    } else {
        census = patroni::roster::recall({.members = std::move(known)});
    }
    census.configs.emplace(name(), published_->config);
    for (patroni::RosterEntry& member : census.members) {
        member.memory.silent_since = lost_since(member.display_name());
    }
    return census;
}

/// The keys can have changed during the poll, so the latest ones are used.
ClusterStatus WatchedCluster::status_of(
    patroni::Census polled, const std::vector<patroni::topology::Observation>& responses,
    bool has_keys) const {
    polled.is_remembered = !has_keys;
    if (has_keys) {
        Cluster cluster = *published_;
        for (const patroni::RosterEntry& member : vanished()) {
            patroni::codec::add_vanished(cluster.gone, member, cluster.leader);
        }
        polled.clusters.emplace(name(), std::move(cluster));
    }
    auto clusters = patroni::topology::assemble_report(polled, responses, {}).clusters;
    // A member of another cluster may respond at one of the addresses.
    auto own = std::ranges::find_if(clusters, [&](const ClusterStatus& status) {
        return status.scope == name() &&
               (!published_->initialize || status.system_identifier == published_->initialize);
    });
    own = own == clusters.end() ? clusters.begin() : own;
    if (own == clusters.end()) {
        return status_;
    }
    return std::move(*own);
}

void WatchedCluster::on_poll(patroni::Census polled,
                             const std::vector<patroni::topology::Observation>& responses,
                             WallTime now, bool is_store_down, const Compare& compare) {
    on_status(status_of(std::move(polled), responses, has_current_keys(is_store_down)), now,
              is_store_down, compare);
}

void WatchedCluster::on_status(ClusterStatus status, WallTime now, bool is_store_down,
                               const Compare& compare) {
    status_ = std::move(status);
    if (awaits_first_login()) {
        status_before_login_ = std::exchange(status_, {});
        return;
    }
    status_before_login_ = {};
    // An earlier run does not store the key `sync`.
    patroni::topology::correct_for_keys(status_,
                                        {.is_store_down = is_store_down || is_remembered_,
                                         .are_lost = has_lost_keys(),
                                         .last_read = has_read_keys_ ? published_.get() : nullptr});
    if (evidence_) {
        patroni::sql::add_evidence(*evidence_, status_);
    }
    add_write_sample(now);
    roles_.add(status_, now);
    if (compare) {
        compare(status_);
    }
    add_lasting_problems(now);
    update_lost_members(now);
    add_lag_sample(now);
    update_problems(now);
    update_write_outage(now);
    checked_at_ = now;
}

bool WatchedCluster::awaits_first_login() const {
    return expects_evidence_ && !evidence_ && !checked_at_ && status_.primary &&
           !patroni::settings::is_standby_cluster(published_->config);
}

bool WatchedCluster::on_evidence(const patroni::sql::Evidence& evidence) {
    if (is_untestable(evidence)) {
        leadership_.on_test_impossible();
    }
    const bool is_late_commit =
        leadership_.on_test(evidence.member, writes_in(evidence), {evidence.began, evidence.ended});
    const auto before = std::exchange(evidence_, evidence);
    return is_late_commit || !before || urgent_part(*before) != urgent_part(evidence);
}

void WatchedCluster::add_write_sample(WallTime now) {
    Writes writes = patroni::advice::writes_of(status_);
    if (writes == Writes::accepted && evidence_ && evidence_->member == status_.primary &&
        writes_in(*evidence_) == Writes::refused) {
        writes = Writes::unknown;  // Only the next login can end that outage.
    }
    if (writes == Writes::refused && patroni::settings::is_standby_cluster(published_->config)) {
        writes = Writes::unknown;  // It is not meant to accept any.
    }
    if (writes == Writes::accepted || status_.standby_leader) {
        // Test writes are commits too, and make frequent polls needless.
        is_busy_ = writes == Writes::accepted &&
                   status_.write_evidence != patroni::WriteEvidence::test_write &&
                   has_fresh_commit(status_);
    }
    leadership_.on_poll(status_, writes, now);
}

void WatchedCluster::add_lasting_problems(WallTime now) {
    if (status_.paused) {
        paused_since_ = *status_.paused ? std::optional(paused_since_.value_or(now)) : std::nullopt;
    }
    if (paused_since_ && now - *paused_since_ >= k_long_pause) {
        status_.problems.push_back({std::string(k_paused_long), "",
                                    "paused for more than a day: there is no automatic failover"});
    }
    if (const auto count = leadership_.recent_failures(now); count >= k_many_failures) {
        status_.problems.push_back(
            {std::string(k_restless), "",
             std::to_string(count) + " failovers or restarts of the primary in the last hour"});
    }
}

void WatchedCluster::update_problems(WallTime now) {
    std::vector<TimedProblem> problems;
    std::erase_if(planned_work_, [&](const PlannedWork& work) { return work.until <= now; });
    ages_.begin(now);
    for (auto& problem : status_.problems) {
        const WallTime since = ages_.update(problem);
        const LagHistory* lags = lag_history(problem.member);
        problems.push_back({problem,
                            since,
                            now,
                            lags != nullptr ? lags->forecast(problem.kind) : std::string(),
                            planned_work_for(problem),
                            problem.message,
                            {problem.kind, problem.member}});
        keep_opening(problems.back());
    }
    for (TimedProblem& old : problems_) {
        const bool is_present = std::ranges::any_of(problems, [&](const TimedProblem& one) {
            return ProblemAges::identity(one.what) == ProblemAges::identity(old.what);
        });
        if (!is_present && old.is_open() && !old.is_critical() &&
            now - old.seen < ProblemAges::k_gap) {
            problems.push_back(std::move(old));
        }
    }
    std::ranges::stable_sort(problems, {}, [](const TimedProblem& one) {
        return std::tuple(one.what.severity != patroni::Severity::critical, !one.is_open());
    });
    problems_ = std::move(problems);
}

void WatchedCluster::update_write_outage(WallTime now) {
    const auto problem = std::ranges::find_if(
        problems_, [&](const TimedProblem& one) { return stops_writes(status_, one.what); });
    if (problem == problems_.end() || patroni::settings::is_standby_cluster(published_->config)) {
        writes_down_since_.reset();
    } else if (!writes_down_since_) {
        // A leader that was unreachable for longer than its ttl has renewed its lock, so it was
        // running. The first poll continues the problem of an earlier run.
        writes_down_since_ =
            checked_at_ ? std::max(problem->since, now - status_.ttl) : problem->since;
    }
}

void WatchedCluster::keep_opening(TimedProblem& problem) const {
    for (const TimedProblem& open : problems_) {
        if (open.is_open() &&
            ProblemAges::identity(open.what) == ProblemAges::identity(problem.what)) {
            problem.first = open.first;
            if (open.what.kind == problem.what.kind && open.what.member == problem.what.member) {
                problem.opening_message = open.opening_message;
            }
        }
    }
}

void WatchedCluster::update_lost_members(WallTime now) {
    std::map<std::string, WallTime> lost;
    for (const auto& member : status_.members) {
        if (!member.observed_at || published_->find(member.name) == nullptr) {
            lost[member.name] = lost_since(member.name).value_or(now);
        }
    }
    lost_ = std::move(lost);
}

std::optional<WallTime> WatchedCluster::lost_since(const std::string& member) const {
    const auto found = lost_.find(member);
    return found == lost_.end() ? std::nullopt : std::optional(found->second);
}

void WatchedCluster::add_lag_sample(WallTime now) {
    if (now - sampled_at_ < k_sample) {
        return;
    }
    sampled_at_ =
        std::max(sampled_at_ + k_sample, now - k_sample);  // Polls are not exactly on time.
    lags_.push_back(worst_lag(status_));
    if (lags_.size() > k_max_samples) {
        lags_.erase(lags_.begin());
    }
    for (const auto& member : status_.members) {
        lag_histories_[member.name].add(member, now);
    }
    std::erase_if(lag_histories_,
                  [&](const auto& one) { return status_.find(one.first) == nullptr; });
}

const LagHistory* WatchedCluster::lag_history(const std::string& member) const {
    const auto found = lag_histories_.find(member);
    return found == lag_histories_.end() ? nullptr : &found->second;
}

template <class Matches>
bool WatchedCluster::has_problem(Silenced silenced, Matches matches) const {
    return std::ranges::any_of(problems_, [&](const TimedProblem& problem) {
        return (silenced == Silenced::included || !problem.is_silenced()) &&
               std::invoke(matches, problem);
    });
}

bool WatchedCluster::has_critical(Silenced silenced) const {
    return has_problem(silenced, &TimedProblem::is_critical);
}

bool WatchedCluster::has_pending_critical(Silenced silenced) const {
    return has_problem(silenced, [](const TimedProblem& problem) {
        return problem.what.severity == patroni::Severity::critical && !problem.is_open();
    });
}

bool WatchedCluster::has_open(Silenced silenced) const {
    return has_problem(silenced, &TimedProblem::is_open);
}

}  // namespace console
