#include "patctl/change/pod_change.hpp"

#include "base/run_program.hpp"
#include "base/text.hpp"
#include "codec/json.hpp"

#include <algorithm>
#include <array>
#include <atomic>
#include <iterator>
#include <utility>

namespace patctl {
namespace {

using patroni::Outcome;
using patroni::OutcomeKind;
using patroni::Reason;
using Words = std::vector<std::string>;

/// The arguments of patronictl for an action, without the cluster and --force.
struct PatronictlArguments {
    const patroni::OperationPlan& plan;

    Words members() const {
        Words names;
        std::ranges::transform(plan.requests, std::back_inserter(names),
                               &patroni::PlannedRequest::member);
        return names;
    }
    Words for_members(const char* command, Words options = {}) const {
        Words words{command, scope()};
        std::ranges::copy(members(), std::back_inserter(words));
        std::ranges::move(options, std::back_inserter(words));
        return words;
    }
    /// Patroni 4.0 has removed the older name.
    const char* leader_option() const {
        const auto* leader = plan.seen.find(*plan.seen.leader);
        const auto version =
            patroni::Version::parse(leader != nullptr ? leader->patroni_version : "");
        return version && *version < patroni::Version{4, 0, 0} ? "--master" : "--leader";
    }
    /// Without the namespace, which patctl adds to the names of several.
    std::string scope() const { return plan.scope.substr(0, plan.scope.find('@')); }

    std::optional<Words> operator()(const patroni::SwitchLeader& action) const {
        Words words{"switchover", scope()};
        if (plan.seen.leader) {
            words.insert(words.end(), {leader_option(), *plan.seen.leader});
        }
        if (action.candidate) {
            words.insert(words.end(), {"--candidate", *action.candidate});
        }
        if (action.at) {
            words.insert(words.end(), {"--scheduled", patroni::to_iso(*action.at)});
        }
        return words;
    }
    std::optional<Words> operator()(const patroni::FailOver& action) const {
        return Words{"failover", scope(), "--candidate", action.candidate};
    }
    std::optional<Words> operator()(const patroni::RestartMembers& action) const {
        Words options;
        if (action.how.only_if_pending) {
            options.emplace_back("--pending");
        }
        if (action.how.schedule) {
            options.insert(options.end(), {"--scheduled", patroni::to_iso(*action.how.schedule)});
        }
        if (action.how.postgres_version) {
            options.insert(options.end(), {"--pg-version", *action.how.postgres_version});
        }
        if (action.how.timeout) {
            options.insert(options.end(),
                           {"--timeout", std::to_string(action.how.timeout->count())});
        }
        return for_members("restart", std::move(options));
    }
    std::optional<Words> operator()(const patroni::ReinitializeMembers& action) const {
        return for_members("reinit", action.how.from_leader ? Words{"--from-leader"} : Words());
    }
    std::optional<Words> operator()(const patroni::ReloadMembers&) const {
        return for_members("reload");
    }
    std::optional<Words> operator()(const patroni::CancelScheduledSwitchover&) const {
        return Words{"flush", scope(), "switchover"};
    }
    template <class Other>
    std::optional<Words> operator()(const Other&) const {
        return std::nullopt;
    }
};

/// patronictl reads a change of the configuration from its input.
std::optional<Words> config_command(const patroni::OperationPlan& plan) {
    patroni::Value patch;
    const char* option = "--apply";
    if (const auto* pause = std::get_if<patroni::SetPause>(&plan.action)) {
        patch = patroni::Value::object({{"pause", pause->on ? patroni::Value(true) : nullptr}});
    } else if (const auto* change = std::get_if<patroni::ChangeConfig>(&plan.action)) {
        patch = change->patch;
        option = change->replaces ? "--replace" : option;
    } else {
        return std::nullopt;
    }
    return Words{"sh",
                 "-c",
                 R"(printf %s "$1" | patronictl edit-config "$2" "$3" - --force --quiet)",
                 "sh",
                 patroni::codec::to_json(patch),
                 PatronictlArguments{plan}.scope(),
                 option};
}

const patroni::PublishedMember* running_pod(const patroni::Cluster& cluster) {
    const auto runs = [](const patroni::PublishedMember& member) {
        return member.pod && member.pod->state == "Running";
    };
    const auto* leader = cluster.leader ? cluster.find(*cluster.leader) : nullptr;
    if (leader != nullptr && runs(*leader)) {
        return leader;
    }
    const auto found = std::ranges::find_if(cluster.members, runs);
    return found != cluster.members.end() ? &*found : nullptr;
}

/// "hippo@shop" has its own namespace.
std::string namespace_of(const patroni::OperationPlan& plan, const patroni::Seeds& seeds) {
    const std::size_t at = plan.scope.find('@');
    return at != std::string::npos ? plan.scope.substr(at + 1)
                                   : seeds.name_space.substr(0, seeds.name_space.find(','));
}

/// Returns the last line that is not empty.
std::string last_line(std::string_view text) {
    text = patroni::trim(text);
    return std::string(text.substr(text.rfind('\n') + 1));
}

}  // namespace

std::optional<Words> pod_command(const patroni::OperationPlan& plan, const patroni::Seeds& seeds,
                                 const std::optional<std::string>& kubeconfig) {
    const patroni::PublishedMember* member = running_pod(plan.seen);
    auto inside = config_command(plan);
    if (!inside) {
        inside = std::visit(PatronictlArguments{plan}, plan.action);
        if (inside) {
            inside->insert(inside->begin(), "patronictl");
            inside->emplace_back("--force");
        }
    }
    if (member == nullptr || !inside || plan.group) {
        return std::nullopt;
    }
    Words words{"kubectl"};
    if (kubeconfig) {
        words.push_back("--kubeconfig=" + *kubeconfig);
    }
    // Another context could have a pod with the same name.
    if (!seeds.kubernetes.context.empty()) {
        words.push_back("--context=" + seeds.kubernetes.context);
    }
    words.insert(words.end(), {"exec", "-n", namespace_of(plan, seeds), member->name});
    if (plan.seen.managed_by == "PostgresCluster") {
        words.insert(words.end(), {"-c", "database"});
    }
    words.emplace_back("--");
    std::ranges::move(*inside, std::back_inserter(words));
    return words;
}

bool needs_pod(const patroni::OperationPlan& plan, const patroni::OperationResult& result,
               const patroni::Seeds& seeds) {
    using patroni::Reason;
    const Reason reason = result.outcome.reason;
    const bool lacks_password =
        reason == Reason::not_authenticated && seeds.kubernetes.through_api_server;
    // A Role can allow pods/exec, but neither pods/proxy nor writes to the DCS.
    const bool lacks_permission = reason == Reason::access_denied &&
                                  seeds.kind == patroni::Seeds::Kind::kubernetes &&
                                  plan.leader_request && result.store;
    return lacks_password || lacks_permission || reason == Reason::certificate_required;
}

bool is_scheduled(const patroni::Action& action) {
    const auto* switchover = std::get_if<patroni::SwitchLeader>(&action);
    const auto* restart = std::get_if<patroni::RestartMembers>(&action);
    return (switchover != nullptr && switchover->at) ||
           (restart != nullptr && restart->how.schedule);
}

patroni::Result<Outcome> run_in_pod(const Words& command, std::chrono::milliseconds limit) {
    const std::atomic<bool> is_cancelled = false;
    const auto result =
        patroni::run_program(command, {}, limit, is_cancelled, patroni::ProgramErrors::returned);
    if (!result && result.error().kind != patroni::ErrorKind::timeout) {
        return result.error();
    }
    Outcome outcome;
    if (!result) {
        outcome.reason = Reason::no_answer;
        outcome.message = result.error().message;
        return outcome;
    }
    const std::string& text = result->output;
    const auto has = [&text](std::string_view part) { return patroni::contains(text, part); };
    if (has("Error from server (")) {  // Of kubectl.
        return patroni::Error{
            .kind = patroni::ErrorKind::unauthorized,
            .message = "kubectl exec: " + patroni::escape_untrusted(last_line(text), 200)};
    }
    // patronictl has exit code 0 then.
    constexpr std::array<std::string_view, 2> k_refusals = {" failed, details: ", "Failed: "};
    constexpr std::array<std::string_view, 4> k_successes = {
        "Success", "Reload request", "Configuration changed", "Not changed"};
    if (std::ranges::any_of(k_refusals, has)) {
        outcome.kind = OutcomeKind::rejected;
        outcome.message = "patronictl in the pod of a member could not make the change";
    } else if (result->has_succeeded && std::ranges::any_of(k_successes, has)) {
        outcome.kind = OutcomeKind::done;
    } else {
        outcome.message = "patronictl in the pod of a member reported no result";
    }
    if (outcome.kind != OutcomeKind::done) {
        outcome.server_text = patroni::UntrustedText(last_line(text));
    }
    return outcome;
}

}  // namespace patctl
