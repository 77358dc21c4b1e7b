#pragma once

#include "base/warning_causes.hpp"

#include <patroni/log.hpp>

#include <functional>
#include <string>
#include <string_view>

namespace patroni {

/// Does nothing if the level is not enabled.
void write_log(const Log& log, LogLevel level, std::string message);
/// A failure is a warning only when its cause begins. Call it for successful requests too, even if
/// their level is not enabled, because they end those causes.
void write_log(const Log& log, RequestEvent request, WarningCauses& causes);

/// Returns a log for `patctl -vv`. It passes on every message, except those about whole requests.
Log trace_log(std::function<void(std::string_view)> write_line);

}  // namespace patroni
