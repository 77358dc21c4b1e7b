#include "change/verification.hpp"

#include "base/operation_of.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "change/effect.hpp"
#include "change/member_polls.hpp"
#include "change/plan_parts.hpp"
#include "change/read_schedule.hpp"
#include "settings/dynamic_config.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace patroni::change {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// A write that the DCS has accepted is visible within this time.
constexpr std::chrono::seconds k_write_delay{5};

constexpr milliseconds k_interval{1000};
/// After this time without an event of the watch, the DCS is read.
constexpr milliseconds k_max_silence{5000};

/// How long members may take to read a new configuration, after their next HA loop.
constexpr std::chrono::seconds k_config_delay{5};

/// PostgreSQL shortens longer application names, and replaces characters that are not ASCII.
bool is_valid_application_name(const std::string& name) {
    return name.size() < 64 &&
           std::ranges::all_of(name, [](char c) { return c >= ' ' && c <= '~'; });
}

class Verification : public std::enable_shared_from_this<Verification> {
public:
    Verification(const ClusterIo& io, OperationPlan plan, const OperationResult& result,
                 transport::SteadyTime deadline, Callback<void(Result<Outcome>)> done)
        : io_(io),
          plan_(std::move(plan)),
          outcome_(result.outcome),
          deadline_(deadline),
          done_(std::move(done)) {
        find_awaited_standbys();
        for (const auto& step : result.steps) {
            if (step.status_before) {
                record_first_start(step.member, *step.status_before);
            }
        }
    }

    void start() {
        if (!io_.watch || polls_members() || std::holds_alternative<RemoveCluster>(plan_.action)) {
            return check();
        }
        is_watching_ = true;
        watch_ = io_.watch(plan_.scope, plan_.group,
                           [weak = weak_from_this()](std::shared_ptr<const Cluster> cluster) {
                               if (const auto self = weak.lock()) {
                                   self->on_cluster_changed(std::move(cluster));
                               }
                           });
        wait(k_max_silence);
    }

    void cancel() {
        cancelled_ = true;
        step_.cancel();
    }

private:
    void on_cluster_changed(std::shared_ptr<const Cluster> cluster) {
        is_watching_ = cluster != nullptr;
        watched_ = std::move(cluster);
        watched_at_ = steady_clock::now();
        if (is_waiting_) {
            step_.cancel();
        }
    }

    void check() {
        is_waiting_ = false;
        if (cancelled_) {
            return end(unconfirmed());
        }
        if (watched_ && steady_clock::now() - watched_at_ < k_max_silence) {
            read_error_.reset();
            seen_at_ = steady_clock::now();
            const auto now = watched_;
            return evaluate(*now);
        }
        polls_members() || !has_dcs() ? poll() : read();
    }

    bool has_dcs() const { return io_.watch != nullptr; }
    bool changes_config() const { return std::holds_alternative<ChangeConfig>(plan_.action); }

    /// A member key is updated once per HA loop (10 s by default). A restart or reinitialization
    /// can be shorter than that, so the members themselves are asked. Patroni's response proves a
    /// restart.
    bool polls_members() const {
        const auto* restart = std::get_if<RestartMembers>(&plan_.action);
        if (restart != nullptr) {
            return !restart->how.schedule && outcome_.kind == OutcomeKind::unknown;
        }
        return std::holds_alternative<ReinitializeMembers>(plan_.action) || changes_config();
    }

    std::vector<const PublishedMember*> polled_members() const {
        auto members = leader_first(plan_.seen);
        std::erase_if(members, [this](const PublishedMember* member) {
            return has_dcs() && !(polls_members() && has_request(plan_, member->name));
        });
        return members;
    }

    milliseconds interval() const {
        return std::max(k_interval, poll_interval(polled_members().size()));
    }

    void poll() {
        step_ = poll_members(
            io_, plan_, polled_members(), k_member_poll_timeout,
            [self = shared_from_this()](const Statuses& statuses) { self->on_statuses(statuses); });
    }

    void on_statuses(const Statuses& statuses) {
        for (const PlannedRequest& request : plan_.requests) {
            const auto status = statuses.find(request.member);
            if (status == statuses.end()) {
                unresponsive_.insert(request.member);
                continue;
            }
            unresponsive_.erase(request.member);
            changes_config() ? record_config_read(request.member, status->second)
                             : record_start(request.member, status->second);
        }
        read_schedule_.on_statuses(statuses);
        if (has_dcs() || cancelled_ || read_schedule_.is_due(steady_clock::now())) {
            return read();
        }
        last_read_ ? evaluate(*last_read_) : schedule_check(interval());
    }

    /// The change can be over before the first poll, so the status before its request is needed.
    /// If PostgreSQL was down then, a start proves a reinitialization only if Patroni accepted it.
    void record_first_start(const std::string& member, const MemberStatus& status) {
        if (status.postmaster_start_time) {
            started_[member] = status.postmaster_start_time->text;
        } else if (outcome_.kind == OutcomeKind::done ||
                   std::holds_alternative<RestartMembers>(plan_.action)) {
            record_start(member, status);
        }
    }

    /// An interruption is recorded only when PostgreSQL is running again, because the member key
    /// can still be the one from before. The state "unknown" means only that a query has failed.
    void record_start(const std::string& member, const MemberStatus& status) {
        if (status.state == "unknown") {
            return;
        }
        const bool is_running = status.state == "running";
        const std::string started = is_running && status.postmaster_start_time
                                        ? status.postmaster_start_time->text
                                        : std::string();
        if (started_.try_emplace(member, started).first->second != started && is_running) {
            interrupted_.insert(member);
        }
    }

    /// A member has the new configuration if it has read the DCS since the first status. It reports
    /// the consequences, such as a pending restart, a moment later: so it needs a second status.
    /// Patroni before 2.1.2 does not report when it has read the DCS.
    void record_config_read(const std::string& member, const MemberStatus& status) {
        const auto [first, is_new] = dcs_seen_.try_emplace(member, status.dcs_last_seen);
        const bool has_read =
            !status.dcs_last_seen || (!is_new && first->second != status.dcs_last_seen);
        if (has_read && (!status.dcs_last_seen || !has_read_.insert(member).second)) {
            outdated_.erase(member);
        } else {
            outdated_.insert(member);
        }
    }

    void read() {
        if (cancelled_) {
            return end(unconfirmed());
        }
        step_ = io_.read(plan_.scope,
                         [self = shared_from_this()](Result<std::vector<Cluster>> clusters) {
                             self->on_clusters(std::move(clusters));
                         });
    }

    void on_clusters(Result<std::vector<Cluster>> clusters) {
        read_error_.reset();
        last_read_.reset();
        seen_at_ = steady_clock::now();
        if (!clusters) {
            read_schedule_.on_read(false, seen_at_);
            read_error_ = std::move(clusters).error();
            return schedule_check(interval());
        }
        last_read_ = pick_cluster(*std::move(clusters), plan_.scope, plan_.group);
        read_schedule_.on_read(
            std::ranges::count(last_read_->problems, std::string("config_unread"),
                               &Problem::kind) == 0,
            seen_at_);
        evaluate(*last_read_);
    }

    void evaluate(const Cluster& now) {
        if (auto observed = observed_outcome(plan_, outcome_, now, interrupted_)) {
            return confirm(*std::move(observed), now);
        }
        if (was_refused(now)) {
            outcome_.kind = OutcomeKind::rejected;
            outcome_.reason = Reason::write_failed;
            outcome_.message =
                "Patroni could not write it to the DCS, and the configuration is unchanged. "
                "Check whether the DCS accepts writes";
            return end(std::move(outcome_));
        }
        for (const auto& request : plan_.requests) {
            const PublishedMember* member = now.find(request.member);
            if (member != nullptr && !member->state_reported.empty() &&
                member->state_reported != "running") {
                interrupted_.insert(request.member);
            }
        }
        schedule_check(is_watching_ ? k_max_silence : interval());
    }

    /// Patroni's response is the same if another change came first and if the DCS refuses the
    /// write. If it cannot read the DCS, there is no response. In the last two cases the
    /// configuration does not change. After a timeout, its own or that of a proxy, Patroni may
    /// still write.
    bool was_refused(const Cluster& now) const {
        const bool writes_config =
            !plan_.requests.empty() && plan_.requests.front().call.ends_with(" /config");
        constexpr int k_gateway_timeout = 504;
        const bool has_ended = outcome_.http_status == 0
                                   ? outcome_.reason == Reason::empty_reply
                                   : outcome_.http_status != k_gateway_timeout;
        return writes_config && outcome_.kind == OutcomeKind::unknown && has_ended &&
               now.config == plan_.seen.config && seen_at_ - started_at_ > k_write_delay;
    }

    /// After a restart, replicas must stream again. Otherwise a switchover that follows immediately
    /// would not find them.
    void find_awaited_standbys() {
        const auto* restart = std::get_if<RestartMembers>(&plan_.action);
        const PublishedMember* leader = find_leader(plan_.seen);
        if (restart == nullptr || restart->how.schedule || leader == nullptr) {
            return;
        }
        std::set<std::string_view> restarted;
        for (const PlannedRequest& request : plan_.requests) {
            restarted.insert(request.member);
        }
        for (const PublishedMember& member : plan_.seen.members) {
            if (is_valid_application_name(member.name) && member.state == "streaming" &&
                (restarted.contains(leader->name) || restarted.contains(member.name)) &&
                member.tags.find("replicatefrom") == nullptr) {
                awaited_standbys_.insert(member.name);
            }
        }
    }

    void confirm(Outcome observed, const Cluster& now) {
        if (!outdated_.empty() && !cancelled_ && steady_clock::now() < config_deadline_) {
            return schedule_check(interval());
        }
        if (!outdated_.empty()) {
            observed.message += "; not confirmed by " + joined(outdated_, ", ", &in_quotes);
        }
        if (changes_config() && !unresponsive_.empty()) {
            observed.message += "; no response from " + joined(unresponsive_, ", ", &in_quotes);
        }
        if (awaited_standbys_.empty() || observed.kind != OutcomeKind::done || cancelled_) {
            return end(std::move(observed));
        }
        const PublishedMember* leader = find_leader(now);  // Perhaps another one than before.
        if (leader == nullptr) {
            return schedule_check(interval());
        }
        if (!leader->api) {
            return end(std::move(observed));
        }
        awaited_standbys_.erase(leader->name);
        step_ = poll_members(io_, plan_, {leader}, k_member_poll_timeout,
                             [self = shared_from_this(), name = leader->name,
                              observed = std::move(observed)](const Statuses& statuses) mutable {
                                 self->are_standbys_back(statuses, name)
                                     ? self->end(std::move(observed))
                                     : self->schedule_check(self->interval());
                             });
    }

    bool are_standbys_back(const Statuses& statuses, const std::string& leader) const {
        auto missing = awaited_standbys_;
        if (const auto status = statuses.find(leader); status != statuses.end()) {
            for (const auto& standby : status->second.replication) {
                if (standby.state == "streaming") {
                    missing.erase(standby.application_name);
                }
            }
        }
        return missing.empty();
    }

    void schedule_check(milliseconds delay) {
        if (steady_clock::now() >= deadline_ || cancelled_) {
            return end(unconfirmed());
        }
        wait(delay);
    }

    void wait(milliseconds delay) {
        const auto left = std::chrono::duration_cast<milliseconds>(deadline_ - steady_clock::now());
        is_waiting_ = true;
        step_ = io_.wait(std::min(delay, std::max(left, milliseconds(0))),
                         [self = shared_from_this()] { self->check(); });
    }

    /// The outcome if the time is over, or after a cancellation.
    Outcome unconfirmed() {
        if (outcome_.kind != OutcomeKind::done && outcome_.kind != OutcomeKind::scheduled) {
            return std::move(outcome_);
        }
        const bool is_unreachable = read_error_ && read_error_->kind != ErrorKind::cancelled;
        if (outcome_.new_leader) {
            outcome_.message = "the member reports that it was done";
            outcome_.new_leader.reset();
            outcome_.server_text = {};
        }
        outcome_.kind = OutcomeKind::unknown;
        outcome_.reason = cancelled_ ? Reason::cancelled : Reason::no_answer;
        outcome_.message +=
            std::string(outcome_.message.empty() ? "" : "; ") +
            (is_unreachable ? "the cluster is unreachable" : "the cluster does not show it yet");
        if (is_unreachable) {
            outcome_.error = std::move(read_error_);
        }
        return std::move(outcome_);
    }

    void end(Outcome outcome) {
        if (outcome.kind == OutcomeKind::done && may_still_run()) {
            outcome.kind = OutcomeKind::unknown;
            outcome.reason = Reason::status_unknown;
            outcome.message =
                "it was cancelled, but too late: in its last HA loop before that time (" +
                shown_word(plan_.seen.scheduled_switchover->at) +
                ") Patroni no longer checks, so it may happen anyway";
        }
        watch_.cancel();
        done_(std::move(outcome));
    }

    /// Patroni sleeps in its last HA loop before a scheduled switchover, and ignores a
    /// cancellation.
    bool may_still_run() const {
        const auto& planned = plan_.seen.scheduled_switchover;
        const auto at = planned ? Timestamp::parse(planned->at) : std::nullopt;
        return std::holds_alternative<CancelScheduledSwitchover>(plan_.action) && at && at->time &&
               !plan_.seen.paused.value_or(false) &&
               *at->time - wall_now() < settings::loop_wait(plan_.seen.config);
    }

    const ClusterIo& io_;
    OperationPlan plan_;
    Outcome outcome_;
    transport::SteadyTime started_at_ = steady_clock::now();
    transport::SteadyTime deadline_;
    Callback<void(Result<Outcome>)> done_;
    bool cancelled_ = false;

    Operation watch_;
    bool is_watching_ = false;
    std::shared_ptr<const Cluster> watched_;
    transport::SteadyTime watched_at_{};
    bool is_waiting_ = false;          ///< `step_` is the delay before the next check.
    std::optional<Error> read_error_;  ///< Of the last read.

    transport::SteadyTime seen_at_{};  ///< When the evaluated cluster was current.
    std::optional<Cluster> last_read_;
    ReadSchedule read_schedule_;  ///< Only without a DCS.

    std::set<std::string> interrupted_;
    std::map<std::string, std::string>
        started_;  ///< Start of PostgreSQL; empty: it was not running.
    std::set<std::string> awaited_standbys_;
    std::map<std::string, std::optional<std::int64_t>> dcs_seen_;  ///< In the first status.
    std::set<std::string> has_read_;
    std::set<std::string> outdated_;  ///< They have not read the new configuration.
    std::set<std::string> unresponsive_;
    /// Ends before `deadline_`, so that slow members do not hide the result.
    transport::SteadyTime config_deadline_ = std::min(
        steady_clock::now() + settings::loop_wait(plan_.seen.config) + k_config_delay + interval(),
        deadline_ - k_interval - interval());
    Operation step_;
};

}  // namespace

Operation verify_plan(const ClusterIo& io, OperationPlan plan, const OperationResult& result,
                      transport::SteadyTime deadline, Callback<void(Result<Outcome>)> done) {
    auto verification =
        std::make_shared<Verification>(io, std::move(plan), result, deadline, std::move(done));
    verification->start();
    return operation_of(verification);
}

}  // namespace patroni::change
