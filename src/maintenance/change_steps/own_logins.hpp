// Tries the login of the checks on the members, before and after a change.
#pragma once

#include "change_steps/server_files.hpp"

#include <patroni/status.hpp>

#include <map>
#include <set>
#include <string>

namespace patroni::change_steps {

struct LoginResults {
    std::set<std::string> accepted;
    std::map<std::string, std::string> refused;  ///< The reason of each member, escaped.
    /// When each server last read its configuration files, if that was requested.
    std::map<std::string, std::string> load_times;
    bool has_writable_primary = false;
    std::string read_only_primary;  ///< It has `default_transaction_read_only` on. Or empty.
};

/// Logs in to those of `members` that are running. A member is in neither list if its PostgreSQL is
/// starting, full or unreachable. After the first timeout, no further member is tried.
LoginResults try_logins(const std::set<std::string>& members, const ClusterStatus& now,
                        const ServerLogin& login, bool reads_load_times = false);

}  // namespace patroni::change_steps
