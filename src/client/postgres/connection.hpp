#pragma once

#include "postgres/libpq.hpp"
#include "postgres/login_error.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patroni::postgres {

/// Keywords of libpq and their values, such as "host" and "port".
using Parameters = std::vector<std::pair<std::string, std::string>>;

/// The keywords `host`, `port` and, with `HostPort::ip`, `hostaddr`.
Parameters parameters_of(const HostPort& server);

struct QueryFailure {
    std::string sqlstate;  ///< Empty if the connection failed.
    std::string text;      ///< From the server or libpq: escape it before printing.
};

/// The result of the last statement of a query.
struct QueryResult {
    struct Column {
        std::string name;
        std::uint32_t type = 0;  ///< The OID in pg_type.
    };
    /// Values in PostgreSQL's text format; nullopt for NULL.
    using Row = std::vector<std::optional<std::string>>;

    bool has_rows = false;  ///< True for a SELECT, even if it returned no row.
    std::vector<Column> columns;
    std::vector<Row> rows;
};

struct QueryAnswer {
    std::optional<QueryFailure> failure;
    QueryResult result;
    /// Only from `query_or_cancel`. A commit whose wait for a standby was cancelled succeeds with a
    /// warning.
    bool has_notice = false;
};

/// Runs a statement, through any kind of connection.
using Query = std::function<QueryAnswer(const std::string& statement)>;

/// A blocking connection to PostgreSQL or PgBouncer, for one thread. Each query is a transaction.
/// Dates are in ISO format and texts in UTF-8. Notices of the server are dropped.
class Connection {
public:
    /// Connects. If that fails, it still returns an object: `is_open()` is false, and `failure()`
    /// has the reason. With a `limit`, the connection is closed after that time or 16 MB. Error:
    /// unsupported if libpq is not installed.
    static Result<Connection> open(const Parameters& parameters,
                                   std::optional<std::chrono::milliseconds> limit = std::nullopt);

    /// For an address that the user has not named. libpq 16 and later then send no password in
    /// clear text, unless PGREQUIREAUTH allows it.
    static Result<Connection> open_warily(Parameters parameters, std::chrono::milliseconds limit);

    bool is_open() const noexcept { return handle_ != nullptr; }
    const QueryFailure& failure() const noexcept { return failure_; }
    /// The kind of that failure. Only a connection with a limit knows it.
    LoginError login_error() const noexcept { return login_error_; }

    /// Replaces the time limit. Both limits start now.
    void set_limit(std::chrono::milliseconds limit);

    /// Runs one or more statements, separated by semicolons. The connection must be open.
    QueryAnswer query(const std::string& statements);
    /// Also sends a cancel request as soon as `must_cancel` is true, which another thread calls. It
    /// needs a limit. If the request is still on its way then, the connection is closed.
    QueryAnswer query_or_cancel(const std::string& statement, std::function<bool()> must_cancel);

private:
    struct Closer {
        const Libpq* libpq;
        void operator()(Libpq::Handle* handle) const { libpq->finish(handle); }
    };
    struct Clearer {
        const Libpq* libpq;
        void operator()(Libpq::Answer* answer) const { libpq->clear(answer); }
    };
    using Answer = std::unique_ptr<Libpq::Answer, Clearer>;

    explicit Connection(const Libpq* libpq) : libpq_(libpq), handle_(nullptr, {libpq}) {}
    void connect(const Parameters& parameters);
    void wait_for_connection();
    template <class Work>
    auto within_limits(Work work);
    bool prepare();
    Answer execute(const std::string& statements);
    QueryFailure failure_of(const Libpq::Answer* answer) const;
    QueryResult rows_of(const Libpq::Answer* answer) const;

    const Libpq* libpq_;
    std::unique_ptr<bool> has_notice_ = std::make_unique<bool>();  ///< libpq has its address.
    std::unique_ptr<Libpq::Handle, Closer> handle_;
    QueryFailure failure_;
    LoginError login_error_ = LoginError::other;
    std::optional<std::chrono::steady_clock::time_point> deadline_;
    std::uint64_t bytes_before_limit_ = 0;
    std::string abort_reason_;  ///< Set when a limit has closed the connection.
};

}  // namespace patroni::postgres
