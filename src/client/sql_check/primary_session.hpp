#pragma once

#include "postgres/connection.hpp"
#include "sql_check/evidence.hpp"
#include "sql_check/stalls.hpp"

#include <patroni/types/sql_options.hpp>

#include <atomic>
#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace patroni::sql_check {

/// Examines the primary of a cluster as a new client. Its calls block, and need one thread at a
/// time.
class PrimarySession {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// For frequent calls: the first one after `lifetime` closes the session. The statistics of the
    /// server are read once for each login.
    PrimarySession(SqlOptions options, std::chrono::seconds lifetime)
        : options_(std::move(options)), lifetime_(lifetime) {}

    /// `target` has an address and its `ips`. A test write has ended or is cancelled on return.
    Evidence examine(const Target& target, Time deadline);
    /// Cancels a waiting test write immediately. Thread-safe.
    void stop() noexcept { *is_stopped_ = true; }

private:
    struct Identity;

    std::optional<Identity> log_in(const Target& target, Time deadline, Evidence& evidence);
    bool connect(const Target& target, Time deadline, Evidence& evidence);
    postgres::QueryAnswer query(const std::string& statement);
    Result<Identity> read_identity();
    void test_write(const Identity& identity, Time deadline, Evidence& evidence);
    Statistics read_statistics(const Identity& identity, const Target& target, Time deadline);

    SqlOptions options_;
    std::chrono::seconds lifetime_;
    std::shared_ptr<std::atomic<bool>> is_stopped_ = std::make_shared<std::atomic<bool>>();

    std::optional<postgres::Connection> connection_;
    std::optional<HostPort> address_;  ///< Of the last accepted login.
    Time logged_in_at_{};
    Time next_login_at_{};
    std::string password_error_;  ///< Why there is no login until then.
    StandbySamples standby_samples_;
    Statistics statistics_;
};

}  // namespace patroni::sql_check
