// What a member needs when it becomes the leader, as seen from its host.
#pragma once

#include "doctor/host_facts.hpp"

#include <patroni/status.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

/// Returns the programs of a shell command, their scripts, and the directory to which it copies.
/// What depends on a variable or on quotes is left out.
std::vector<NeededFile> files_in_command(const std::string& setting, std::string_view command);

/// Checks those of the callbacks, and of the commands for the archive and for a new replica.
Read<std::vector<NeededFile>> read_needed_files(HostShell& shell, const HostFacts& host,
                                                const Value& dynamic);

/// Sends one `GET /liveness` to each other member that responds. Returns the connection errors.
Read<HostShell::Facts> test_other_apis(HostShell& shell, const HostFacts& host,
                                       const ClusterStatus& status);

}  // namespace patroni::doctor
