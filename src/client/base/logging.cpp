#include "base/logging.hpp"

#include <array>
#include <utility>

namespace patroni {
namespace {

/// A server that cannot be reached fails in the same way for each path. But a server can also hang
/// for one path, and respond for another.
bool begins_failure(const RequestEvent& request, WarningCauses& causes) {
    const std::string& server = request.endpoint.raw();
    const std::string any_request = "* ";
    const std::string this_request = request.method + " " + request.path.raw() + " ";
    if (!request.error) {
        causes.end(server, any_request);
        causes.end(server, this_request);
        return false;
    }
    const Error& error = *request.error;
    const std::string& affected = error.delivery == Delivery::not_sent ? any_request : this_request;
    return error.kind != ErrorKind::cancelled &&
           causes.begins(server, affected + std::string(to_string(error.kind)));
}

}  // namespace

std::string_view to_string(LogLevel level) noexcept {
    constexpr std::array<std::string_view, 4> k_names{"trace", "debug", "info", "warning"};
    return k_names[static_cast<std::size_t>(level)];
}

void write_log(const Log& log, LogLevel level, std::string message) {
    if (log.is_enabled(level)) {
        log.write({level, std::move(message)});
    }
}

void write_log(const Log& log, RequestEvent request, WarningCauses& causes) {
    const LogLevel level = begins_failure(request, causes) ? LogLevel::warning : LogLevel::debug;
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

Log trace_log(std::function<void(std::string_view)> write_line) {
    if (!write_line) {
        return {};
    }
    return {LogLevel::trace, [write_line = std::move(write_line)](const LogEvent& event) {
                if (!event.request) {
                    write_line(event.message);
                }
            }};
}

}  // namespace patroni
