#pragma once

#include "simulation/application.hpp"
#include "simulation/servers.hpp"

#include <patroni/pool_guard.hpp>

#include <array>
#include <functional>
#include <map>
#include <optional>
#include <string>

namespace patroni::many_clients {

constexpr int k_pool_size = 8;

/// A busy pool for replicas. It uses only `start_select` and a PoolGuard. Every second, it reads on
/// each of its connections, and replaces those that are stale.
class Reader {
public:
    struct Round {
        std::map<std::string, int> reads;  ///< By member.
        /// The connections that were stale although their session was open, by member.
        std::map<std::string, int> closed;
        /// A selection of an earlier round has not returned a usable member yet.
        bool is_waiting = false;
    };

    Reader(Application& application, const Servers& servers, const Scenario& scenario);

    std::function<void(const Round&)> on_round;
    std::function<void(const MemberState&)> on_login;

    void start();

    int number() const { return application_.number(); }
    const ReadLimit& limit() const { return limit_; }
    /// The Monitor's view of the members.
    std::string view_text() const;

private:
    struct Connection {
        enum class State { selecting, connecting, open, stalled };
        State state = State::selecting;
        HostPort server;
        std::uint64_t generation = 0;
        WallTime server_started_at;
        Duration stalled_until{0};
        Duration retry_delay{0};
    };

    void select(Connection& connection);
    void select_again(Connection& connection);
    void connect(Connection& connection);
    void play_round();
    void read(Connection& connection, Round& round);
    void on_clear(const PoolClear& clear);

    Application& application_;
    const Servers& servers_;
    const Scenario& scenario_;
    ReadLimit limit_;
    Selector selector_{.target = Selector::Target::replica};
    std::optional<PoolGuard> guard_;
    std::array<Connection, k_pool_size> connections_;
};

}  // namespace patroni::many_clients
