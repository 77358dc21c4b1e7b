#pragma once

#include "base/warning_causes.hpp"

#include <patroni/log.hpp>
#include <patroni/types/untrusted_text.hpp>

#include <atomic>
#include <cstddef>
#include <functional>
#include <string>
#include <utility>

namespace patroni::monitor {

/// A message of PostgreSQL that is not the result of a statement.
struct Notice {
    UntrustedText severity;  ///< In English.
    UntrustedText sqlstate;
    UntrustedText message;
    /// A commit has stopped waiting for its synchronous standby. PostgreSQL confirms it anyway.
    bool ends_wait_for_standby = false;
};

/// Logs the notices of all pools of a Monitor. Only `admit` is thread-safe.
class NoticeLog {
public:
    explicit NoticeLog(Log log) : log_(std::move(log)) {}

    /// Returns true if the notice must be passed to `write`. A statement can raise notices faster
    /// than the log takes them, so the number of those in between is limited.
    bool admit(const Notice& notice);
    void write(const std::string& server, const Notice& notice);
    /// The server accepts sessions, so its next shutdown or crash is a new one.
    void on_session_opened(const std::string& server) { causes_.end(server); }

private:
    const Log log_;
    WarningCauses causes_;
    std::atomic<int> pending_ = 0;  ///< They were admitted, but are not written yet.
    std::atomic<std::size_t> dropped_ = 0;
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

}  // namespace patroni::monitor
