#pragma once

#include <patroni/monitor.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/topology.hpp>
#include <patroni/types/url.hpp>

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// The connections that have become stale.
struct PoolClear {
    HostPort endpoint;  ///< The server of the connections.
    /// Connections of this generation and of earlier ones are stale.
    std::uint64_t generation = 0;
    /// If true, also close connections in use, because their writes can be lost or their server is
    /// hung. If false, close idle connections now, and the others when they are returned.
    bool cut_in_use = false;
    std::string reason;  ///< For people.
};

/// Options of a PoolGuard.
struct PoolGuardOptions {
    /// If true, each call of `PoolGuard::generation` returns a new number. When PostgreSQL ends one
    /// session, the other connections then stay current. Such numbers cannot be compared with each
    /// other for equality, or with `TopologyMember::generation`.
    bool generation_per_connection = false;
};

/// Detects stale connections in a pool. A session does not notice that its server is no longer the
/// primary. It then stays read-only, or its writes are lost. Any pool can use a guard:
///
///     const auto generation = guard.generation(endpoint);   // before connecting
///     ...
///     if (!guard.is_current(endpoint, generation)) { close(connection); }   // before reuse
///     if (!guard.may_commit(endpoint, generation)) { close(connection); }   // before COMMIT
///     guard.report_error(endpoint, generation, sqlstate);   // after a lost connection
///
/// Endpoints are those of `Selection::postgres`. All functions are thread-safe. The
/// guard keeps working after the Monitor was destroyed.
///
/// After `fork`, the guard belongs to the parent. In the child, no connection is current,
/// `generation` returns 0, and the other functions have no effect. A guard for an inherited Monitor
/// cannot be created: Failure (config).
class PoolGuard {
public:
    /// `selector` describes the members of the pool. With target `primary`, the guard protects
    /// writes. With any other target, connections become stale in these cases:
    ///
    /// - PostgreSQL has not responded for five seconds. `PoolClear::cut_in_use` is true, and the
    ///   Monitor does not select the member until it responds again. The same holds
    ///   for the pooler of `selector`, but only for the reads that would pass through it.
    /// - The member has left the cluster, has diverged, or its lag exceeds `max_lag_bytes`. Running
    ///   statements continue.
    /// - The member no longer matches for another reason, and another one does. That takes some
    ///   seconds. With `generation_per_connection`, they become stale a few at a time.
    /// - With `generation_per_connection`: a member has joined or returned. All connections become
    ///   stale once, a few at a time. Select with the same `selector` for each new one.
    /// - A reported error concerns them.
    PoolGuard(Monitor& monitor, Selector selector);
    /// Like the first constructor, with options.
    PoolGuard(Monitor& monitor, Selector selector, PoolGuardOptions options);
    ~PoolGuard();
    PoolGuard(const PoolGuard&) = delete;
    PoolGuard& operator=(const PoolGuard&) = delete;

    /// Call this before you open a connection, and store the result with it. 0: the server does not
    /// accept writes, is about to stop or is hung, and the connection is never current.
    ///
    /// The result stays the same until the connections to this server become stale. For the
    /// primary, it equals `TopologyMember::generation` until a reported error or an announced stop
    /// has cleared the pool. See also `PoolGuardOptions::generation_per_connection`.
    std::uint64_t generation(const HostPort& endpoint) const;

    /// True if the connection may still be used.
    bool is_current(const HostPort& endpoint, std::uint64_t generation) const;

    /// Call this just before `COMMIT`. If it is false, the commit could be lost in a failover, so
    /// close the connection and repeat the transaction. It is always true in a guard for reads.
    ///
    /// It compares the clock with the last time at which the Monitor was running, so it also works
    /// right after this program was frozen. Only if the answer is no does it wait, for up to 2 s.
    bool may_commit(const HostPort& endpoint, std::uint64_t generation) const;

    /// `clear` is called on the monitor's thread when connections become stale, before the event
    /// for the next primary. A new function replaces the old one. This function and the destructor
    /// wait for a running call. So do not call them from `clear`, or while you hold a lock that
    /// `clear` needs. An exception from `clear` is handled as for any callback of the Monitor. The
    /// connections are stale anyway, and the call is not repeated.
    void on_clear(Callback<void(const PoolClear&)> clear);

    /// Reports an error that has ended a connection: its SQLSTATE, or "" if the socket failed. Ask
    /// the driver first whether the connection is still open, because the SQLSTATE does not show
    /// that. A statement with too few parameters fails with 08P01, and an unreachable foreign
    /// server with 08001. Such a report would make all connections to a healthy server stale.
    ///
    /// The one error to report on an open connection is 25006, if the session is read-only although
    /// you have not made it so. SQLSTATEs that never end a connection are ignored.
    ///
    /// After a failed attempt to connect, pass `generation` 0. The SQLSTATE 08001 then means that
    /// the server did not respond. Do not report a rejected login, such as a wrong password: new
    /// writes would wait for all users of the Monitor. Do report 53300 (too many connections), and
    /// select again. Reads then prefer other members, and writes are not affected.
    ///
    /// If PostgreSQL has ended a session (57P01, or a timeout of the session), this generation is
    /// stale. With `generation_per_connection`, that is one connection. A second 57P01 within 10
    /// seconds then makes all connections to the server stale, because it is shutting down.
    void report_error(const HostPort& endpoint, std::uint64_t generation,
                      std::string_view sqlstate);

private:
    friend struct PoolGuardAccess;

    class State;
    std::shared_ptr<Monitor::Impl> monitor_;
    std::shared_ptr<State> state_;
};

}  // namespace patroni
