#pragma once

#include "simulation/replica_truth.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>

namespace patroni::many_clients {

/// Derives from the true state of the servers which rules of conformance/rules.md can make a client
/// wait. It knows nothing that the client reports.
class WaitingRules {
public:
    /// For all clients that have the network faults of this one.
    WaitingRules(const Scenario& scenario, const Servers& servers, int client)
        : scenario_(scenario), servers_(servers), client_(client) {}

    /// Call it every second, before the other functions.
    void update(Duration now);

    bool may_hold_writes(const MemberState& primary) const;
    bool may_refuse_reads(const MemberState& member, const ReadLimit& limit) const;

    /// True if a new client can get the addresses of PostgreSQL from its source.
    bool can_learn_addresses() const;
    /// True if a new client can get the position from which the lag counts.
    bool can_learn_leader_position() const;

private:
    bool responds(const MemberState& member) const;
    bool is_lock_lost(const MemberState& primary) const;
    bool is_switchover_due() const;
    bool is_split(const MemberState& primary) const;
    bool seems_stopped(const MemberState& member) const;
    bool may_have_expired(const MemberState& primary) const;
    bool awaits_verification() const;

    const Scenario& scenario_;
    const Servers& servers_;
    int client_;
    Duration now_{0};
    std::uint64_t end_of_wal_ = 0;  ///< Of the last leader.
    std::map<std::string, MissingWal> missing_wal_;
    std::map<std::string, Condition> seems_stopped_;
    /// A Patroni has stopped, and since then a member has had an untrusted certificate.
    bool has_unverified_successor_ = false;
};

}  // namespace patroni::many_clients
