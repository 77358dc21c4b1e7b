#include "simulation/sql_driver.hpp"

#include "base/clock.hpp"
#include "pool/pool_position.hpp"
#include "simulation/application.hpp"

#include <array>
#include <cerrno>
#include <iomanip>
#include <poll.h>
#include <sstream>
#include <stdexcept>
#include <sys/socket.h>
#include <system_error>
#include <utility>

namespace patroni::many_clients {
namespace {

constexpr Duration k_sql_poll_interval = 100ms;
constexpr std::uint64_t k_commit_bytes = 100;

struct SqlError : std::runtime_error {
    SqlError(std::string state, const std::string& message)
        : std::runtime_error(message), sqlstate(std::move(state)) {}

    std::string sqlstate;
};

bool is_shut_down(const SqlDriver::Connection& connection) {
    pollfd events{connection.socket.number(), POLLIN, 0};
    return ::poll(&events, 1, 0) > 0;
}

bool has_ended(const SqlDriver::Session& session, const MemberState& member) {
    return !member.running() || member.started_at != session.server_started_at;
}

[[noreturn]] void end_session(SqlDriver::Connection& connection, const char* sqlstate) {
    connection.is_closed = true;
    connection.session->socket.close();
    throw SqlError(sqlstate, "the session on " + connection.session->member + " has ended");
}

/// The pool reads only the timeline in it.
std::string wal_file_of(const MemberState& primary) {
    std::ostringstream name;
    name << std::hex << std::uppercase << std::setfill('0') << std::setw(8) << primary.timeline
         << std::string(16, '0');
    return name.str();
}

}  // namespace

bool has_commit(const ClusterState& cluster, const MemberState& member,
                const CommitRecord& commit) {
    for (const Value& row : *cluster.history.if_array()) {
        const std::int64_t ended_timeline = *(*row.if_array())[0].if_int();
        const std::int64_t end = *(*row.if_array())[1].if_int();
        if (ended_timeline >= commit.timeline && ended_timeline < member.timeline &&
            std::cmp_less(end, commit.end)) {
            return false;
        }
    }
    return member.timeline >= commit.timeline &&
           (member.primary ? member.location : member.replayed) >= commit.end;
}

SqlDriver::Connection SqlDriver::connect(const HostPort& endpoint) const {
    threads_.sleep(servers_.cluster().find(endpoint.host)->alive ? round_trip_ : k_connect_timeout);
    const MemberState& member = *servers_.cluster().find(endpoint.host);
    if (!member.running()) {
        throw SqlError("", member.name + " does not accept connections");
    }
    std::array<int, 2> ends{};
    if (::socketpair(AF_UNIX, SOCK_STREAM, 0, ends.data()) != 0) {
        throw std::system_error(errno, std::system_category(), "cannot create a socket pair");
    }
    auto session =
        std::make_shared<Session>(Session{Descriptor(ends[1]), member.name, member.started_at});
    sessions_->push_back(session);
    return {Descriptor(ends[0]), std::move(session)};
}

void SqlDriver::on_servers_changed() const {
    std::erase_if(*sessions_, [](const auto& session) { return session.expired(); });
    for (const std::weak_ptr<Session>& open : *sessions_) {
        const std::shared_ptr<Session> session = open.lock();
        const MemberState& member = *servers_.cluster().find(session->member);
        if (member.alive && has_ended(*session, member)) {
            session->socket.close();
        }
    }
}

std::optional<std::string> SqlDriver::sqlstate(const std::exception& exception) {
    const auto* error = dynamic_cast<const SqlError*>(&exception);
    return error != nullptr ? std::optional(error->sqlstate) : std::nullopt;
}

const MemberState& SqlDriver::execute(Connection& connection) const {
    const auto server = [&] { return servers_.cluster().find(connection.session->member); };
    const auto stalled_until = steady_now() + k_stall_timeout;
    threads_.sleep(round_trip_);
    while (!server()->alive && !is_shut_down(connection) && steady_now() < stalled_until) {
        threads_.sleep(k_sql_poll_interval);
    }
    const MemberState& member = *server();
    if (has_ended(*connection.session, member)) {
        const bool is_shutdown = member.alive && member.state != simulation::Postgres::crashed;
        end_session(connection, is_shutdown ? "57P01" : "");
    }
    if (is_shut_down(connection)) {
        end_session(connection, "");
    }
    return member;
}

const MemberState& SqlDriver::primary_of(Connection& connection) const {
    const MemberState& member = execute(connection);
    if (!member.primary) {
        throw SqlError("25006", member.name + " is in recovery");
    }
    return member;
}

std::string SqlDriver::query_value(Connection& connection, const char* statement) const {
    const std::string_view text = statement;
    if (text == k_query_before_commit) {
        const MemberState& primary = primary_of(connection);
        return wal_file_of(primary) + " " + Lsn(primary.location).text();
    }
    if (text == k_query_after_commit) {
        return Lsn(primary_of(connection).location).text();
    }
    const MemberState& member = execute(connection);
    if (text == k_query_primary_timeline) {
        return member.primary ? wal_file_of(member) : "";
    }
    if (text == k_query_replayed) {
        return member.primary ? "" : Lsn(member.replayed).text();
    }
    if (text.ends_with("pg_is_in_recovery()")) {
        return member.primary ? "f" : "t";
    }
    if (text.ends_with("pg_control_system()")) {
        return servers_.cluster().system_identifier;
    }
    throw std::logic_error("the simulation does not know the statement " + std::string(text));
}

void SqlDriver::Transaction::write(CommitRecord& record) {
    driver_.primary_of(connection_);
    record_ = &record;
}

/// The commit is the first record in the next WAL of the workload, so it changes no scenario.
void SqlDriver::Transaction::commit() {
    const MemberState& primary = driver_.primary_of(connection_);
    const CommitRecord record{primary.timeline, primary.location + k_commit_bytes};
    while (driver_.primary_of(connection_).location < record.end) {
        driver_.threads_.sleep(k_sql_poll_interval);
    }
    if (record_ != nullptr) {
        *record_ = record;
    }
}

}  // namespace patroni::many_clients
