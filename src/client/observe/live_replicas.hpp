#pragma once

#include "observe/contacts.hpp"
#include "observe/lag_limits.hpp"
#include "observe/leader_history.hpp"
#include "observe/observed_cluster.hpp"
#include "observe/replica_judgement.hpp"
#include "observe/replica_sampler.hpp"

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/topology.hpp>

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni::observe {

/// The budget of a client allows about one request in this time beside the probes of the leader.
inline constexpr std::chrono::milliseconds k_sample_interval{5000};

/// The replicas of one cluster in a Monitor. It passes member keys and responses to a
/// ReplicaSampler for each, judges them, and says when a reader needs the next sample.
///
/// A standby leader counts as its own replica: it must replay the WAL that it has received. No I/O
/// and no clock.
class LiveReplicas {
public:
    using Time = SampleTime;

    /// The lowest ones of the program.
    void set_limits(const LagLimits& limits) { limits_ = limits; }
    void set_config(const Value& config);
    /// While the DCS is watched, a key that does not change shows a position that does not.
    void set_watched(bool is_watched, Time now);

    void on_cluster_replaced();
    void on_keys(const Cluster& cluster, Time now);
    void on_status(const ObservedCluster& status, const Contacts& contacts);
    /// The contacts must have a response.
    void on_leader_response(const std::string& name, const Contact& contact);
    void on_replica_response(const std::string& name, const Contact& contact);

    enum class Leader { none, holds_lock, works };
    /// Sets the progress and the lags of the replicas, and forgets those that are not in `members`.
    void judge(std::vector<TopologyMember>& members, Leader leader, Time now);
    /// When `judge` can have another result without any event.
    std::optional<Time> due() const noexcept { return due_; }

    /// True if only the first response of this replica can show that it is within the limits.
    bool lacks_first_sample(const TopologyMember& member) const;
    /// See ConfirmedLag.
    std::optional<Time> second_sample_due(const TopologyMember& member) const;
    /// From when on a reader needs a new response of this replica. nullopt: it needs none.
    std::optional<Time> sample_due(const TopologyMember& member) const;
    /// A sample that is due waits for the budget at most this long after the last one.
    std::chrono::milliseconds max_sample_interval() const;

private:
    /// One member key or response. Only within it do a timeline and a position belong together.
    struct Report {
        std::optional<std::int64_t> timeline;
        std::optional<Lsn> received;
        std::optional<Lsn> replayed;
        MemberKind kind;

        std::optional<Lsn> position() const { return replayed ? replayed : received; }
        friend bool operator==(const Report&, const Report&) = default;
    };
    struct Replica {
        Report report;
        Time reported_at{};
        DelayEvidence delay;                     ///< From the same key or status as `report`.
        std::optional<WallTime> replayed_until;  ///< By its last response.
        /// By a response since its key last changed the kind. A key without a stream looks like
        /// that of a PostgreSQL that reports none.
        WalSource responded_source = WalSource::unknown;
        ReplicaSampler samples;
        std::chrono::milliseconds proven_age{0};
        ReplicaJudgement judgement;  ///< Without regard to the replica that it streams from.
        /// A diverged replica reports `streaming` at each attempt to connect, and its leader passes
        /// it. So the judgement stays until it has another position or timeline.
        std::optional<Report> diverged;
        /// Patroni 0.90 has its `loop_wait` only in its own file.
        bool hides_loop_wait = false;

        bool stays_diverged() const;
    };

    Replica& entry(const std::string& name);
    void add_leader_position(Lsn position, Time now);
    void on_replica_key(const PublishedMember& key, const Cluster& cluster, Time now);
    std::chrono::milliseconds still_time(const Replica& replica) const;
    bool publishes_replay(const Replica& replica) const;
    std::optional<Time> keys_confirmed_at(Time now) const;
    void confirm_unchanged_key(Replica& replica, Time now) const;
    DelayEvidence delay_of(const Replica& replica) const;
    ReplicaEvidence evidence_of(const Replica& replica) const;
    void update_own_judgement(Replica& replica, const Value& tags) const;
    void set_progress(TopologyMember& member, const Replica& replica) const;
    void set_lag(TopologyMember& member, Replica& replica, Time now);
    void set_age(TopologyMember& member, Replica& replica, Time now) const;
    std::optional<Time> sample_due(const Replica& replica) const;
    std::optional<Time> timestamp_due(const Replica& replica) const;

    LagLimits limits_;
    std::chrono::milliseconds loop_wait_{10'000};
    std::uint64_t failover_lag_ = 0;
    bool must_stream_from_upstream_ = false;
    std::optional<Time> watched_since_ = Time();
    LeaderHistory leader_;
    Leader leader_state_ = Leader::none;
    std::optional<Time> leader_returned_at_;  ///< `Time()` for the first leader that has worked.
    std::optional<Lsn> published_position_;   ///< Of the leader.
    ReplicaSampler newcomer_;  ///< It has only the leader's positions, for the next new replica.
    std::map<std::string, Replica> replicas_;
    std::optional<Time> due_;
};

}  // namespace patroni::observe
