#include "change_steps/send_plan.hpp"

#include "base/proxy.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "change_rules/config_evidence.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/plan_match.hpp"
#include "change_rules/step_rules.hpp"
#include "change_steps/change_leader.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/leader_change.hpp"
#include "codec/member_decoder.hpp"
#include "rest/command_outcome.hpp"
#include "rest/failure_page.hpp"

#include <algorithm>
#include <utility>

namespace patroni::change_steps {

using change_rules::OperationResult;

namespace {

using std::chrono::milliseconds;
using Step = RequestResult;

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
        auto patch = change_rules::config_patch(plan);
        if (!patch) {
            return std::nullopt;
        }
        if (change_rules::replaces_config(plan)) {
            return PutConfig{*std::move(patch)};
        }
        return PatchConfig{*std::move(patch)};
    }
};

/// A wrong setting can keep all members from writing their keys, so it must be possible to undo it
/// without them. The condition protects a simultaneous change.
StoreWrite config_write(const ChangeConfig& action, const Cluster& now) {
    Value config = action.replaces ? Value::object() : now.config;
    cluster_settings::patch_config(config, action.patch);
    const auto key = now.keys.find("config");
    if (key == now.keys.end()) {
        return StoreWrite::create(now.path + "config", config.to_json());
    }
    return StoreWrite::put_if(now.path + "config", config.to_json(), key->second.revision);
}

/// False if the member has not responded, or may have lost its DCS.
bool was_handled(const Step& step) {
    return step.outcome && step.outcome->http_status != 0 &&
           step.outcome->http_status != rest::k_service_unavailable;
}

class PlanSender {
public:
    PlanSender(Requests& requests, const OperationPlan& plan) : requests_(requests), plan_(plan) {}

    Result<OperationResult> run() {
        requests_.prepare_for(plan_.action);
        auto now = requests_.read(plan_.scope, plan_.group);
        if (is_cancelled()) {
            return requests_.loop().interruption();
        }
        if (!now) {
            now.error().message += "; nothing was changed";
            now.error().delivery = Delivery::not_sent;
            return std::move(now).error();
        }
        if (auto refusal = change_rules::find_mismatch(plan_, *now)) {
            result_.outcome = *std::move(refusal);
            return std::move(result_);
        }
        if (codec::changes_leader(plan_)) {
            return send_leader_change();
        }
        if (std::holds_alternative<RemoveCluster>(plan_.action)) {
            return result_of_write(requests_.remove(plan_.scope, plan_.group));
        }
        const auto* config = std::get_if<ChangeConfig>(&plan_.action);
        if (config != nullptr && plan_.requests.empty() && requests_.has_dcs()) {
            return result_of_write(requests_.write(config_write(*config, *now)));
        }
        if (config != nullptr && requests_.loop().options().waits) {
            record_statuses();
        }
        send_to_members();
        if (const auto write = cancellation_in_dcs()) {
            return result_of_write(requests_.write(*write));
        }
        return result_of_steps();
    }

private:
    bool is_cancelled() const { return requests_.loop().is_cancelled(); }

    /// A member can read the configuration before the first poll after the write. Only a status
    /// from before the write shows that. With a short timeout, the change itself needs the time.
    void record_statuses() {
        StepLoop& loop = requests_.loop();
        if (!change_rules::may_delay_write(plan_) || loop.time_left() < 4 * k_probe_timeout) {
            return;
        }
        result_.before.statuses =
            requests_.poll(plan_, change_rules::leader_first(plan_.seen), k_probe_timeout);
        result_.before.at = wall_now();
        loop.sleep(change_rules::delay_before_write(plan_, result_.before));
    }

    /// The address must still belong to the member, because the request may delete its data.
    /// Without a status, nothing is known against it.
    std::optional<Outcome> refuse_other_member(const PlannedRequest& request,
                                               const Result<MemberStatus>& status) const {
        if (!status) {
            return std::nullopt;
        }
        const std::string other = codec::identity_mismatch(*status, plan_.scope, request.member,
                                                           plan_.seen.initialize.value_or(""));
        if (other.empty()) {
            return std::nullopt;
        }
        return rest::rejected_outcome(Reason::conflict, "nothing was sent: the address of " +
                                                            in_quotes(request.member) +
                                                            " belongs to " + other);
    }

    /// Patroni responds after two HA loops, or 20 s if that is longer. If it has not responded by
    /// then, it is hung, and the DCS is more reliable.
    milliseconds max_response_time() const {
        constexpr std::chrono::seconds k_least{10};
        return 2 * std::max(cluster_settings::loop_wait(plan_.seen.config), k_least) + k_least;
    }

    Result<OperationResult> send_leader_change() {
        std::string member;
        if (!plan_.requests.empty()) {
            const PlannedRequest& planned = plan_.requests.front();
            member = planned.member;
            if (auto refusal = refuse_other_member(planned, requests_.get_status(planned.api))) {
                result_.outcome = *refusal;
                result_.steps.push_back({member, *std::move(refusal)});
                return std::move(result_);
            }
        }
        const auto request = change_rules::leader_request(plan_);
        const Capability& call = call_of(request);
        auto changed =
            change_leader(requests_, request,
                          std::min(requests_.member_timeout(call.timeout), max_response_time()));
        if (!changed) {
            return std::move(changed).error();
        }
        result_.outcome = static_cast<const Outcome&>(*changed);
        result_.store = std::move(changed->store);
        if (!changed->member_error) {
            result_.steps.push_back({member, result_.outcome});
        } else if (changed->member_error->delivery == Delivery::not_sent) {
            result_.steps.push_back({member, *changed->member_error});
        } else {  // It may have arrived, so the outcome is `unknown`.
            result_.steps.push_back({member, rest::outcome_of(call, *changed->member_error)});
        }
        return std::move(result_);
    }

    void send_to_members() {
        for (const PlannedRequest& request : plan_.requests) {
            const auto status = requests_.get_status(request.api);
            if (is_cancelled()) {
                return skip_rest(cancelled_early().message);
            }
            const Step& step = result_.steps.emplace_back(send_to(request, status));
            // PATCH /config and DELETE /switchover may run twice.
            if (plan_.one_is_enough && was_handled(step)) {
                return;
            }
            if (change_rules::must_stop(plan_.action, step.outcome) && !is_cancelled()) {
                return skip_rest("not sent, because it failed for " + in_quotes(step.member));
            }
        }
    }

    /// A member that does not respond gets the request anyway, unless another one can accept it.
    Step send_to(const PlannedRequest& request, const Result<MemberStatus>& status) {
        if (!status && plan_.one_is_enough && &request != &plan_.requests.back()) {
            return {request.member, Error{.kind = status.error().kind,
                                          .message = "is not responding",
                                          .endpoint = status.error().endpoint}};
        }
        if (auto refusal = refuse_other_member(request, status)) {
            return {request.member, *std::move(refusal)};
        }
        Step step{request.member, Error()};
        if (status) {
            step.status_before = *status;
        }
        if (const auto call = std::visit(RequestOf{plan_}, plan_.action)) {
            step.outcome = requests_.call(request.api, *call);
        }
        change_rules::accept_without_pending_restart(plan_.action, step.outcome);
        if (std::holds_alternative<CancelRestarts>(plan_.action) && step.outcome &&
            step.outcome->reason == Reason::nothing_to_do) {
            step.outcome->message =
                "too late: it is restarting, unless the restart was cancelled before";
        }
        return step;
    }

    /// If the change has begun, each remaining member gets a failed step, so that the result is not
    /// a success.
    void skip_rest(const std::string& why) {
        if (plan_.one_is_enough || result_.steps.empty()) {
            return;
        }
        while (result_.steps.size() < plan_.requests.size()) {
            result_.steps.push_back({plan_.requests[result_.steps.size()].member,
                                     Error{.kind = ErrorKind::cancelled, .message = why}});
        }
    }

    /// Returns the write that cancels a scheduled switchover, if no member has handled the request.
    std::optional<StoreWrite> cancellation_in_dcs() const {
        if (!std::holds_alternative<CancelScheduledSwitchover>(plan_.action) || is_cancelled() ||
            std::ranges::any_of(result_.steps, was_handled)) {
            return std::nullopt;
        }
        const auto key = plan_.seen.keys.find("failover");
        if (key == plan_.seen.keys.end() || key->second.revision == 0) {
            return std::nullopt;
        }
        // `{}` means no request. The condition protects a newer request.
        return StoreWrite::put_if(plan_.seen.path + "failover", "{}", key->second.revision);
    }

    Result<OperationResult> result_of_write(Result<StoreOutcome> written) {
        if (!written) {
            return std::move(written).error();
        }
        result_.outcome = static_cast<const Outcome&>(*written);
        result_.store = *std::move(written);
        return std::move(result_);
    }

    Result<OperationResult> result_of_steps() {
        const std::vector<Step>& steps = result_.steps;
        if (steps.empty() && is_cancelled()) {
            return requests_.loop().interruption();
        }
        if (steps.empty()) {
            return Error{.kind = ErrorKind::config,
                         .message = "no member has a REST API address in the DCS"};
        }
        const bool was_sent =
            std::ranges::any_of(steps, [](const Step& step) { return step.outcome.has_value(); });
        if (!was_sent && (plan_.one_is_enough || steps.size() == 1)) {
            // The caller may have another way if only a permission is missing.
            const auto forbidden = std::ranges::find_if(
                steps, [](const Step& step) { return is_out_of_reach(step.outcome.error()); });
            return (forbidden != steps.end() ? *forbidden : steps.front()).outcome.error();
        }
        result_.outcome =
            plan_.one_is_enough ? last_response() : change_rules::worst_outcome(steps);
        return std::move(result_);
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

    Requests& requests_;
    const OperationPlan& plan_;
    OperationResult result_;
};

}  // namespace

Result<OperationResult> send_plan(Requests& requests, const OperationPlan& plan) {
    return PlanSender(requests, plan).run();
}

}  // namespace patroni::change_steps
