#pragma once

#include "doctor/host_facts.hpp"
#include "doctor/host_shell.hpp"
#include "doctor/server_facts.hpp"
#include "doctor/server_reader.hpp"

#include <patroni/status.hpp>

#include <optional>

namespace patroni::doctor {

/// Reads all that is needed in this state of the cluster from the host with `host.config`.
/// `dynamic` is the configuration in the DCS, or null. See `read_logs` for `pod_output`.
void examine_host(HostShell& shell, const ClusterStatus& status, const MemberHealth& member,
                  const Value& dynamic, const std::optional<Read<LogText>>& pod_output,
                  HostFacts& host);

/// Reads its PostgreSQL as the superuser of Patroni, who may be admitted only on this host. That
/// ends the shell. Returns nullopt if no PostgreSQL is known to run.
std::optional<ServerFacts> read_server_on_host(HostShell& shell, const HostFacts& host,
                                               Depth depth = Depth::all, Deadline end = {});

}  // namespace patroni::doctor
