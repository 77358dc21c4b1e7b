#include "simulation/reader.hpp"

#include "simulation/timeline.hpp"

#include <algorithm>

namespace patroni::many_clients {

Reader::Reader(Application& application, const Servers& servers, const Scenario& scenario)
    : application_(application), servers_(servers), scenario_(scenario) {
    const auto& limits = scenario.read_limits;
    limit_ = limits[static_cast<std::size_t>(number()) % limits.size()];
    selector_.max_lag_bytes = limit_.bytes;
    if (limit_.age) {
        selector_.max_lag_seconds = static_cast<double>(limit_.age->count());
    }
    selector_.or_primary = !scenario.is_choosy;
}

void Reader::start() {
    guard_.emplace(application_.monitor(), selector_,
                   PoolGuardOptions{.generation_per_connection = true});
    guard_->on_clear([this](const PoolClear& clear) { on_clear(clear); });
    for (Connection& connection : connections_) {
        select(connection);
    }
    application_.after(application_.phase(), [this] { play_round(); });
}

void Reader::select(Connection& connection) {
    connection.state = Connection::State::selecting;
    application_.monitor().start_select(
        selector_, 30s, [this, &connection](const Result<Selection>& selection) {
            if (!selection) {
                application_.note("SELECT FOR READS FAILS: " + selection.error().message);
                return select_again(connection);
            }
            connection.server = selection->postgres;
            connect(connection);
        });
}

/// With the delays of the pool.
void Reader::select_again(Connection& connection) {
    connection.retry_delay = std::clamp<Duration>(2 * connection.retry_delay, 50ms, 1s);
    application_.after(connection.retry_delay, [this, &connection] { select(connection); });
}

void Reader::connect(Connection& connection) {
    const MemberState& member = *servers_.cluster().find(connection.server.host);
    connection.generation = guard_->generation(connection.server);
    if (connection.generation == 0) {
        return select_again(connection);
    }
    if (!member.alive) {
        connection.state = Connection::State::connecting;
        return application_.after(k_connect_timeout, [this, &connection] {
            guard_->report_error(connection.server, 0, "08001");
            select_again(connection);
        });
    }
    if (!member.running()) {
        guard_->report_error(connection.server, 0, "");
        return select_again(connection);
    }
    application_.note("READS from " + member.name);
    connection.state = Connection::State::open;
    connection.server_started_at = member.started_at;
    connection.retry_delay = 0s;
    on_login(member);
}

void Reader::play_round() {
    using enum Connection::State;
    application_.after(1s, [this] { play_round(); });
    Round round;
    for (Connection& connection : connections_) {
        if (connection.state == selecting) {
            round.is_waiting = true;
        } else if (connection.state == open) {
            read(connection, round);
        } else if (connection.state == stalled && application_.now() >= connection.stalled_until) {
            guard_->report_error(connection.server, connection.generation, "");
            select(connection);
        }
    }
    on_round(round);
}

void Reader::read(Connection& connection, Round& round) {
    const MemberState& member = *servers_.cluster().find(connection.server.host);
    const bool has_session = member.running() && member.started_at == connection.server_started_at;
    if (!guard_->is_current(connection.server, connection.generation) && !scenario_.is_careless) {
        if (has_session) {
            ++round.closed[member.name];
        }
        select(connection);
    } else if (has_session) {
        ++round.reads[member.name];
    } else if (member.alive) {
        const bool has_crashed = member.state == simulation::Postgres::crashed;
        guard_->report_error(connection.server, connection.generation, has_crashed ? "" : "57P01");
        select(connection);
    } else {
        connection.state = Connection::State::stalled;
        connection.stalled_until = application_.now() + k_stall_timeout;
    }
}

/// The next round finds the stale connections that are idle.
void Reader::on_clear(const PoolClear& clear) {
    application_.note("CLEAR of reads on " + clear.endpoint.host + ": " + clear.reason);
    for (Connection& connection : connections_) {
        if (clear.cut_in_use && connection.server == clear.endpoint &&
            connection.generation <= clear.generation) {
            connection.stalled_until = application_.now();
        }
    }
}

std::string Reader::view_text() const {
    const auto topology = application_.monitor().topology();
    if (!topology) {
        return " no topology";
    }
    std::ostringstream text;
    for (const TopologyMember& member : topology->members) {
        text << " [" << member.name << ' ' << to_string(member.role) << ' ' << member.state << ' '
             << to_string(member.progress) << " lag "
             << (member.lag ? std::to_string(*member.lag) : "unknown") << " age "
             << member.lag_seconds_at_least << " to "
             << (member.lag_seconds
                     ? seconds_text(std::chrono::duration<double>(*member.lag_seconds))
                     : "unknown")
             << ']';
    }
    return text.str();
}

}  // namespace patroni::many_clients
