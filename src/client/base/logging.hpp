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

/// Returns a log that also passes its lines to the trace, except those about whole requests.
Log with_trace(Log log, std::function<void(std::string_view)> trace);

/// Combines the fields `log` and `trace` of public options.
template <class Options>
Log log_of(const Options& options) {
    return with_trace(options.log, options.trace);
}

}  // namespace patroni
