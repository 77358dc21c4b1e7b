#pragma once

#include "pool/pool_call.hpp"
#include "pool/pool_connections.hpp"
#include "pool/pool_identity.hpp"
#include "pool/pool_queue.hpp"
#include "pool/pool_sessions.hpp"
#include "requests/port_response.hpp"

#include <patroni/detail/pool_core.hpp>
#include <patroni/pool_guard.hpp>

#include <condition_variable>
#include <cstdint>
#include <exception>
#include <list>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>

namespace patroni {

/// Opens each connection on a thread of its own, because the driver's `connect` cannot be
/// interrupted. Thread-safe. The destructor waits for these threads.
class PoolOpener {
public:
    PoolOpener(Monitor::Impl& monitor, PoolCore::Connect connect, const PoolSessions& sessions,
               PoolConnections& connections, PoolGuard& guard, PoolIdentity identity);
    ~PoolOpener();

    /// Returns a connection in use, or nullptr if a later try may succeed. Throws the exception of
    /// the driver for a rejected login, and that of `Pool::OnConnect`. A read tries other members
    /// before it gives up on a full one.
    ///
    /// If the call is cancelled or overdue before, it throws Failure. The attempt then continues
    /// with `turn`, and its connection becomes idle.
    PoolEntry* open(PoolCall& call, const Selector& selector, const Selection& selection,
                    PoolQueue::Turn& turn);

    /// Calls stop waiting for connections that would be stale.
    void on_clear(const PoolClear& clear);

private:
    struct Outcome {
        PoolEntry* entry = nullptr;
        std::optional<Error> error = {};  ///< A later try may succeed.
        std::exception_ptr exception = {};
        bool is_full = false;  ///< It then has both an `error` and an `exception`.
    };
    struct Opening {
        enum class State {
            awaited,    ///< A call is waiting for it.
            stale,      ///< The same, but the call is about to leave.
            delivered,  ///< `outcome` is for the call.
            abandoned,  ///< The call has left.
            ended,      ///< Only its thread must be joined.
        };
        HostPort endpoint;  ///< Of PostgreSQL.
        HostPort address;   ///< The same, or that of its pooler.
        std::uint64_t generation = 0;
        PoolCall::Time deadline;  ///< Of the wait of its call.
        State state = State::awaited;
        Outcome outcome;
        PoolQueue::Turn turn;  ///< Of the call that has left.
        std::thread thread;
    };

    Opening& start(const Selection& selection, std::uint64_t generation, PoolCall::Time deadline);
    void run(Opening& opening);
    Outcome connect(const Opening& opening);
    Outcome identify(PoolEntry& entry, PoolCall::Time deadline);
    Outcome prepare(PoolEntry& entry, PoolCall::Time deadline);
    PoolCloseReason run_on_connect(PoolEntry& entry, Outcome& outcome);
    void report_failure(const HostPort& endpoint, std::string_view sqlstate);
    PortResponse probe(const HostPort& endpoint) const;
    void join_ended();

    Monitor::Impl& monitor_;
    const PoolCore::Connect connect_;
    const PoolSessions& sessions_;
    PoolConnections& connections_;
    PoolGuard& guard_;
    const PoolIdentity identity_;
    std::stop_source destroyed_;
    std::mutex mutex_;
    std::condition_variable_any changed_;
    std::list<Opening> openings_;
};

}  // namespace patroni
