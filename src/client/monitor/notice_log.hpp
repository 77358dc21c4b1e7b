#pragma once

#include "base/warning_causes.hpp"

#include <patroni/log.hpp>
#include <patroni/untrusted_text.hpp>

#include <functional>
#include <string>
#include <utility>

namespace patroni::monitoring {

/// A message of PostgreSQL that is not the result of a statement.
struct Notice {
    UntrustedText severity;  ///< In English.
    UntrustedText sqlstate;
    UntrustedText message;
};

LogLevel level_of(const Notice& notice);

/// Logs the notices of all pools of a Monitor. Only `is_enabled` is thread-safe.
class NoticeLog {
public:
    explicit NoticeLog(Log log) : log_(std::move(log)) {}

    bool is_enabled(LogLevel level) const noexcept { return log_.is_enabled(level); }
    void write(const std::string& server, const Notice& notice);
    /// The server accepts sessions, so its next shutdown or crash is a new one.
    void on_session_opened(const std::string& server) { causes_.end(server); }

private:
    const Log log_;
    WarningCauses causes_;
};

/// Receives the notices of one connection while it exists. Its address is only a key, because each
/// result of libpq keeps that address, and can outlive the connection and its pool.
class NoticeRoute {
public:
    explicit NoticeRoute(std::function<void(Notice)> receive);
    ~NoticeRoute();
    NoticeRoute(const NoticeRoute&) = delete;
    NoticeRoute& operator=(const NoticeRoute&) = delete;

    /// Does nothing unless `key` is the address of a route. Thread-safe.
    static void deliver(const void* key, Notice notice);

private:
    const std::function<void(Notice)> receive_;
};

}  // namespace patroni::monitoring
