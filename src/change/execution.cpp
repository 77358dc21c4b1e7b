#include "change/execution.hpp"

#include "base/deadline_after.hpp"
#include "base/operation_of.hpp"
#include "base/proxy.hpp"
#include "base/text.hpp"
#include "change/change_leader.hpp"
#include "change/plan_match.hpp"
#include "change/plan_parts.hpp"
#include "codec/member_decoder.hpp"
#include "rest/command_outcome.hpp"
#include "rest/member_caller.hpp"
#include "settings/dynamic_config.hpp"

#include <patroni/capability.hpp>

#include <algorithm>
#include <utility>

namespace patroni::change {
namespace {

using std::chrono::milliseconds;
using std::chrono::steady_clock;

/// Returns the request for an action; nullopt: it is not sent to single members.
struct RequestOf {
    const OperationPlan& plan;

    std::optional<rest::AnyRequest> operator()(const RestartMembers& action) const {
        return action.how;
    }
    std::optional<rest::AnyRequest> operator()(const CancelRestarts&) const {
        return CancelRestart{};
    }
    std::optional<rest::AnyRequest> operator()(const ReinitializeMembers& action) const {
        return action.how;
    }
    std::optional<rest::AnyRequest> operator()(const ReloadMembers&) const { return Reload{}; }
    std::optional<rest::AnyRequest> operator()(const CancelScheduledSwitchover&) const {
        return CancelSwitchover{};
    }
    template <class Other>
    std::optional<rest::AnyRequest> operator()(const Other&) const {
        auto patch = config_patch(plan);
        if (!patch) {
            return std::nullopt;
        }
        if (replaces_config(plan)) {
            return PutConfig{*std::move(patch)};
        }
        return PatchConfig{*std::move(patch)};
    }
};

constexpr const char* k_cancelled = "cancelled before anything was sent";

int badness(OutcomeKind kind) {
    switch (kind) {
        case OutcomeKind::done:
            return 0;
        case OutcomeKind::scheduled:
            return 1;
        case OutcomeKind::unsupported:
            return 2;
        case OutcomeKind::rejected:
            return 3;
        case OutcomeKind::unknown:
            break;
    }
    return 4;
}

Outcome unsent_outcome(const Error& error) {
    Outcome outcome;
    outcome.kind =
        error.kind == ErrorKind::unsupported ? OutcomeKind::unsupported : OutcomeKind::rejected;
    outcome.message = "not sent";
    outcome.error = error;
    return outcome;
}

class Execution : public std::enable_shared_from_this<Execution> {
public:
    Execution(transport::HttpClient& http, const rest::MemberAccess& access, const ClusterIo& io,
              OperationPlan plan, milliseconds member_timeout,
              Callback<void(Result<OperationResult>)> done)
        : http_(http),
          access_(access),
          io_(io),
          plan_(std::move(plan)),
          member_timeout_(member_timeout),
          done_(std::move(done)) {}

    void start() {
        if (plan_.refusal) {
            result_.outcome = *plan_.refusal;
            return done_(std::move(result_));
        }
        step_ = io_.read(plan_.scope,
                         [self = shared_from_this()](Result<std::vector<Cluster>> clusters) {
                             self->on_clusters(std::move(clusters));
                         });
    }

    void cancel() {
        cancelled_ = true;
        step_.cancel();
    }

private:
    void on_clusters(Result<std::vector<Cluster>> clusters) {
        if (cancelled_) {
            return finish();
        }
        if (!clusters) {
            Error error = std::move(clusters).error();
            error.message += "; nothing was changed";
            error.delivery = Delivery::not_sent;
            return done_(std::move(error));
        }
        if (auto refusal = find_mismatch(
                plan_, pick_cluster(*std::move(clusters), plan_.scope, plan_.group))) {
            result_.outcome = *std::move(refusal);
            return done_(std::move(result_));
        }
        if (plan_.leader_request) {
            return plan_.requests.empty() ? change_leader()
                                          : check_identity([this] { change_leader(); });
        }
        if (std::holds_alternative<RemoveCluster>(plan_.action)) {
            step_ = io_.remove(plan_.scope, plan_.group, on_written());
            return;
        }
        next();
    }

    transport::SteadyTime deadline(milliseconds fallback) const {
        return deadline_after(positive_or(member_timeout_, fallback));
    }

    const Capability& leader_call() const {
        const auto path = "/" + std::string(to_string(plan_.leader_request->kind));
        return *find_capability("POST", path);
    }

    /// Patroni responds after two HA loops, or 20 s if that is longer. If it has not responded by
    /// then, it is hung, and the DCS is more reliable.
    milliseconds max_response_time() const {
        constexpr std::chrono::seconds k_least{10};
        return 2 * std::max(settings::loop_wait(plan_.seen.config), k_least) + k_least;
    }

    void change_leader() {
        step_ = change::change_leader(
            http_, access_, io_, *plan_.leader_request,
            std::min(deadline(leader_call().timeout), steady_clock::now() + max_response_time()),
            [self = shared_from_this()](Result<LeaderResult> result) {
                self->on_leader_changed(std::move(result));
            });
    }

    /// A request that may have reached the member is a step with the outcome `unknown`, not with an
    /// Error.
    void on_leader_changed(Result<LeaderResult> result) {
        if (!result) {
            return done_(std::move(result).error());
        }
        result_.outcome = static_cast<const Outcome&>(*result);
        result_.store = std::move(result->store);
        const std::string member =
            plan_.requests.empty() ? std::string() : plan_.requests.front().member;
        if (!result->member_error) {
            result_.steps.push_back({member, result_.outcome});
        } else if (result->member_error->delivery == Delivery::not_sent) {
            result_.steps.push_back({member, *std::move(result->member_error)});
        } else {
            result_.steps.push_back(
                {member, rest::outcome_of(leader_call(), *std::move(result->member_error))});
        }
        done_(std::move(result_));
    }

    ClusterIo::OnWritten on_written() {
        return [self = shared_from_this()](Result<StoreOutcome> outcome) {
            if (!outcome) {
                return self->done_(std::move(outcome).error());
            }
            self->result_.outcome = static_cast<const Outcome&>(*outcome);
            self->result_.store = *std::move(outcome);
            self->done_(std::move(self->result_));
        };
    }

    void next() {
        if (cancelled_ && !plan_.one_is_enough && !result_.steps.empty()) {
            skip_rest(k_cancelled);
        }
        const std::size_t index = result_.steps.size();
        if (index == plan_.requests.size() || cancelled_) {
            return finish();
        }
        check_identity([this] { send(); });
    }

    /// Sends the request in the format of the member's Patroni version.
    void send() {
        const PlannedRequest& planned = plan_.requests[result_.steps.size()];
        const auto request = std::visit(RequestOf{plan_}, plan_.action);
        if (!request) {
            return on_outcome(Error{});
        }
        const auto end = deadline(request->default_timeout());
        rest::MemberCaller caller(http_, access_.to(planned.api, end));
        step_ =
            caller.start(*request, end, access_.retry.more_attempts,
                         [self = shared_from_this()](Result<rest::AnyReply> reply) {
                             self->on_outcome(reply ? Result<Outcome>(*std::move(reply->outcome))
                                                    : std::move(reply).error());
                         });
    }

    /// Checks that the address still belongs to the member, because the request may delete its
    /// data. Without a response, the request is sent anyway, unless another member can accept it.
    void check_identity(std::function<void()> then) {
        const PlannedRequest& request = plan_.requests[result_.steps.size()];
        step_ = io_.get_status(
            request.api, k_probe_timeout,
            [self = shared_from_this(), then = std::move(then),
             member = request.member](Result<MemberStatus> status) {
                if (self->cancelled_) {
                    return self->next();
                }
                const auto& plan = self->plan_;
                if (!status && plan.one_is_enough &&
                    self->result_.steps.size() + 1 < plan.requests.size()) {
                    return self->on_outcome(Error{.kind = status.error().kind,
                                                  .message = "is not responding",
                                                  .endpoint = status.error().endpoint});
                }
                const std::string other =
                    status ? codec::identity_mismatch(*status, plan.scope, member,
                                                      plan.seen.initialize.value_or(""))
                           : std::string();
                if (other.empty()) {
                    self->status_before_ =
                        status ? std::optional(*std::move(status)) : std::nullopt;
                    return then();
                }
                Outcome refused;
                refused.kind = OutcomeKind::rejected;
                refused.reason = Reason::conflict;
                refused.message = "nothing was sent: the address of " + in_quotes(member) +
                                  " belongs to " + other;
                self->on_outcome(std::move(refused));
            });
    }

    /// Adds a failed step for each remaining member, so that the result is not a success.
    void skip_rest(const std::string& why) {
        while (result_.steps.size() < plan_.requests.size()) {
            result_.steps.push_back({plan_.requests[result_.steps.size()].member,
                                     Error{.kind = ErrorKind::cancelled, .message = why}});
        }
    }

    void on_outcome(Result<Outcome> outcome) {
        accept_without_pending_restart(plan_.action, outcome);
        if (std::holds_alternative<CancelRestarts>(plan_.action) && outcome &&
            outcome->reason == Reason::nothing_to_do) {
            outcome->message =
                "too late: it is restarting, unless the restart was cancelled before";
        }
        // Without an HTTP status, the next member gets the request: PATCH /config and DELETE
        // /switchover may run twice.
        const bool has_response = outcome && outcome->http_status != 0;
        result_.steps.push_back({plan_.requests[result_.steps.size()].member, std::move(outcome),
                                 std::exchange(status_before_, std::nullopt)});
        if ((plan_.one_is_enough && has_response) || plan_.leader_request) {
            return finish();
        }
        if (must_stop(plan_.action, result_.steps.back().outcome)) {
            skip_rest(cancelled_ ? std::string(k_cancelled)
                                 : "not sent, because it failed for " +
                                       in_quotes(result_.steps.back().member));
        }
        next();
    }

    void finish() {
        const bool answered = std::ranges::any_of(result_.steps, [](const auto& step) {
            return step.outcome && step.outcome->http_status != 0;
        });
        // `{}` means no request. The condition protects a newer request.
        const auto key = plan_.seen.keys.find("failover");
        if (!answered && !cancelled_ && key != plan_.seen.keys.end() && key->second.revision != 0 &&
            std::holds_alternative<CancelScheduledSwitchover>(plan_.action)) {
            step_ = io_.write(
                StoreWrite::put_if(plan_.seen.path + "failover", "{}", key->second.revision),
                on_written());
            return;
        }
        if (result_.steps.empty()) {
            return done_(Error{.kind = cancelled_ ? ErrorKind::cancelled : ErrorKind::config,
                               .message = cancelled_
                                              ? k_cancelled
                                              : "no member has a REST API address in the DCS"});
        }
        const bool nothing_sent = std::ranges::none_of(
            result_.steps, [](const auto& step) { return step.outcome.has_value(); });
        if (nothing_sent && (plan_.one_is_enough || result_.steps.size() == 1)) {
            // The caller may have another way if only a permission is missing.
            const auto forbidden = std::ranges::find_if(result_.steps, [](const auto& step) {
                return is_out_of_reach(step.outcome.error());
            });
            return done_((forbidden != result_.steps.end() ? *forbidden : result_.steps.front())
                             .outcome.error());
        }
        result_.outcome = plan_.one_is_enough ? last_response() : worst_outcome(result_.steps);
        done_(std::move(result_));
    }

    /// The outcome of the last member that responded. If it is a refusal, an earlier member whose
    /// response was lost may have carried out the request: then the outcome is unknown.
    Outcome last_response() const {
        std::optional<Outcome> last;
        for (auto step = result_.steps.rbegin(); step != result_.steps.rend(); ++step) {
            if (!step->outcome) {
                continue;
            }
            if (!last) {
                last = *step->outcome;
            } else if (!last->as_asked() && step->outcome->kind == OutcomeKind::unknown) {
                return *step->outcome;
            }
        }
        return last.value_or(Outcome{});
    }

    transport::HttpClient& http_;
    const rest::MemberAccess& access_;
    const ClusterIo& io_;
    OperationPlan plan_;
    milliseconds member_timeout_;
    Callback<void(Result<OperationResult>)> done_;
    OperationResult result_;
    std::optional<MemberStatus> status_before_;  ///< Of the member of the present step.
    bool cancelled_ = false;
    Operation step_;
};

}  // namespace

std::optional<Value> config_patch(const OperationPlan& plan) {
    if (const auto* pause = std::get_if<SetPause>(&plan.action)) {
        return Value::object({{"pause", pause->on ? Value(true) : Value()}});
    }
    if (const auto* demote = std::get_if<DemoteCluster>(&plan.action)) {
        return standby_patch(demote->source, plan.seen.config);
    }
    if (std::holds_alternative<PromoteCluster>(plan.action)) {
        return Value::object({{"standby_cluster", Value()}});
    }
    const auto* change = std::get_if<ChangeConfig>(&plan.action);
    return change != nullptr ? std::optional(change->patch) : std::nullopt;
}

Outcome worst_outcome(const std::vector<OperationResult::Step>& steps) {
    Outcome worst;
    worst.kind = OutcomeKind::done;
    for (const auto& step : steps) {
        const Outcome outcome = step.outcome ? *step.outcome : unsent_outcome(step.outcome.error());
        if (&step == steps.data() || badness(outcome.kind) > badness(worst.kind)) {
            worst = outcome;
            if (steps.size() > 1 && outcome.kind != OutcomeKind::done) {
                worst.message = step.member + ": " + outcome.message;
            }
        }
    }
    return worst;
}

Operation execute_plan(transport::HttpClient& http, const rest::MemberAccess& access,
                       const ClusterIo& io, OperationPlan plan, milliseconds member_timeout,
                       Callback<void(Result<OperationResult>)> done) {
    auto execution = std::make_shared<Execution>(http, access, io, std::move(plan), member_timeout,
                                                 std::move(done));
    execution->start();
    return operation_of(execution);
}

bool must_stop(const Action& action, const Result<Outcome>& last) {
    const auto* restart = std::get_if<RestartMembers>(&action);
    const bool is_disruptive = restart != nullptr
                                   ? !restart->how.schedule
                                   : std::holds_alternative<ReinitializeMembers>(action);
    return is_disruptive &&
           (!last || !(last->as_asked() || last->reason == Reason::conditions_not_met));
}

void accept_without_pending_restart(const Action& action, Result<Outcome>& outcome) {
    const auto* restart = std::get_if<RestartMembers>(&action);
    if (restart != nullptr && restart->how.only_if_pending && !restart->how.role &&
        !restart->how.postgres_version && outcome &&
        outcome->reason == Reason::conditions_not_met) {
        outcome->kind = OutcomeKind::done;
        outcome->message = "no restart was pending";
    }
}

}  // namespace patroni::change
