// The one judgement of a replica. A status and a Monitor both derive its evidence from a
// ReplicaSampler.
#pragma once

#include "observe/delayed_replica.hpp"
#include "observe/member_kind.hpp"
#include "observe/wal_movement.hpp"

#include <patroni/types/topology.hpp>
#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>

namespace patroni::observe {

/// One WAL segment of the default size.
inline constexpr std::uint64_t k_tolerated_replay_bytes = 16'777'216;

struct ReplicaEvidence {
    MemberKind kind = {};
    std::optional<std::int64_t> timeline = std::nullopt;
    std::optional<std::int64_t> leader_timeline = std::nullopt;
    /// Whether it has WAL that is not in the history of the leader.
    std::optional<bool> has_foreign_wal = std::nullopt;
    /// The replicas may not have had the time to follow a new leader.
    bool is_leader_new = false;
    WalStep receipt = {};
    WalStep replay = {};
    DelayEvidence delay = {};
    bool must_stream_from_upstream = false;  ///< If it is a standby leader.
};

/// True if the standby leader has a `host`, so that its archive is only a fallback. A delayed one
/// always finds more WAL in the archive, and never starts a stream.
bool must_stream_from_upstream(const Value& config);

struct ReplicaJudgement {
    ReplicaProgress progress = ReplicaProgress::unknown;

    /// It is a delayed replica that streams again when it has replayed its WAL. That is no fault.
    bool is_waiting = false;

    // The faults behind it, for messages.
    bool is_on_other_timeline = false;
    bool lacks_stream = false;
    ReplicaProgress receipt = ReplicaProgress::unknown;
    ReplicaProgress replay = ReplicaProgress::unknown;
};

/// `tags` exempt delayed and archive replicas. `max_lag` is `maximum_lag_on_failover`: a replica
/// that lacks more must prove that it keeps pace.
ReplicaJudgement judge_replica(const ReplicaEvidence& evidence, const Value& tags,
                               std::uint64_t max_lag);

/// Streaming from another replica is only as good as that replica. Call it for each replica between
/// a member and the leader.
ReplicaProgress limited_by_upstream(ReplicaProgress progress, const ReplicaJudgement& upstream);

/// True if no WAL arrives because of a fault, even if it reports a stream.
bool has_lost_stream(const ReplicaJudgement& found);
/// True if a replica that streams from this one gets WAL, as far as is known.
bool passes_on_wal(const ReplicaJudgement& upstream);

/// Limits the walk along a cascade, because `replicatefrom` tags can form a cycle.
inline constexpr int k_max_cascade_depth = 8;

/// True for `behind`, `stands_still` and `diverged`.
bool is_faulty(ReplicaProgress progress);

}  // namespace patroni::observe
