#pragma once

#include "server_files/server_settings.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace patroni::server_files {

/// Returns `server_version_num`; 0 if it is unknown.
std::int64_t running_version(const ServerFiles& files);

/// Returns the reasons why this server would not start again, escaped.
std::vector<std::string> start_faults(const ServerFiles& files);

}  // namespace patroni::server_files
