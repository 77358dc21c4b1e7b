#include "sql_check/primary_session.hpp"

#include "base/clock.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "postgres/server_login.hpp"

#include <algorithm>
#include <cstdlib>
#include <functional>

namespace patroni::sql_check {
namespace {

using std::chrono::milliseconds;

/// An object of a user must not replace a function of the server. Only a warning shows that the
/// wait of a commit was cancelled.
///
/// They precede each query. PgBouncer refuses them as options of the login, and would pass the
/// settings of a session to other clients.
constexpr std::string_view k_local_settings =
    "SET LOCAL search_path = pg_catalog; SET LOCAL client_min_messages = warning; "
    "SET LOCAL statement_timeout = 3000; SET LOCAL lock_timeout = 3000; ";

/// The session of a killed client keeps waiting for its standby, and keeps the lock. Later tests
/// wait for that lock instead, which lock_timeout ends. So tests cannot use up the
/// connections. The number is "patctl" in ASCII.
///
/// The message is rolled back, so that no logical consumer receives it. The transaction has still
/// written WAL, so its commit waits for a synchronous standby.
constexpr const char* k_test_write =
    "SELECT pg_advisory_xact_lock(123563866813548); SAVEPOINT test; "
    "SELECT pg_logical_emit_message(true, 'patctl', ''); ROLLBACK TO test; COMMIT";

milliseconds time_until(PrimarySession::Time deadline) {
    return std::chrono::floor<milliseconds>(deadline - steady_now());
}

std::string first_line(std::string_view text) {
    constexpr std::size_t k_max_length = 400;
    return std::string(text.substr(0, std::min(text.find('\n'), k_max_length)));
}

/// libpq gets the addresses, because its own name lookup has no time limit.
postgres::Parameters login_to(const Target& target, const SqlOptions& options) {
    const bool has_database = !options.database.empty() || std::getenv("PGDATABASE") != nullptr ||
                              std::getenv("PGSERVICE") != nullptr;
    postgres::Parameters login = postgres::choose_login(options, {}).parameters;
    // libpq ignores empty values.
    login.insert(login.end(),
                 {{"host", joined(std::vector(target.ips.size(), target.address->host), ",")},
                  {"hostaddr", joined(target.ips, ",")},
                  {"port", std::to_string(target.address->port)},
                  {"dbname", has_database ? options.database : "postgres"},
                  {"target_session_attrs", "any"},
                  {"application_name", "patctl status"}});
    return login;
}

/// Too few resources, a limit such as wraparound, or an I/O error.
bool fails_every_write(std::string_view sqlstate) {
    return sqlstate.starts_with("53") || sqlstate.starts_with("54") || sqlstate.starts_with("58");
}

}  // namespace

struct PrimarySession::Identity {
    std::string system_identifier;
    bool is_standby = false;
    bool can_monitor = false;
    std::optional<bool> is_read_only = {};
    // Unlike other commits, its own do not wait for a standby.
    bool role_skips_standbys = false;
    bool database_skips_standbys = false;
    bool is_new_login = false;
};

Evidence PrimarySession::examine(const Target& target, Time deadline) {
    Evidence evidence{.member = target.member, .began = wall_now()};
    const auto identity = log_in(target, deadline, evidence);
    // The test would succeed on a read-only primary.
    if (identity && options_.tests_writes && identity->is_read_only != true && !*is_stopped_) {
        test_write(*identity, deadline, evidence);
    }
    evidence.ended = wall_now();
    if (!identity || !connection_->is_open() || *is_stopped_) {
        connection_.reset();
        return evidence;
    }
    if (identity->is_new_login) {
        statistics_ = read_statistics(*identity, target, deadline);
    }
    evidence.statistics = statistics_;
    // The end of blocked commits or of a read-only database must be seen immediately.
    if (steady_now() - logged_in_at_ >= lifetime_ || statistics_.commit_wait.is_blocked() ||
        identity->is_read_only == true) {
        connection_.reset();
    }
    return evidence;
}

std::optional<PrimarySession::Identity> PrimarySession::log_in(const Target& target, Time deadline,
                                                               Evidence& evidence) {
    Result<Identity> identity = Error{};
    if (connection_ && address_ == target.address) {
        // A firewall may have dropped the idle connection. A new one gets the rest of the time.
        connection_->set_limit(time_until(deadline) / 3);
        identity = read_identity();
    }
    const bool is_new_login = !identity;
    if (is_new_login) {
        if (!connect(target, deadline, evidence)) {
            return std::nullopt;
        }
        identity = read_identity();
    }
    if (!identity) {
        evidence.error = identity.error().message;
        return std::nullopt;
    }
    if (!target.system_identifier.empty() &&
        identity->system_identifier != target.system_identifier) {
        evidence.error = "the server at " + target.address->text() +
                         " belongs to another cluster. Correct postgresql.connect_address";
        return std::nullopt;
    }
    if (identity->is_standby) {
        evidence.login =
            address_ == target.address ? LoginResult::server_down : LoginResult::unknown;
        evidence.error =
            "the server at " + target.address->text() + " is a standby. Repeat the command";
        return std::nullopt;
    }
    if (std::exchange(address_, target.address) != target.address) {
        standby_samples_ = {};
    }
    connection_->set_limit(time_until(deadline));
    evidence.login = LoginResult::accepted;
    evidence.is_read_only = identity->is_read_only;
    evidence.skips_standbys = identity->database_skips_standbys;
    identity->is_new_login = is_new_login;
    return *std::move(identity);
}

bool PrimarySession::connect(const Target& target, Time deadline, Evidence& evidence) {
    constexpr std::chrono::seconds k_password_pause{60};  // Many failures can lock an account.
    connection_.reset();
    if (steady_now() < next_login_at_) {
        evidence.error = password_error_;
        evidence.is_role_unusable = true;
        return false;
    }
    auto opened =
        postgres::Connection::open_warily(login_to(target, options_), time_until(deadline));
    if (!opened) {
        evidence.error = opened.error().message;
        return false;
    }
    if (opened->is_open()) {
        connection_ = *std::move(opened);
        logged_in_at_ = steady_now();
        return true;
    }
    evidence.error = first_line(opened->failure().text) + ". Check that psql can log in to " +
                     target.address->text() + " from this host, with PGUSER and ~/.pgpass";
    switch (opened->login_error()) {
        case postgres::LoginError::port_closed:
            if (address_ == target.address) {  // Otherwise it may be a firewall.
                evidence.login = LoginResult::server_down;
            }
            break;
        case postgres::LoginError::not_ready:
            evidence.login = LoginResult::not_ready;
            break;
        case postgres::LoginError::no_free_connection:
            evidence.login = LoginResult::no_free_connection;
            break;
        case postgres::LoginError::wrong_password:
            next_login_at_ = steady_now() + k_password_pause;
            password_error_ = evidence.error;
            [[fallthrough]];
        case postgres::LoginError::denied:
            evidence.is_role_unusable = true;
            break;
        case postgres::LoginError::other:
            break;
    }
    return false;
}

postgres::QueryAnswer PrimarySession::query(const std::string& statement) {
    return connection_->query(std::string(k_local_settings) + statement);
}

/// A setting of this role or of PGOPTIONS hides the one that applications get.
Result<PrimarySession::Identity> PrimarySession::read_identity() {
    const postgres::QueryAnswer answer = query(
        "WITH s AS (SELECT name, setting IN ('off', 'local') AS is_off, source, "
        "source IN ('user', 'database user', 'client', 'session') AS is_own FROM pg_settings) "
        "SELECT system_identifier, pg_is_in_recovery(), pg_has_role('pg_read_all_stats', 'USAGE'), "
        "CASE WHEN NOT read_only.is_own THEN NOT read_only.is_off END, "
        "sync.is_off AND sync.is_own, sync.is_off AND sync.source = 'database' "
        "FROM pg_control_system(), s read_only, s sync "
        "WHERE read_only.name = 'default_transaction_read_only' "
        "AND sync.name = 'synchronous_commit'");
    if (answer.failure && answer.failure->sqlstate == "42704") {  // The role does not exist.
        return Error{.kind = ErrorKind::unsupported,
                     .message = "that needs PostgreSQL 10 or later"};
    }
    if (answer.failure) {
        return Error{.kind = ErrorKind::reset, .message = first_line(answer.failure->text)};
    }
    if (answer.result.rows.size() != 1 || answer.result.columns.size() != 6) {
        return Error{.kind = ErrorKind::protocol, .message = "a query has returned other columns"};
    }
    const auto& row = answer.result.rows.front();
    Identity identity{.system_identifier =
                          std::to_string(static_cast<std::uint64_t>(postgres::integer_of(row[0]))),
                      .is_standby = postgres::is_true(row[1]),
                      .can_monitor = postgres::is_true(row[2]),
                      .role_skips_standbys = postgres::is_true(row[4]),
                      .database_skips_standbys = postgres::is_true(row[5])};
    if (row[3]) {
        identity.is_read_only = postgres::is_true(row[3]);
    }
    return identity;
}

void PrimarySession::test_write(const Identity& identity, Time deadline, Evidence& evidence) {
    constexpr milliseconds k_cancel_time{500};
    if (identity.role_skips_standbys) {
        evidence.error =
            "this role turns synchronous_commit off, so it would prove nothing. Use another role";
        evidence.is_role_unusable = true;
        return;
    }
    const Time began = steady_now();
    const Time cancel_at = std::min<Time>(began + k_max_commit_time, deadline - k_cancel_time);
    if (cancel_at <= began) {
        evidence.error = "no time was left. Allow at least 8 s";
        return;
    }
    const postgres::QueryAnswer answer = connection_->query_or_cancel(
        "BEGIN; " + std::string(k_local_settings) + k_test_write,
        [cancel_at, is_stopped = is_stopped_] { return *is_stopped || steady_now() >= cancel_at; });
    const bool is_cancelled =
        answer.failure ? answer.failure->sqlstate == "57014" : answer.has_notice;
    if (is_cancelled && steady_now() - began >= k_max_commit_time) {
        evidence.test = TestResult::waited;
    } else if (is_cancelled && steady_now() >= cancel_at) {
        evidence.error = "it was not confirmed in the time that was left. Allow at least 8 s";
    } else if (is_cancelled) {
        evidence.error =
            "it was cancelled, or has ended with a warning. Read the log of PostgreSQL";
    } else if (answer.failure) {
        evidence.error = first_line(answer.failure->text);
        evidence.test =
            fails_every_write(answer.failure->sqlstate) ? TestResult::failed : TestResult::unknown;
        evidence.is_role_unusable = answer.failure->sqlstate == "42501";  // A missing privilege.
    } else {
        evidence.test = TestResult::committed;
    }
    // A failed transaction would keep the lock, and refuse the queries for the statistics.
    if (answer.failure && connection_->is_open()) {
        connection_->query("ROLLBACK");
    }
}

Statistics PrimarySession::read_statistics(const Identity& identity, const Target& target,
                                           Time deadline) {
    Statistics found;
    postgres::RowReader reader(std::bind_front(&PrimarySession::query, this), found.gaps);
    found.archiver = postgres::read_archiver(reader);
    if (const auto slots = postgres::read_slots(reader); slots.seen() != nullptr) {
        found.slots = *slots.seen();
    }
    if (identity.can_monitor) {
        found.commit_wait = postgres::read_commit_wait(reader);
        found.connections = postgres::read_connections(reader);
        if (auto stalls = find_stalls(reader, target.standbys, standby_samples_, deadline)) {
            found.stalls = *std::move(stalls);
        } else {
            found.gaps.push_back({"no time was left to watch the standbys. Allow at least 8 s"});
        }
    } else {
        found.unchecked = {problem_kind::writes_wait, problem_kind::not_streaming,
                           problem_kind::replay_lag};
        if (found.archiver && !found.archiver->is_failing) {
            found.unchecked.emplace_back(problem_kind::archiving_fails);  // It may be hung.
        }
    }
    if (reader.refusals() > 0) {
        found.gaps.push_back(
            {"this role may not read a system view. The log of PostgreSQL names it"});
    }
    return found;
}

}  // namespace patroni::sql_check
