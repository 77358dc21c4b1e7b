// The deciding lines of a log, for failures without a known error. The results are escaped, and
// have no password. `file` is the name of the log in them.
#pragma once

#include <string>
#include <string_view>

namespace patroni::doctor {

/// Returns the last FATAL or PANIC of the postmaster, the startup process or the WAL receiver.
/// It is empty if the server has recovered since. Lines of client sessions are never returned.
std::string postgres_evidence(std::string_view log, std::string_view file);

/// Returns Patroni's last ERROR or CRITICAL with its exception, if it is near the end of the log.
std::string patroni_evidence(std::string_view log, std::string_view file);

}  // namespace patroni::doctor
