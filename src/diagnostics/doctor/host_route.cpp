#include "doctor/host_route.hpp"

#include "base/host.hpp"
#include "base/start_program.hpp"
#include "base/text.hpp"
#include "codec/kubectl.hpp"
#include "codec/pod_text.hpp"
#include "doctor/log_errors.hpp"
#include "observe/published_addresses.hpp"

#include <set>
#include <utility>

namespace patroni::doctor {
namespace {

Words variables_of(const client_config::Environment& environment) {
    const auto listed = environment.names();
    std::set<std::string> names(listed.begin(), listed.end());
    names.insert({"PATH", "KUBECONFIG"});  // An option can set the second one.
    Words variables;
    for (const std::string& name : names) {
        if (const auto value = environment.variable(name)) {
            variables.push_back(name + "=" + *value);
        }
    }
    return variables;
}

/// The name of a member without a key is often that of its host.
std::string host_of(const MemberHealth& member) {
    const auto api = observe::published_api(member);
    const auto postgres = observe::published_postgres(member);
    if (api && postgres && is_local_host(api->address.host)) {
        return postgres->host;
    }
    return api ? api->address.host : postgres ? postgres->host : member.name;
}

/// Nothing else ends a script that hangs on the other host, for example on a broken disk.
std::string limited_shell(const Request& request) {
    const auto limit = std::chrono::ceil<std::chrono::seconds>(request.options.timeout * 3) +
                       request.extra_host_time;
    return "command -v timeout >/dev/null && exec timeout -s KILL " +
           std::to_string(limit.count()) + " sh; exec sh";
}

/// The host gets neither the agent nor forwarded ports, and ssh asks no question.
Words ssh_shell(const std::string& host, const Request& request) {
    Words command{"ssh",
                  "-T",
                  "-a",
                  "-x",
                  "-oBatchMode=yes",
                  "-oClearAllForwardings=yes",
                  "-oRemoteCommand=none"};
    if (request.extra_host_time > std::chrono::seconds(0)) {
        command.emplace_back("-oConnectTimeout=3");
    }
    command.insert(command.end(), {"--", host, "sh -c '" + limited_shell(request) + "'"});
    return command;
}

std::string remedy_if_denied(const HostRoute& route) {
    if (!route.logs.empty()) {
        return {};
    }
    if (!route.sudo) {
        return "Add --sudo";
    }
    if (route.sudo->user == "root") {
        return {};
    }
    return "Use --sudo without --sudo-user. For the journal it is enough to add " +
           shown_word(route.sudo->user) + " to the group systemd-journal";
}

}  // namespace

HostRoute local_route(const Request& request) {
    return {.shell = {"/bin/sh"},
            .environment = own_environment(),
            .is_local = true,
            .sudo = request.sudo,
            .sudo_shell = limited_shell(request)};
}

std::optional<Result<HostRoute>> remote_route(const Request& request, const MemberHealth& member,
                                              const std::string& scope) {
    const Seeds& seeds = request.seeds;
    const bool uses_ssh = request.options.uses_ssh;
    // Without a context, this program runs in a pod, and kubectl could choose another cluster.
    const bool uses_kubectl = member.pod && !seeds.kubernetes.context.empty();
    if ((!uses_ssh && !uses_kubectl) || !request.environment.set("PATH")) {
        return std::nullopt;
    }
    const std::string name = uses_ssh ? host_of(member) : member.name;
    if (!is_host(name) || name.starts_with('-')) {
        return Error{.kind = ErrorKind::config, .message = in_quotes(name) + " is no host name"};
    }
    Words environment = variables_of(request.environment);
    if (uses_ssh) {
        return HostRoute{.shell = ssh_shell(name, request),
                         .environment = std::move(environment),
                         .sudo = request.sudo,
                         .sudo_shell = limited_shell(request)};
    }
    const codec::PodAccess pod(seeds, scope, name, *member.pod);
    std::erase_if(environment, [&](const std::string& one) {
        return one.starts_with("KUBECONFIG=") && !pod.variables().empty();
    });
    environment.insert(environment.end(), pod.variables().begin(), pod.variables().end());
    return HostRoute{pod.exec({"sh", "-c", limited_shell(request)}, {"--stdin"}),
                     std::move(environment), pod.logs({"--tail=1000"})};
}

Result<HostShell> open_shell(const HostRoute& route, const MemberHealth& member, Deadline end) {
    const bool is_pod = !route.logs.empty();
    if (is_pod && codec::is_down(member.pod)) {
        return Error{.kind = ErrorKind::not_found,
                     .message = member.pod->is_running.has_value() ? "its container is not running"
                                                                   : "its node is not ready"};
    }
    auto channel = open_channel(route.shell, route.environment, end);
    if (channel && route.sudo) {
        if (auto changed = change_user(**channel, *route.sudo, route.sudo_shell); !changed) {
            return std::move(changed).error();
        }
    }
    if (channel) {
        return HostShell(*std::move(channel), remedy_if_denied(route));
    }
    auto refusal = is_pod ? codec::kubectl_error(channel.error().message) : std::nullopt;
    if (refusal && refusal->kind == ErrorKind::unauthorized) {
        return Error{.kind = refusal->kind, .message = std::move(refusal->message)};
    }
    return channel.error();
}

Result<HostShell> open_own_shell(const HostRoute& route, Deadline end) {
    auto channel = open_channel({"/bin/sh"}, route.environment, end);
    if (!channel) {
        return channel.error();
    }
    return HostShell(*std::move(channel));
}

Read<std::string> read_pod_log(const HostRoute& route, bool is_previous, Deadline end) {
    constexpr Script k_read{"pod_log", R"sh(
size=$1; shift
text=$("$@") || exit
printf '%s\n' "$text" | tail -c "$size")sh"};
    Words arguments = route.logs;
    if (is_previous) {
        arguments.emplace_back("--previous");
    }
    arguments.insert(arguments.begin(), std::to_string(k_log_bytes));
    auto shell = open_own_shell(route, end);
    Read<std::string> log = shell ? shell->read(k_read, arguments) : Gap{shell.error().message};
    if (log.whole() == nullptr) {
        return Gap{log.failure().reason, "Check that kubectl logs works"};
    }
    return log;
}

}  // namespace patroni::doctor
