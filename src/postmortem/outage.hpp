#pragma once

#include "postmortem/event.hpp"

#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace patroni::postmortem {

using Kinds = std::initializer_list<Kind>;

/// The time from the first sign that a leader has failed until there is a primary again.
struct Outage {
    std::string leader;  ///< The old one; empty if it is unknown.
    const Event* first_sign;
    const Event* end = nullptr;  ///< nullptr if the logs end first.
    /// Those that can explain it: from shortly before the first sign until the end.
    std::span<const Event> during = {};
    /// The later ones, until the old leader is a primary again.
    std::span<const Event> after = {};
    bool has_patroni_log = false;  ///< Of the old leader.
    bool has_info = false;         ///< Its Patroni logged at the level INFO at that time.
    /// The member of `end` was promoted without Patroni, while the leader went on. Then `leader` is
    /// that member.
    bool is_stray = false;
    bool is_cluster_promotion = false;  ///< Of a standby cluster, so there is no old leader.

    /// Returns the leader at the end, which must exist.
    const std::string& successor() const {
        return end->kind == Kind::follows ? end->subject : end->member;
    }
    bool has_new_leader() const { return end != nullptr && successor() != leader; }

    // These return the first such event, or nullptr.

    /// Of the old leader, until the end.
    const Event* own(Kinds kinds) const;
    /// The same, after its last heartbeat. It had recovered from what happened before that.
    const Event* own_since_heartbeat(Kinds kinds) const;
    /// Of the old leader, after the end.
    const Event* own_later(Kinds kinds) const;
    /// Of the old leader, after the first sign.
    const Event* own_since_failure(Kinds kinds) const;
    /// Of another member, until the end. If it is about a member, that is the old leader.
    const Event* others(Kinds kinds) const;

    /// Returns the last heartbeat of the old leader before the first sign.
    const Event* last_heartbeat() const;
    /// Returns the last transaction that the new leader has received.
    const Event* last_commit() const;
    /// Returns the shutdown or crash of the old leader, if it was before the end.
    const Event* stop() const;
};

/// True if `one` exists, and `other` is missing or precedes it in the same events.
inline bool is_after(const Event* one, const Event* other) {
    return one != nullptr && (other == nullptr || one > other);
}

/// `events` must be sorted, and outlive the result.
std::vector<Outage> find_outages(const Events& events);

}  // namespace patroni::postmortem
