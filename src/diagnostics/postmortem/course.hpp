#pragma once

#include "postmortem/outage.hpp"

namespace patroni::postmortem {

/// The course of one failure: the events on which its cause, its length and its loss depend. Each
/// pointer is nullptr if the logs have no such event.
struct Course {
    Course(const Outage& one, const Evidence& logs);

    const Outage& outage;
    const Evidence& evidence;
    std::optional<bool> has_leader_changed;

    /// The last heartbeat of the old leader, however old it is.
    const Event* heartbeat = nullptr;
    /// From that heartbeat, if it is recent, until there is a primary again.
    Span span;
    /// From then until the old leader is a primary again.
    Span aftermath;

    /// The first start of its Patroni after the heartbeat.
    const Event* restart = nullptr;
    /// The first event that shows it on the timeline of the new leader.
    const Event* rejoin = nullptr;
    /// The end of its PostgreSQL, if it was before the takeover.
    const Event* stop = nullptr;
    /// The end of its time as a primary, if it was after the takeover.
    const Event* late_stop = nullptr;
    /// It is unknown whether its writes have ended before the takeover.
    bool is_order_unknown = false;
    /// The first event of its Patroni or its host that can explain the failure.
    const Event* trigger = nullptr;

    /// The first sign of a standby cluster. From then on, its members replay the commits and follow
    /// the failovers of another cluster.
    const Event* standby_cluster = nullptr;

    /// The last transaction that the new leader has received.
    const Event* commit = nullptr;
    /// The same, if it arrived when the others had begun to replace the leader.
    const Event* late_commit = nullptr;
    /// The result of the first request that another member has sent to its Patroni.
    const Event* query = nullptr;

    const Event* own(Kinds kinds) const { return evidence.first(kinds, span, of(outage.leader)); }
    const Event* own_later(Kinds kinds) const {
        return evidence.first(kinds, aftermath, of(outage.leader));
    }
    const Event* others(Kinds kinds) const {
        return evidence.first(kinds, span, besides(outage.leader));
    }
    /// True if no line of the old leader's Patroni is missing in this time.
    bool has_patroni_log(Span time) const {
        return evidence.covers(outage.leader, Program::patroni, time);
    }
};

/// True if `one` exists, and is not clearly after `other`, which can be missing.
inline bool is_not_after(const Event* one, const Event* other) {
    return one != nullptr && (other == nullptr || one->time <= other->time + k_slack);
}

}  // namespace patroni::postmortem
