#include "change_steps/verification.hpp"

#include "base/deadline_after.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "change_rules/config_evidence.hpp"
#include "change_rules/effect.hpp"
#include "change_rules/member_evidence.hpp"
#include "change_rules/plan_parts.hpp"
#include "change_rules/read_schedule.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "requests/request_budget.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::change_steps {

using change_rules::OperationResult;

namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// A write that the DCS has accepted is visible within this time.
constexpr std::chrono::seconds k_write_delay{5};
/// The shortest time between two reads of the DCS.
constexpr milliseconds k_read_interval{1000};
/// After this time without an event of the watch, the DCS is read.
constexpr milliseconds k_max_silence{5000};
/// How long members may take to read a new configuration, after their next HA loop.
constexpr std::chrono::seconds k_config_delay{5};

/// Patroni sleeps in its last HA loop before a scheduled switchover, and ignores a
/// cancellation.
bool may_still_run(const OperationPlan& plan) {
    const auto& planned = plan.seen.scheduled_switchover;
    const auto at = planned ? Timestamp::parse(planned->at) : std::nullopt;
    return std::holds_alternative<CancelScheduledSwitchover>(plan.action) && at && at->time &&
           !plan.seen.paused.value_or(false) &&
           *at->time - wall_now() < cluster_settings::loop_wait(plan.seen.config);
}

std::optional<change_rules::ConfigEvidence> config_evidence(const Requests& requests,
                                                            const OperationPlan& plan,
                                                            const OperationResult& result) {
    if (!std::holds_alternative<ChangeConfig>(plan.action)) {
        return std::nullopt;
    }
    return change_rules::ConfigEvidence(plan, result, requests.dcs_wakes_members());
}

class Verification {
public:
    Verification(Requests& requests, const OperationPlan& plan, const OperationResult& result,
                 milliseconds timeout)
        : requests_(requests),
          plan_(plan),
          outcome_(result.outcome),
          evidence_(plan, result),
          config_(config_evidence(requests, plan, result)),
          deadline_(deadline_after(timeout)) {}

    /// False if a watch would not show the result.
    bool can_watch() const {
        return requests_.has_dcs() && !polls_members() &&
               !std::holds_alternative<RemoveCluster>(plan_.action);
    }

    /// `watch` is nullptr unless `can_watch`.
    Outcome run(const PlanWatch* watch) {
        watch_ = watch;
        if (watch_ != nullptr) {
            wait(k_max_silence);  // For its first state.
        }
        if (config_) {
            wait_for_members(started_at_ + config_->first_delay());
        }
        while (!loop().is_cancelled()) {
            milliseconds delay = interval();
            if (const auto now = observe()) {
                if (auto observed = change_rules::observed_outcome(plan_, outcome_, *now,
                                                                   evidence_.affected())) {
                    if (is_complete(*observed, *now)) {
                        return with_missing_members(*std::move(observed));
                    }
                } else if (was_refused(*now)) {
                    return refused_by_dcs();
                } else {
                    evidence_.on_cluster(*now);
                    delay = is_watching() ? k_max_silence : delay;
                }
            }
            if (steady_clock::now() >= deadline_) {
                break;
            }
            wait(delay);
        }
        return unconfirmed();
    }

private:
    StepLoop& loop() { return requests_.loop(); }
    bool is_watching() const { return watch_ != nullptr && !watch_->has_failed(); }
    bool has_new_event() const { return watch_ != nullptr && watch_->events() != seen_events_; }

    /// A member key is updated once per HA loop (10 s by default). A restart or reinitialization
    /// can be shorter than that, and a cancellation starts no HA loop. So the members themselves
    /// are asked. Patroni's response proves a restart.
    bool polls_members() const {
        const auto* restart = std::get_if<RestartMembers>(&plan_.action);
        if (restart != nullptr) {
            return !restart->how.schedule && outcome_.kind == OutcomeKind::unknown;
        }
        return std::holds_alternative<ReinitializeMembers>(plan_.action) ||
               std::holds_alternative<CancelRestarts>(plan_.action) || config_.has_value();
    }

    std::vector<const PublishedMember*> polled_members() const {
        auto members = change_rules::leader_first(plan_.seen);
        if (requests_.has_dcs()) {
            std::erase_if(members, [this](const PublishedMember* member) {
                return config_
                           ? !config_->needs_poll(member->name)
                           : !polls_members() || !change_rules::has_request(plan_, member->name);
            });
        }
        return members;
    }

    milliseconds interval() const {
        return std::max(k_read_interval, poll_interval(polled_members().size()));
    }

    /// An event of the watch ends it early.
    void wait(milliseconds delay) {
        const auto left = std::chrono::ceil<milliseconds>(deadline_ - steady_clock::now());
        loop().sleep_until([this] { return has_new_event(); },
                           std::clamp(left, milliseconds(0), delay));
    }

    void wait_for_members(transport::SteadyTime end) {
        if (const auto left = std::min(end, config_deadline_) - steady_clock::now();
            left.count() > 0) {
            loop().sleep(std::chrono::ceil<milliseconds>(left));
        }
    }

    /// Returns the latest state of the cluster; nullptr if it could not be read.
    std::shared_ptr<const Cluster> observe() {
        if (has_new_event()) {
            seen_events_ = watch_->events();
            event_at_ = steady_clock::now();
        }
        if (is_watching() && watch_->now() && steady_clock::now() - event_at_ < k_max_silence) {
            read_error_.reset();
            seen_at_ = steady_clock::now();
            return watch_->now();
        }
        if (polls_members() || !requests_.has_dcs()) {
            const auto statuses = requests_.poll(plan_, polled_members(), k_member_poll_timeout);
            if (config_) {
                config_->on_statuses(statuses, steady_clock::now());
            } else {
                evidence_.on_statuses(statuses);
            }
            read_schedule_.on_statuses(statuses);
        }
        if (requests_.has_dcs() || read_schedule_.is_due(steady_clock::now())) {
            read();
        }
        return loop().is_cancelled() ? nullptr : last_read_;
    }

    void read() {
        auto now = requests_.read(plan_.scope, plan_.group);
        if (loop().is_cancelled()) {  // Such an error says nothing about the cluster.
            return;
        }
        seen_at_ = steady_clock::now();
        note_own_read();
        if (!now) {
            read_schedule_.on_read(false, seen_at_);
            read_error_ = std::move(now).error();
            last_read_ = nullptr;
            return;
        }
        const bool has_config =
            std::ranges::count(now->problems, std::string("config_unread"), &Problem::kind) == 0;
        read_schedule_.on_read(has_config, seen_at_);
        read_error_.reset();
        last_read_ = std::make_shared<const Cluster>(*std::move(now));
    }

    /// A seed can be a second address of any member.
    void note_own_read() {
        const std::set<Origin>& senders = requests_.overview_senders();
        if (!config_ || senders.empty()) {
            return;
        }
        const auto is_sender = [&](const PublishedMember& member) {
            return member.api && senders.contains(*member.api);
        };
        const bool is_known = std::ranges::any_of(plan_.seen.members, is_sender);
        for (const PublishedMember& member : plan_.seen.members) {
            if (!is_known || is_sender(member)) {
                config_->on_own_read(member.name);
            }
        }
    }

    /// False as long as members have to follow the visible result.
    bool is_complete(const Outcome& observed, const Cluster& now) {
        if (config_) {
            if (!config_->is_complete() && steady_clock::now() < config_deadline_) {
                return false;
            }
            wait_for_members(config_->applied_at());
        }
        if (awaited_standbys_.empty() || observed.kind != OutcomeKind::done) {
            return true;
        }
        const PublishedMember* leader = change_rules::find_leader(now);  // Perhaps another one.
        if (leader == nullptr) {
            return false;
        }
        return !leader->api || are_standbys_back(*leader);
    }

    bool are_standbys_back(const PublishedMember& leader) {
        auto missing = awaited_standbys_;
        missing.erase(leader.name);
        for (const auto& [name, status] : requests_.poll(plan_, {&leader}, k_member_poll_timeout)) {
            for (const auto& standby : status.replication) {
                if (standby.state == "streaming") {
                    missing.erase(standby.application_name);
                }
            }
        }
        return missing.empty();
    }

    Outcome with_missing_members(Outcome observed) const {
        if (!config_) {
            return observed;
        }
        if (const auto names = config_->outdated(); !names.empty()) {
            observed.message += "; not confirmed by " + joined(names, ", ", &in_quotes);
        }
        if (const auto names = config_->unresponsive(); !names.empty()) {
            observed.message += "; no response from " + joined(names, ", ", &in_quotes);
        }
        return observed;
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

    Outcome refused_by_dcs() const {
        Outcome outcome = outcome_;
        outcome.kind = OutcomeKind::rejected;
        outcome.reason = Reason::write_failed;
        outcome.message =
            "Patroni could not write it to the DCS, and the configuration is unchanged. Check "
            "whether the DCS accepts writes";
        return outcome;
    }

    /// The outcome if the time is over, or after a stop.
    Outcome unconfirmed() {
        Outcome outcome = outcome_;
        if (outcome.kind != OutcomeKind::done && outcome.kind != OutcomeKind::scheduled) {
            return outcome;
        }
        if (outcome.new_leader) {
            outcome.message = "the member reports that it was done";
            outcome.new_leader.reset();
            outcome.server_text = {};
        }
        outcome.kind = OutcomeKind::unknown;
        outcome.reason = loop().is_stopped() ? Reason::cancelled : Reason::no_answer;
        if (!outcome.message.empty()) {
            outcome.message += "; ";
        }
        if (read_error_) {
            outcome.message += "the cluster is unreachable";
            outcome.error = read_error_;
        } else {
            outcome.message += "the cluster does not show it yet";
        }
        return outcome;
    }

    Requests& requests_;
    const OperationPlan& plan_;
    const Outcome& outcome_;  ///< What the members have responded.
    change_rules::MemberEvidence evidence_;
    std::optional<change_rules::ConfigEvidence> config_;  ///< Only for a ChangeConfig.
    const std::set<std::string> awaited_standbys_ = change_rules::awaited_standbys(plan_);
    const transport::SteadyTime started_at_ = steady_clock::now();
    const transport::SteadyTime deadline_;
    /// Ends before `deadline_`, so that slow members do not hide the result.
    const transport::SteadyTime config_deadline_ = std::min(
        started_at_ + cluster_settings::loop_wait(plan_.seen.config) + k_config_delay + interval(),
        deadline_ - k_read_interval - interval());

    const PlanWatch* watch_ = nullptr;
    int seen_events_ = 0;
    transport::SteadyTime event_at_{};

    std::shared_ptr<const Cluster> last_read_;  ///< nullptr after an error.
    std::optional<Error> read_error_;
    transport::SteadyTime seen_at_{};           ///< When the observed cluster was current.
    change_rules::ReadSchedule read_schedule_;  ///< Only without a DCS.
};

}  // namespace

Outcome verify_plan(Requests& requests, const OperationPlan& plan, const OperationResult& result,
                    milliseconds timeout, const PlanWatch* watch) {
    const StepLoop::Waiting waiting(requests.loop(), "the result in the cluster");
    requests.prepare_for(plan.action);
    Verification verification(requests, plan, result, timeout);
    std::optional<PlanWatch> own_watch;
    if (!verification.can_watch()) {
        watch = nullptr;
    } else if (watch == nullptr) {
        watch = &own_watch.emplace(requests, plan);
    }
    Outcome outcome = verification.run(watch);
    if (outcome.kind == OutcomeKind::done && may_still_run(plan)) {
        outcome.kind = OutcomeKind::unknown;
        outcome.reason = Reason::status_unknown;
        outcome.message = "it was cancelled, but too late: in its last HA loop before that time (" +
                          shown_word(plan.seen.scheduled_switchover->at) +
                          ") Patroni no longer checks, so it may happen anyway";
    }
    return outcome;
}

}  // namespace patroni::change_steps
