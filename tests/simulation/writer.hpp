#pragma once

#include "simulation/application.hpp"
#include "simulation/servers.hpp"

#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace patroni::many_clients {

/// A pool for the primary. It uses only `start_select` and a PoolGuard, unless it is an
/// observer. It begins a transaction every second. Another one never ends, so only a cut or the
/// server closes its session.
class Writer {
public:
    Writer(Application& application, const Servers& servers, const Scenario& scenario)
        : application_(application), servers_(servers), scenario_(scenario) {}

    /// Called every second.
    std::function<void()> on_round;
    std::function<void()> on_started_writing;
    std::function<void(const std::string& reason)> on_stopped_writing;

    void start();
    /// The member's PostgreSQL has stopped accepting writes.
    void on_server_stopped(const MemberState& member);

    int number() const { return application_.number(); }
    bool has_session_on(const std::string& member) const { return sessions_.contains(member); }
    bool is_writing() const { return current_.has_value(); }
    bool is_observer() const { return number() < scenario_.observers; }
    /// Only for observers, because the call makes the Monitor query the replicas too.
    std::shared_ptr<const Topology> topology() const { return application_.monitor().topology(); }
    const std::string& last_error() const { return last_error_; }

    std::optional<Duration> first_select() const { return first_select_; }
    /// The time without writes since the first one.
    Duration interruption() const;

private:
    void select();
    void connect(const HostPort& server);
    void select_again();
    void begin_transaction();
    void on_clear(const PoolClear& clear);
    void stop_writing(const std::string& reason);

    Application& application_;
    const Servers& servers_;
    const Scenario& scenario_;
    std::optional<PoolGuard> guard_;
    std::map<std::string, std::uint64_t> sessions_;  ///< The newest generation, by member.
    std::optional<HostPort> current_;                ///< Where new transactions go.
    std::optional<std::uint64_t>
        stalled_;  ///< The generation of a statement that waits for a dead host.
    Duration retry_delay_{0};
    std::string last_error_;
    Duration started_at_{0};
    std::optional<Duration> first_select_;
    std::optional<Duration> stopped_at_;
    Duration past_interruptions_{0};
};

}  // namespace patroni::many_clients
