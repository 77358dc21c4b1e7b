#pragma once

#include <patroni/error.hpp>
#include <patroni/types/untrusted_text.hpp>

#include <chrono>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// The importance of a LogEvent, the lowest first.
enum class LogLevel {
    trace,    ///< Each step of each request, such as connecting.
    debug,    ///< A request has received its response, was cancelled, or has failed again.
    info,     ///< A Monitor has observed a change of a cluster, or a Pool has received a notice.
    warning,  ///< A new failure, a PostgreSQL warning, stale connections, or a lost DCS.
};

std::string_view to_string(LogLevel level) noexcept;

/// A request to a member or to the DCS that has ended.
struct RequestEvent {
    /// The server, as `scheme://host:port`.
    UntrustedText endpoint = {};
    /// The HTTP method. For ZooKeeper it is "read" or "write".
    std::string method = {};
    /// The path has no query, because that can contain a token. It is empty for ZooKeeper.
    UntrustedText path = {};
    /// The duration includes the wait behind other requests to the same server.
    std::chrono::microseconds duration{0};
    /// The status is 0 without a response, and for ZooKeeper. 503 is a usual response.
    int http_status = 0;
    /// The reason if there was no complete response.
    std::optional<Error> error = std::nullopt;
};

/// One entry of a Log.
struct LogEvent {
    LogLevel level = LogLevel::info;
    /// The message is for people. It is escaped, and never contains a secret.
    std::string message = {};
    /// Each request has one event with this field, at its end.
    std::optional<RequestEvent> request = std::nullopt;
};

/// Receives the events of one object. The library itself never prints.
///
///     patroni::Client client{url, {.log = {patroni::LogLevel::debug, [](const auto& event) {
///         std::clog << event.level << ": " << event.message << '\n';
///     }}}};
///
/// `write` is called on the thread of the object's event loop, and must not use that object.
/// Runtime describes what happens to its exceptions.
struct Log {
    /// Events below this level are not created.
    LogLevel level = LogLevel::info;
    /// Receives the events. Without it, nothing is logged.
    std::function<void(const LogEvent&)> write = {};

    /// True if `write` would receive an event of this level.
    bool is_enabled(LogLevel event_level) const noexcept { return write && event_level >= level; }
};

}  // namespace patroni
