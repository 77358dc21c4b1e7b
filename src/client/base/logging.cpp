#include "base/logging.hpp"

#include <array>
#include <utility>

namespace patroni {

std::string_view to_string(LogLevel level) noexcept {
    constexpr std::array<std::string_view, 4> k_names{"trace", "debug", "info", "warning"};
    return k_names[static_cast<std::size_t>(level)];
}

void write_log(const Log& log, LogLevel level, std::string message) {
    if (log.is_enabled(level)) {
        log.write({level, std::move(message)});
    }
}

void write_log(const Log& log, RequestEvent request) {
    const bool has_failed = request.error && request.error->kind != ErrorKind::cancelled;
    const LogLevel level = has_failed ? LogLevel::warning : LogLevel::debug;
    if (!log.is_enabled(level)) {
        return;
    }
    const auto time = std::chrono::duration_cast<std::chrono::milliseconds>(request.duration);
    std::string message = request.method + " " + request.endpoint + request.path + " took " +
                          std::to_string(time.count()) + " ms";
    if (request.error) {
        message += ": " + UntrustedText(request.error->message);
    } else if (request.http_status != 0) {
        message += ": HTTP " + std::to_string(request.http_status);
    }
    log.write({level, std::move(message), std::move(request)});
}

Log with_trace(Log log, std::function<void(std::string_view)> trace) {
    if (!trace) {
        return log;
    }
    return {LogLevel::trace,
            [log = std::move(log), trace = std::move(trace)](const LogEvent& event) {
                if (log.is_enabled(event.level)) {
                    log.write(event);
                }
                if (!event.request) {
                    trace(event.message);
                }
            }};
}

}  // namespace patroni
