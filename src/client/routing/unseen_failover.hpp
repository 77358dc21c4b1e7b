#pragma once

#include "observe/contacts.hpp"
#include "routing/lock_expiry.hpp"

#include <patroni/types/topology.hpp>
#include <patroni/types/value.hpp>

#include <optional>
#include <vector>

namespace patroni::routing {

/// What a client without its DCS would notice of a failover.
enum class Sight {
    pending,   ///< A member has no result yet.
    sighted,   ///< A REST API responds, so it would show the failover.
    harmless,  ///< None responds, but the last keys and PostgreSQL's ports show no risk.
    blind,     ///< None responds, and a failover would discard the commits on the leader.
};

/// `config` is the last dynamic configuration, or null.
Sight find_sight(const std::vector<const TopologyMember*>& others,
                 const observe::Contacts& contacts, const observe::Contact& leader,
                 const Value& config);

/// R16: decides when writes must wait, for a client that reaches neither the API server of
/// Kubernetes nor a REST API. A NetworkPolicy often admits only PostgreSQL's port, and that port
/// shows no role without a login.
///
/// No I/O and no clock, as RouteRules. Call `update` after each event.
class UnseenFailover {
public:
    using Time = LockExpiry::Time;

    /// The DCS has reported the lock.
    void reset() noexcept { *this = {}; }
    void on_dcs_lost(Time now) noexcept { seen_at_ = seen_at_.value_or(now); }
    void on_sight(Sight sight, Time now) noexcept;
    void update(LockTiming timing, bool is_paused, Time now);

    /// True while writes must wait, and the sessions of the leader must be closed.
    bool holds_writes() const noexcept { return state_ == State::holding; }
    /// When `update` must be called.
    std::optional<Time> due(LockTiming timing) const;

private:
    enum class State {
        safe,
        blind,    ///< Writes continue until the lock can expire.
        holding,  ///< Only a response ends it, because the failover may be over.
    };

    State state_ = State::safe;
    std::optional<Time> seen_at_;  ///< The loss of the DCS, or the end of the last sight.
    bool is_sighted_ = false;
};

}  // namespace patroni::routing
