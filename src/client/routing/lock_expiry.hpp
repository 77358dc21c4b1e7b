#pragma once

#include "observe/contacts.hpp"
#include "routing/possible_successor.hpp"

#include <patroni/types/member_status.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <optional>
#include <set>
#include <string>

namespace patroni::routing {

/// The settings of Patroni that decide when its leader lock expires. These are their defaults.
struct LockTiming {
    std::chrono::seconds ttl{30};
    std::chrono::seconds loop_wait{10};

    /// Patroni raises a low `ttl` since 3.2.
    std::chrono::seconds longest_ttl() const;
};

/// `config` is the dynamic configuration, or null.
LockTiming lock_timing(const Value& config);

/// R13: decides when writes must wait, for a client that does not watch the DCS.
///
/// A primary accepts writes after its Patroni has stopped. When its lock expires, the replicas stop
/// following it within a third of a second, and later commits are lost. No poll is that fast. So
/// writes wait from the earliest time at which the lock can expire. That needs no failed request:
/// silence is enough, so no overload can delay it. `GET /patroni` does not name the lock holder, so
/// one response is not enough to end that wait.
///
/// No I/O and no clock, as RouteRules. Call `update` after each event.
class LockExpiry {
public:
    using Time = std::chrono::steady_clock::time_point;

    void set_clock(WallTime clock, Time now) noexcept { clock_ = {clock, now}; }
    WallTime wall_at(Time now) const {
        return clock_.wall + std::chrono::floor<std::chrono::milliseconds>(now - clock_.time);
    }
    void set_timing(LockTiming timing) noexcept { timing_ = timing; }
    LockTiming timing() const noexcept { return timing_; }
    void set_paused(bool is_paused) noexcept { is_paused_ = is_paused; }
    /// True if the leader is probed regularly, so that its silence counts.
    void set_probed(bool is_probed) noexcept { is_probed_ = is_probed; }
    /// Forgets the evidence about the leader, because there is another one or the DCS responds.
    void reset() noexcept { leader_ = {}; }

    /// The leader's Patroni has responded, with any role.
    void on_response(const MemberStatus& status, Time probed_at, Time now);
    void on_failure(observe::LifeSign sign, Time probed_at, Time now);
    void on_succession(const Succession& succession);
    /// At this time, another member has read in the DCS that the leader holds the lock.
    void on_lock_read(Time read_at);
    /// For a leader that may have lost the lock already. It must show that it has not.
    void hold_writes(Time now);
    void update(Time now);

    /// True while writes must wait, and the sessions of the leader must be closed.
    bool holds_writes() const noexcept {
        return leader_.state == State::expiring || has_returned();
    }
    /// True if writes still wait although the leader's Patroni is running again.
    bool has_returned() const noexcept { return leader_.state == State::returning; }
    /// True if the leader has not responded until the earliest expiry, but this rule holds no
    /// writes.
    bool may_have_lost_lock(Time now) const;
    /// True if the leader's Patroni does not respond, and no other member can be promoted.
    bool lacks_successor() const noexcept;
    /// See `Succession::unverified`.
    const std::string& unverified_successor() const noexcept { return unverified_successor_; }

    /// When `update` must be called.
    std::optional<Time> due() const;
    /// From this time on, only the other members can show who the leader is.
    std::optional<Time> doubted_from() const;
    /// When writes will wait because a probe has failed. A response before that prevents it.
    std::optional<Time> hold_after_failure() const;
    /// If the leader has the lock at this time, its Patroni is running and has not lost it.
    std::optional<Time> lock_read_due() const;

private:
    enum class State {
        responding,
        unreachable,  ///< Nothing shows that Patroni has stopped. A firewall can be the cause.
        stopped,      ///< Patroni seems to have stopped, but writes continue.
        expiring,     ///< The lock can expire at any moment.
        returning,    ///< Patroni is running again, but another member may have the lock.
        overdue,      ///< The lock should have expired, but has not. A firewall can be the cause.
    };
    struct Leader {
        State state = State::responding;
        std::optional<Time> responded_at;  ///< The start of that request.
        std::optional<Time> silent_since;  ///< Its end, or the first `update` without a response.
        std::optional<Time> dcs_seen_at;   ///< Its `dcs_last_seen`, if that shows its last HA loop.
        Time failed_at{};                  ///< The first failure since `responded_at`.
        Time held_at{};                    ///< The start of `expiring`.
        Time returned_at{};                ///< The start of `returning`.
        /// Since then, each request has shown that Patroni is running, but not its role.
        std::optional<Time> unverified_since;
        std::set<observe::Standby> standbys;  ///< In its last response outside a hold.
        bool has_refused = false;             ///< Since `responded_at`.
        /// A successor was `possible` during the hold, or `hold_writes` has begun it.
        bool expects_failover = false;
    };

    void on_unverified_response(Time probed_at, Time now);
    void note_life_sign(Time probed_at, Time now);
    void on_running_during_hold(Time now);
    bool rules_out_failover(const MemberStatus& status) const;
    void end_hold();
    bool may_fail_over() const noexcept;
    Time earliest_expiry() const;
    Time end_of_hold() const;

    struct {
        WallTime wall;
        Time time;
    } clock_{};
    LockTiming timing_;
    Leader leader_;
    Successor successor_ = Successor::presumed;
    std::string unverified_successor_;
    Time dcs_missed_at_{};  ///< When etcd returns, it gives each lease its whole `ttl` again.
    bool is_probed_ = false;
    bool is_paused_ = false;
};

}  // namespace patroni::routing
