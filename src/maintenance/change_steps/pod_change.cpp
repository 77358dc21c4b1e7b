#include "change_steps/pod_change.hpp"

#include "base/proxy.hpp"
#include "base/run_program.hpp"
#include "base/text.hpp"
#include "change_rules/plan.hpp"
#include "change_rules/step_rules.hpp"
#include "codec/json.hpp"
#include "codec/kubectl.hpp"
#include "codec/leader_change.hpp"
#include "codec/pod_text.hpp"
#include "rest/command_outcome.hpp"

#include <patroni/types/capability.hpp>

#include <algorithm>
#include <array>
#include <atomic>
#include <iterator>
#include <utility>

namespace patroni::change_steps {

using change_rules::OperationResult;

namespace {

using Words = std::vector<std::string>;

/// The arguments of patronictl for an action, without the cluster and --force.
struct PatronictlArguments {
    const OperationPlan& plan;
    const std::string& member;

    Words for_member(const char* command, Words options = {}) const {
        Words words{command, scope(), member};
        std::ranges::move(options, std::back_inserter(words));
        return words;
    }
    /// Patroni 4.0 has removed the older name.
    const char* leader_option() const {
        const auto* leader = plan.seen.find(*plan.seen.leader);
        const auto version = Version::parse(leader != nullptr ? leader->patroni_version : "");
        return version && *version < Version{4, 0, 0} ? "--master" : "--leader";
    }
    /// Without the namespace, which patctl adds to the names of several.
    std::string scope() const { return plan.scope.substr(0, plan.scope.find('@')); }

    std::optional<Words> operator()(const Switchover& action) const {
        Words words{"switchover", scope()};
        if (plan.seen.leader) {
            words.insert(words.end(), {leader_option(), *plan.seen.leader});
        }
        if (action.candidate) {
            words.insert(words.end(), {"--candidate", *action.candidate});
        }
        if (action.at) {
            words.insert(words.end(), {"--scheduled", to_iso(*action.at)});
        }
        return words;
    }
    std::optional<Words> operator()(const Failover& action) const {
        return Words{"failover", scope(), "--candidate", action.candidate};
    }
    std::optional<Words> operator()(const RestartMembers& action) const {
        Words options;
        if (action.how.only_if_pending) {
            options.emplace_back("--pending");
        }
        if (action.how.schedule) {
            options.insert(options.end(), {"--scheduled", to_iso(*action.how.schedule)});
        }
        if (action.how.postgres_version) {
            options.insert(options.end(), {"--pg-version", *action.how.postgres_version});
        }
        if (action.how.role) {
            return std::nullopt;  // patronictl would check it in the DCS, not on the member.
        }
        if (action.how.timeout) {
            options.insert(options.end(),
                           {"--timeout", std::to_string(action.how.timeout->count())});
        }
        return for_member("restart", std::move(options));
    }
    std::optional<Words> operator()(const ReinitializeMembers& action) const {
        return for_member("reinit", action.how.from_leader ? Words{"--from-leader"} : Words());
    }
    std::optional<Words> operator()(const ReloadMembers&) const { return for_member("reload"); }
    std::optional<Words> operator()(const CancelScheduledSwitchover&) const {
        return Words{"flush", scope(), "switchover"};
    }
    std::optional<Words> operator()(const CancelRestarts&) const {
        return for_member("flush", {"restart"});
    }
    template <class Other>
    std::optional<Words> operator()(const Other&) const {
        return std::nullopt;
    }
};

const PublishedMember* running_pod(const Cluster& cluster) {
    const auto runs = [](const PublishedMember& member) {
        return member.pod && !codec::is_down(member.pod);
    };
    const auto* leader = cluster.leader ? cluster.find(*cluster.leader) : nullptr;
    if (leader != nullptr && runs(*leader)) {
        return leader;
    }
    const auto found = std::ranges::find_if(cluster.members, runs);
    return found != cluster.members.end() ? &*found : nullptr;
}

bool is_for_later(const Action& action) {
    const auto* switchover = std::get_if<Switchover>(&action);
    const auto* restart = std::get_if<RestartMembers>(&action);
    return (switchover != nullptr && switchover->at) ||
           (restart != nullptr && restart->how.schedule);
}

/// Returns the response of the member in "Switchover failed, details: 503, TEXT", or in
/// "Failed: restart for member pg1, status code=503, (TEXT)".
std::optional<http_protocol::Response> quoted_response(std::string_view output) {
    for (const std::string_view lead :
         {" failed, details: ", " result unknown, details: ", "status code=", "status_code="}) {
        const auto at = output.find(lead);
        const std::string_view rest =
            at == std::string_view::npos ? "" : output.substr(at + lead.size());
        if (const auto status = parse_integer<int>(rest.substr(0, 3))) {
            std::string_view body = trim(rest.substr(std::min<std::size_t>(rest.size(), 4)));
            if (body.starts_with('(') && body.ends_with(')')) {
                body = body.substr(1, body.size() - 2);
            }
            http_protocol::Response response;
            response.status = *status;
            response.body = body;
            return response;
        }
    }
    return std::nullopt;
}

/// `patronictl reinit --force` also cancels what the member is doing.
bool would_interrupt(const OperationPlan& plan, const std::string& name) {
    const auto* reinit = std::get_if<ReinitializeMembers>(&plan.action);
    const PublishedMember* member = plan.seen.find(name);
    return reinit != nullptr && !reinit->how.force && member != nullptr &&
           (member->state == "creating replica" || member->state == "restarting");
}

Result<Outcome> run_in_pod(const OperationPlan& plan, const std::string& member, const Seeds& seeds,
                           std::chrono::steady_clock::time_point end, const std::stop_token& stop) {
    const PublishedMember* host = running_pod(plan.seen);
    const auto command = patronictl_command(plan, member);
    if (host == nullptr || !command) {
        return Error{.kind = ErrorKind::unsupported,
                     .message = command ? "No pod is running in which patronictl could do it"
                                        : "patronictl in a pod cannot do it either"};
    }
    if (const auto* target = plan.seen.find(member);
        target != nullptr && codec::is_down(target->pod)) {
        return Error{.kind = ErrorKind::unreachable,
                     .message = "It " + codec::pod_cause(*target->pod)};
    }
    if (would_interrupt(plan, member)) {
        return Error{
            .kind = ErrorKind::conflict,
            .message =
                "It is being created or restarted; only a forced reinitialization interrupts that"};
    }
    const codec::PodAccess pod(seeds, plan.scope, host->name, *host->pod);
    std::atomic<bool> is_cancelled = false;
    const std::stop_callback on_stop(stop, [&] { is_cancelled = true; });
    const auto result = run_program(
        pod.exec(*command), pod.variables(),
        std::chrono::ceil<std::chrono::milliseconds>(end - std::chrono::steady_clock::now()),
        is_cancelled, ProgramErrors::returned);
    if (result || result.error().kind != ErrorKind::timeout) {
        return result ? patronictl_outcome(plan, result->output) : result.error();
    }
    Outcome outcome;
    if (stop.stop_requested()) {
        outcome.reason = Reason::cancelled;
        outcome.message = "kubectl was stopped, but patronictl in the pod can go on";
    } else {
        outcome.reason = Reason::no_answer;
        outcome.message = result.error().message;
    }
    return outcome;
}

}  // namespace

bool needs_pod(const OperationPlan& plan, const Result<OperationResult>& result,
               const Seeds& seeds) {
    if (!seeds.kubernetes.uses_kubectl) {
        return false;
    }
    if (!result) {
        return is_out_of_reach(result.error());
    }
    const Outcome& outcome = result->outcome;
    const bool lacks_password =
        outcome.reason == Reason::not_authenticated &&
        std::ranges::any_of(plan.requests, is_behind_proxy, &PlannedRequest::api);
    // Another reason, such as a new leader, would also be one for patronictl, which has --force.
    const bool lacks_permission =
        (outcome.reason == Reason::access_denied && result->store) ||
        ((outcome.reason == Reason::none || outcome.reason == Reason::access_denied) &&
         outcome.error && is_out_of_reach(*outcome.error));
    return outcome.kind == OutcomeKind::rejected &&
           (lacks_password || lacks_permission || outcome.reason == Reason::certificate_required);
}

std::optional<Words> patronictl_command(const OperationPlan& plan, const std::string& member) {
    const PatronictlArguments arguments{plan, member};
    if (plan.group) {
        return std::nullopt;
    }
    // patronictl reads a change of the configuration from its input.
    if (const auto patch = change_rules::config_patch(plan)) {
        return Words{"sh",
                     "-c",
                     R"(printf %s "$1" | patronictl edit-config "$2" "$3" - --force --quiet)",
                     "sh",
                     codec::to_json(*patch),
                     arguments.scope(),
                     change_rules::replaces_config(plan) ? "--replace" : "--apply"};
    }
    auto words = std::visit(arguments, plan.action);
    if (words) {
        words->insert(words->begin(), "patronictl");
        words->emplace_back("--force");
    }
    return words;
}

/// patronictl has exit code 0 after most failures, so only its text counts.
Result<Outcome> patronictl_outcome(const OperationPlan& plan, const std::string& output) {
    if (auto error = codec::kubectl_error(output)) {
        return *std::move(error);
    }
    const bool is_restart = std::holds_alternative<RestartMembers>(plan.action);
    if (const auto response = quoted_response(output);
        response && (codec::changes_leader(plan) || is_restart)) {
        return rest::outcome_of(*find_capability("POST", is_restart ? "/restart" : "/switchover"),
                                *response);
    }
    const auto has = [&output](std::string_view part) { return contains(output, part); };
    constexpr std::array<std::string_view, 5> k_refusals = {
        " failed, details: ", "Failed: ", "\nError: ", "No scheduled restart",
        "No pending scheduled"};
    constexpr std::array<std::string_view, 6> k_successes = {
        "Success",        "Switchover scheduled",  "Failover scheduled",
        "Reload request", "Configuration changed", "No changes to apply"};
    Outcome outcome;
    if (std::ranges::any_of(k_refusals, has) || output.starts_with("Error: ")) {
        outcome.kind = OutcomeKind::rejected;
        outcome.message = "patronictl in the pod of a member could not make the change";
    } else if (std::ranges::any_of(k_successes, has)) {
        outcome.kind = is_for_later(plan.action) ? OutcomeKind::scheduled : OutcomeKind::done;
        return outcome;
    } else {
        outcome.message = "patronictl in the pod of a member reported no result";
    }
    // kubectl adds the exit code.
    const std::string_view text =
        trim(std::string_view(output).substr(0, output.find("command terminated with")));
    outcome.server_text = UntrustedText(std::string(split(text, '\n').back()));
    return outcome;
}

Result<OperationResult> change_in_pod(const OperationPlan& plan, OperationResult refused,
                                      const Seeds& seeds, std::chrono::steady_clock::time_point end,
                                      const std::stop_token& stop) {
    OperationResult result;
    if (plan.one_is_enough || codec::changes_leader(plan) || plan.requests.empty()) {
        auto outcome = run_in_pod(plan, "", seeds, end, stop);
        if (!outcome) {
            return std::move(outcome).error();
        }
        result.outcome = *std::move(outcome);
        return result;
    }
    bool has_failed = false;
    bool has_run = false;
    for (const PlannedRequest& request : plan.requests) {
        const auto before =
            std::ranges::find(refused.steps, request.member, &RequestResult::member);
        auto& step = result.steps.emplace_back(before != refused.steps.end()
                                                   ? std::move(*before)
                                                   : RequestResult{request.member, Error()});
        if (step.outcome && step.outcome->as_asked()) {
            continue;
        }
        if (has_failed || stop.stop_requested() || std::chrono::steady_clock::now() >= end) {
            step.outcome = Error{.kind = ErrorKind::cancelled,
                                 .message = has_failed ? "it failed for another member"
                                                       : "it was cancelled, or the time was over"};
            continue;
        }
        step.outcome = run_in_pod(plan, request.member, seeds, end, stop);
        if (!step.outcome && !has_run && step.outcome.error().kind != ErrorKind::unreachable) {
            return step.outcome.error();
        }
        has_run = true;
        change_rules::accept_without_pending_restart(plan.action, step.outcome);
        has_failed = change_rules::must_stop(plan.action, step.outcome);
    }
    result.outcome = change_rules::worst_outcome(result.steps);
    return result;
}

}  // namespace patroni::change_steps
