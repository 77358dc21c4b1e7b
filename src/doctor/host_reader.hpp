#pragma once

#include "doctor/host_facts.hpp"
#include "doctor/host_shell.hpp"

#include <patroni/value.hpp>

#include <string>

namespace patroni::doctor {

/// Reads the files and processes of the member with `host.config`.
void read_host(HostShell& shell, HostFacts& host);

/// Reads the logs after `read_host`. `output` is that of Patroni, if the caller has it.
void read_logs(HostShell& shell, const Value& dynamic, std::string output, HostFacts& host);
/// Returns how the paths of the log files of PostgreSQL begin.
std::string postgres_log_prefix(HostShell& shell, const Value& dynamic, const HostFacts& host);
/// For a host without a shell.
HostLogs logs_in_output(const std::string& output);

// These two use `postgres -C`, which starts no server and changes nothing.

/// Returns the value that a parameter would have at the next start; empty if that is unknown.
std::string read_parameter(HostShell& shell, const HostFacts& host, const char* name);
StartCheck check_start(HostShell& shell, const HostFacts& host);

}  // namespace patroni::doctor
