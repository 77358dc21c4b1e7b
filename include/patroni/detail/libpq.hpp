#pragma once

/// @file
/// What the drivers for libpq and libpqxx share. It is not for users, and can change in any
/// release.

#include <patroni/error.hpp>
#include <patroni/types/pool_driver.hpp>
#include <patroni/types/url.hpp>

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <memory>
#include <new>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

#if __has_include(<libpq-fe.h>) || !__has_include(<postgresql/libpq-fe.h>)
#include <libpq-events.h>
#include <libpq-fe.h>
#else  // Debian, without the flags of pkg-config
#include <postgresql/libpq-events.h>
#include <postgresql/libpq-fe.h>
#endif

namespace [[gnu::visibility("default")]] patroni {

/// An error of the driver Libpq.
struct LibpqError : std::runtime_error {
    LibpqError(const std::string& message, std::string state)
        : std::runtime_error(message), sqlstate(std::move(state)) {}

    std::string sqlstate;  ///< It is empty for an error of libpq itself, such as a lost connection.
};

namespace libpq_detail {

using Connection = std::unique_ptr<PGconn, decltype(&PQfinish)>;
using Rows = std::unique_ptr<PGresult, decltype(&PQclear)>;
using Settings = std::unique_ptr<PQconninfoOption, decltype(&PQconninfoFree)>;

inline Connection owned(PGconn* connection) {
    if (connection == nullptr) {
        throw std::bad_alloc();
    }
    return {connection, &PQfinish};
}

inline std::string setting(std::string_view name, std::string_view value) {
    std::string text = std::string(name) + "='";
    for (const char letter : value) {
        if (letter == '\'' || letter == '\\') {
            text += '\\';
        }
        text += letter;
    }
    return text + "' ";
}

inline bool has_host(const PQconninfoOption* settings) {
    for (const PQconninfoOption* one = settings; one->keyword != nullptr; ++one) {
        const std::string_view name = one->keyword;
        if ((name == "host" || name == "hostaddr") && one->val != nullptr && *one->val != '\0') {
            return true;
        }
    }
    return false;
}

/// Converts keywords or a URI to keywords. Leaves out a port that belongs to a host. A port by
/// itself applies to every member, as that of a PgBouncer does.
inline std::string as_keywords(const std::string& options) {
    // libpq's message can contain the password.
    const Settings parsed(PQconninfoParse(options.c_str(), nullptr), &PQconninfoFree);
    if (!parsed) {
        throw Failure(Error{.kind = ErrorKind::config,
                            .message = "libpq rejects the options of the driver. Use its keywords "
                                       "(dbname=app user=app) or a URI (postgresql://app@/app)"});
    }
    const bool keeps_port = !has_host(parsed.get());
    std::string text;
    for (const PQconninfoOption* one = parsed.get(); one->keyword != nullptr; ++one) {
        if (one->val != nullptr && (keeps_port || std::string_view(one->keyword) != "port")) {
            text += setting(one->keyword, one->val);
        }
    }
    return text;
}

/// Returns the port that applies to every member, or 0. Wrong options are an error of `connect`.
inline std::uint16_t port_of(const std::string& options) {
    const Settings parsed(PQconninfoParse(options.c_str(), nullptr), &PQconninfoFree);
    std::uint16_t port = 0;
    if (!parsed || has_host(parsed.get())) {
        return port;
    }
    for (const PQconninfoOption* one = parsed.get(); one->keyword != nullptr; ++one) {
        if (one->val != nullptr && std::string_view(one->keyword) == "port") {
            const std::string_view text = one->val;
            std::from_chars(text.data(), text.data() + text.size(), port);
        }
    }
    return port;
}

/// Returns the recommended limits that this libpq supports, unless they are set by `keywords`, a
/// service file or the environment. Without them, a statement waits for minutes after a network
/// outage.
inline std::string missing_limits(const std::string& keywords) {
    constexpr std::pair<std::string_view, std::string_view> limits[] = {
        {"connect_timeout", "2"},
        {"keepalives_idle", "5"},
        {"keepalives_interval", "1"},
        {"keepalives_count", "5"}};
    // libpq merges its sources only for a connection. The invalid mode ends it before it connects.
    const Connection unused = owned(PQconnectStart((keywords + "sslmode=invalid").c_str()));
    const Settings merged(PQconninfo(unused.get()), &PQconninfoFree);
    if (!merged) {
        throw std::bad_alloc();
    }
    std::string text;
    for (const PQconninfoOption* one = merged.get(); one->keyword != nullptr; ++one) {
        for (const auto& [name, value] : limits) {
            if (name == one->keyword && one->val == nullptr) {
                text += setting(name, value);
            }
        }
    }
    return text;
}

/// libpq uses the last value of a keyword, so the host of `server` always wins. Even an empty
/// `hostaddr` overrides that of the environment or a service file.
inline std::string connection_text(const HostPort& server, const std::string& options) {
    const std::string keywords = setting("port", std::to_string(server.port)) +
                                 as_keywords(options) + setting("host", server.host) +
                                 setting("hostaddr", server.ip);
    return missing_limits(keywords) + keywords;
}

inline std::string_view field_of(const PGresult* notice, int field) {
    const char* text = PQresultErrorField(notice, field);
    return text != nullptr ? text : "";
}

/// Passes the notices of a pool's connection to its log, and then to the notice processor, as libpq
/// does. The handlers of libpqxx are processors. Returns false if no pool has opened it.
inline bool log_notices(PGconn* connection) {
    void* key = detail::notice_key_of_new_connection();
    if (key == nullptr) {
        return false;
    }
    static const PQnoticeReceiver of_libpq = PQsetNoticeReceiver(connection, nullptr, nullptr);
    const PQnoticeReceiver receive = [](void* argument, const PGresult* notice) {
        // Before PostgreSQL 9.6, there is only the translated severity.
        const std::string_view english = field_of(notice, PG_DIAG_SEVERITY_NONLOCALIZED);
        detail::log_notice(argument, english.empty() ? field_of(notice, PG_DIAG_SEVERITY) : english,
                           field_of(notice, PG_DIAG_SQLSTATE),
                           field_of(notice, PG_DIAG_MESSAGE_PRIMARY),
                           field_of(notice, PG_DIAG_SOURCE_FUNCTION));
        of_libpq(nullptr, notice);
    };
    PQsetNoticeReceiver(connection, receive, key);
    return true;
}

/// Replaces libpq's own notice processor, which prints to standard error.
inline void print_no_notices(PGconn* connection) {
    PQsetNoticeProcessor(connection, [](void*, const char*) {}, nullptr);
}

/// libpq puts this after the severity of a server's message, in every language: "FATAL:  ".
constexpr std::string_view k_after_severity = ":  ";

/// Returns the last SQLSTATE in the verbose message of a failed login, as in "FATAL:  28P01:
/// password ...", or "". The rest of such a line can quote any name.
inline std::string last_login_sqlstate(std::string_view message) {
    const auto is_of_code = [](char c) { return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z'); };
    std::string sqlstate;
    std::string_view text;
    for (auto at = message.find(k_after_severity); at != std::string_view::npos;
         at = message.find(k_after_severity, message.find('\n', at))) {
        const std::string_view rest = message.substr(at + k_after_severity.size());
        const std::string_view code = rest.substr(0, 5);
        if (rest.substr(code.size()).starts_with(": ") && std::ranges::all_of(code, is_of_code)) {
            sqlstate = code;
            text = rest.substr(0, rest.find('\n')).substr(code.size() + 2);
        }
    }
    constexpr std::string_view of_pooler = "08P01";
    return sqlstate == of_pooler ? detail::sqlstate_of_pooler_login(text).value_or(sqlstate)
                                 : sqlstate;
}

/// Returns the SQLSTATE of a failed attempt to connect, or "". libpq shows it only in a verbose
/// message, which cannot be requested for the first attempt. So this makes a second one, if the
/// server has sent an error.
inline std::string login_sqlstate(const std::string& text, std::string_view message) {
    constexpr const char* invalid_password = "28P01";
    if (message.find(k_after_severity) == std::string_view::npos) {
        const bool lacks_password =
            message.find("fe_sendauth: no password supplied\n") != std::string_view::npos;
        return lacks_password ? invalid_password : "";
    }
    const Connection again = owned(PQconnectStart(text.c_str()));
    PQsetErrorVerbosity(again.get(), PQERRORS_VERBOSE);
    print_no_notices(again.get());
    PQreset(again.get());
    if (PQstatus(again.get()) == CONNECTION_OK) {
        return "";
    }
    return PQconnectionNeedsPassword(again.get()) != 0
               ? invalid_password
               : last_login_sqlstate(PQerrorMessage(again.get()));
}

inline std::string server_of(const PGconn* connection) {
    if (connection == nullptr) {
        return "";
    }
    return std::string(PQhost(connection)) + ":" + PQport(connection);
}

inline bool is_in_pipeline_mode([[maybe_unused]] const PGconn* connection) {
#ifdef LIBPQ_HAS_PIPELINING
    return PQpipelineStatus(connection) != PQ_PIPELINE_OFF;
#else
    return false;
#endif
}

inline PoolSessionState state(const PGconn* connection) {
    switch (PQtransactionStatus(connection)) {
        case PQTRANS_IDLE:
            return is_in_pipeline_mode(connection) ? PoolSessionState::busy
                                                   : PoolSessionState::idle;
        case PQTRANS_UNKNOWN:
            return PoolSessionState::closed;
        default:
            return PoolSessionState::busy;
    }
}

/// It is no LibpqError, so that the pool does not repeat what may have been committed.
[[noreturn]] inline void throw_already_ended() {
    throw std::logic_error(
        "the transaction has already ended. Leave COMMIT and ROLLBACK to the pool");
}

inline void check_not_ended(const PGconn* connection) {
    if (PQtransactionStatus(connection) == PQTRANS_IDLE) {
        throw_already_ended();
    }
}

/// Throws unless COMMIT would commit the transaction of the pool. In the other states it would roll
/// back or do nothing, and still report success.
inline void check_before_commit(const PGconn* connection) {
    switch (PQtransactionStatus(connection)) {
        case PQTRANS_INERROR:
            throw LibpqError(
                "the transaction was rolled back, because one of its statements has "
                "failed. Do not ignore that error, or use a savepoint",
                "25P02");
        case PQTRANS_ACTIVE:
            throw LibpqError(
                "the transaction was rolled back, because a statement is unfinished. "
                "End each COPY, and read each result",
                "25000");
        default:
            check_not_ended(connection);
    }
}

/// Takes the result of a statement. Throws LibpqError unless it has succeeded.
inline Rows checked(const PGconn* connection, PGresult* result) {
    Rows rows(result, &PQclear);
    const ExecStatusType status = PQresultStatus(result);
    if (status == PGRES_COMMAND_OK || status == PGRES_TUPLES_OK) {
        return rows;
    }
    std::string message = PQerrorMessage(connection);
    if (message.empty()) {  // An empty statement, or COPY.
        message = std::string("the statement has the unexpected result ") + PQresStatus(status);
    }
    const char* sqlstate = PQresultErrorField(result, PG_DIAG_SQLSTATE);
    throw LibpqError(message, sqlstate != nullptr ? sqlstate : "");
}

inline std::string query_value(PGconn* connection, const char* statement) {
    const Rows rows = checked(connection, PQexec(connection, statement));
    const bool has_value = PQntuples(rows.get()) > 0 && PQnfields(rows.get()) > 0;
    return has_value ? PQgetvalue(rows.get(), 0, 0) : "";
}

}  // namespace libpq_detail
}  // namespace patroni
