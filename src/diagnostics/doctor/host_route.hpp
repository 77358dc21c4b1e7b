#pragma once

#include "doctor/doctor.hpp"
#include "doctor/host_shell.hpp"

#include <patroni/status.hpp>

#include <optional>
#include <string>

namespace patroni::doctor {

/// Each of them needs a process.
inline constexpr std::size_t k_max_hosts = 32;

/// How the shell on the host of a member is started.
struct HostRoute {
    Words shell;
    Words environment;
    Words logs = {};  ///< A command that prints the output of Patroni; only in Kubernetes.
    bool is_local = false;
    std::shared_ptr<SudoLogin> sudo = {};  ///< nullptr: the user is not changed.
    std::string sudo_shell = {};           ///< See `change_user`.
};

HostRoute local_route(const Request& request = {});

/// Returns the route through `kubectl` or `ssh`; nullopt if the request has none. It is an error if
/// the name of the pod or host could be mistaken for an option.
std::optional<Result<HostRoute>> remote_route(const Request& request, const MemberHealth& member,
                                              const std::string& scope);

/// Starts the shell, unless Kubernetes reports that the member's container is not running.
Result<HostShell> open_shell(const HostRoute& route, const MemberHealth& member, Deadline end);

/// Returns a shell on this host with the environment of the route, for `logs`.
Result<HostShell> open_own_shell(const HostRoute& route, Deadline end);

/// Runs `logs`. With `is_previous`, it returns the output of the container's previous run.
Read<std::string> read_pod_log(const HostRoute& route, bool is_previous, Deadline end);

}  // namespace patroni::doctor
