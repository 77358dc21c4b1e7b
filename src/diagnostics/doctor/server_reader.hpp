#pragma once

#include "doctor/server_facts.hpp"
#include "postgres/server_login.hpp"

#include <patroni/status.hpp>

#include <chrono>
#include <string>

namespace patroni::doctor {

/// With SET they would stay in a connection of PgBouncer, which other clients then use. An object
/// of a user must not replace a function of the server.
inline constexpr const char* k_session_options =
    "-c search_path=pg_catalog -c default_transaction_read_only=on -c statement_timeout=1500 "
    "-c lock_timeout=500";

enum class Depth {
    risks,  ///< Only what shows whether a restart or a promotion would do harm.
    all,
    with_backups,  ///< Also the progress of base backups, which takes time.
};

/// For comparing repeated errors with the work of the server.
struct Sampling {
    Read<LogSummary> log_on_host = {};
    std::chrono::steady_clock::time_point end = {};  ///< The server is not watched after that.
};

/// Reads what a PostgreSQL reports about itself.
ServerFacts read_server(std::string member, const postgres::Query& query, Depth depth,
                        const Sampling& sampling);

/// The same through one connection of libpq, for `limit` and the time of the sample. The
/// member must have an address.
ServerFacts read_server(const MemberHealth& member, const postgres::ServerLogin& login,
                        std::chrono::milliseconds limit, Depth depth, Sampling sampling = {});

/// Opens the connection that this uses.
Result<postgres::Connection> connect_to(const HostPort& server, const postgres::ServerLogin& login,
                                        std::chrono::milliseconds limit);

}  // namespace patroni::doctor
