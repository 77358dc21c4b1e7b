#pragma once

#include "doctor/doctor.hpp"
#include "postmortem/log.hpp"

#include <patroni/status.hpp>
#include <patroni/types/result.hpp>

#include <string>
#include <vector>

namespace patroni::postmortem {

/// Reads files, directories, and "-" for standard input. A file in a directory need not be a log.
/// Each log of the result has a member.
Result<Logs> read_log_files(const std::vector<std::string>& paths, const Span& period);

/// Reads the logs of this host, and of the others if the request has a route to them. The hosts
/// send only the lines with a known message.
Logs read_host_logs(const ClusterStatus& status, const Cluster& published,
                    const doctor::Request& request, const Span& period);

}  // namespace patroni::postmortem
