// Reads of the host of a member. All but the first one need `host.config` and `read_host`.
#pragma once

#include "doctor/host_facts.hpp"
#include "doctor/host_shell.hpp"

#include <patroni/types/value.hpp>

#include <optional>
#include <string>

namespace patroni::doctor {

/// Reads the files and processes of the member with `host.config`. Returns false if nothing else
/// may be read.
bool read_host(HostShell& shell, HostFacts& host);

/// Reads both logs. In Kubernetes, the caller has read the output of Patroni.
void read_logs(HostShell& shell, const Value& dynamic,
               const std::optional<Read<LogText>>& pod_output, HostFacts& host);
/// For a host without a shell.
void summarize_output(const Read<LogText>& output, HostFacts& host);
/// Returns how the paths of the log files of PostgreSQL begin.
Read<std::string> postgres_log_prefix(HostShell& shell, const Value& dynamic,
                                      const HostFacts& host);

/// Measures the volumes of the data directory, of pg_wal and of the tablespaces.
Read<std::vector<Volume>> read_volumes(HostShell& shell, const HostFacts& host);

/// Reads the certificates that the configuration names. Of a key, no byte leaves the host.
Read<std::vector<TlsFile>> read_tls_files(HostShell& shell, const HostFacts& host);

// These two use `postgres -C`, which starts no server and changes nothing.

/// Returns the value that a parameter would have at the next start. It is empty if there is no
/// data or no program, or if the configuration has an error.
Read<std::string> read_parameter(HostShell& shell, const HostFacts& host, const char* name);
Read<StartCheck> check_start(HostShell& shell, const HostFacts& host);

}  // namespace patroni::doctor
