#include "simulation/writer.hpp"

#include <algorithm>
#include <utility>

namespace patroni::many_clients {

void Writer::start() {
    started_at_ = application_.now();
    guard_.emplace(application_.monitor(), Selector());
    guard_->on_clear([this](const PoolClear& clear) { on_clear(clear); });
    if (is_observer()) {
        application_.monitor().start_events([this](const TopologyEvent& event) {
            application_.note("EVENT " + std::string(to_string(event.kind)) + " " + event.member);
        });
    }
    select();
    application_.after(application_.phase(), [this] { begin_transaction(); });
}

void Writer::select() {
    Selector selector;
    if (scenario_.is_choosy) {
        selector.names = {scenario_.cluster.members.front().name};
    }
    application_.monitor().start_select(selector, 30s, [this](const Result<Selection>& selection) {
        if (!selection) {
            last_error_ = selection.error().message;
            application_.note("SELECT FAILS: " + last_error_);
            return select_again();
        }
        first_select_ = first_select_.value_or(application_.now() - started_at_);
        application_.after(0s, [this, server = selection->postgres] { connect(server); });
    });
}

/// With the delays of the pool.
void Writer::select_again() {
    retry_delay_ = std::clamp<Duration>(2 * retry_delay_, 50ms, 1s);
    application_.after(retry_delay_, [this] { select(); });
}

void Writer::connect(const HostPort& server) {
    const MemberState& member = *servers_.cluster().find(server.host);
    const std::uint64_t generation = guard_->generation(server);
    if (generation == 0) {
        return select_again();
    }
    if (!member.alive) {
        return application_.after(k_connect_timeout, [this, server] {
            guard_->report_error(server, 0, "08001");
            select_again();
        });
    }
    if (!member.running()) {
        guard_->report_error(server, 0, "");
        return select_again();
    }
    if (!member.primary) {
        guard_->report_error(server, generation, "25006");
        return select_again();
    }
    application_.note("WRITES to " + member.name);
    sessions_[member.name] = generation;
    current_ = server;
    retry_delay_ = 0s;
    past_interruptions_ = interruption();
    stopped_at_.reset();
    on_started_writing();
}

void Writer::begin_transaction() {
    application_.after(1s, [this] { begin_transaction(); });
    if (current_ && (guard_->generation(*current_) == 0 ||
                     !guard_->is_current(*current_, sessions_.at(current_->host)))) {
        stop_writing("new writes wait");
        select();
    }
    on_round();
}

void Writer::on_clear(const PoolClear& clear) {
    if (clear.cut_in_use && stalled_ && *stalled_ <= clear.generation) {
        stalled_.reset();
        select();
    }
    const auto session = sessions_.find(clear.endpoint.host);
    if (session == sessions_.end() || session->second > clear.generation) {
        return;
    }
    if (clear.cut_in_use && !scenario_.is_careless) {
        application_.note("CUT on " + session->first);
        sessions_.erase(session);
    }
    if (current_ == clear.endpoint) {
        stop_writing(clear.reason);
        select();
    }
}

void Writer::on_server_stopped(const MemberState& member) {
    const auto session = sessions_.extract(member.name);
    if (!session || current_ != member.postgres) {
        return;
    }
    stop_writing("PostgreSQL has stopped");
    const bool is_shutdown = member.alive && member.state != simulation::Postgres::crashed;
    const auto fail = [this, server = member.postgres, generation = session.mapped(), is_shutdown] {
        guard_->report_error(server, generation, is_shutdown ? "57P01" : "");
        select();
    };
    if (member.alive) {
        return application_.after(scenario_.latency, fail);
    }
    stalled_ = session.mapped();
    application_.after(k_stall_timeout, [this, fail] {
        if (std::exchange(stalled_, std::nullopt)) {
            fail();
        }
    });
}

void Writer::stop_writing(const std::string& reason) {
    application_.note("STOPS WRITING: " + reason);
    current_.reset();
    stopped_at_ = application_.now();
    on_stopped_writing(reason);
}

Duration Writer::interruption() const {
    return past_interruptions_ + application_.now() - stopped_at_.value_or(application_.now());
}

}  // namespace patroni::many_clients
