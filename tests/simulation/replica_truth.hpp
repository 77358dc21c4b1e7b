#pragma once

#include "simulation/servers.hpp"

#include <cstdint>
#include <deque>

namespace patroni::many_clients {

/// A condition that is true or false since some time. Before the first update, it was false.
class Condition {
public:
    void update(bool is_true, Duration now) {
        if (is_true != is_true_) {
            is_true_ = is_true;
            changed_at_ = now;
        }
    }
    bool is_true_since(Duration time) const { return is_true_ && changed_at_ <= time; }

private:
    bool is_true_ = false;
    Duration changed_at_ = Duration::min();
};

/// The WAL of the leader that one member has not replayed.
class MissingWal {
public:
    void update(const MemberState& member, std::uint64_t end_of_wal, Duration now);
    /// How long ago the leader wrote the oldest part. 0 if none is missing.
    Duration age(Duration now) const { return parts_.empty() ? 0s : now - parts_.front().at; }

private:
    struct Part {
        std::uint64_t end;
        Duration at;
    };
    std::deque<Part> parts_;
};

/// True if the member has WAL that is not in the history of the cluster.
bool has_diverged(const ClusterState& cluster, const MemberState& member);

/// The true state of one member, for the readers that have one limit.
class ReplicaTruth {
public:
    void update(const Servers& servers, const MemberState& member, const ReadLimit& limit,
                Duration now);

    /// It is the primary or the standby leader.
    Condition leader;
    Condition diverged;
    /// In bytes.
    Condition beyond_limit;
    /// Its data is older than the limit in seconds. The default limit needs evidence, and a leader
    /// that can take the reads.
    Condition too_old;
    /// Patroni's own `GET /replica?lag=` shows that it is beyond the limit.
    Condition fails_health_check;
    /// It has replayed nothing since the primary wrote WAL that it lacks.
    Condition stands_still;
    /// A running replica that is neither diverged nor beyond an explicit limit, and can be
    /// observed.
    Condition usable;
    /// It is usable, has not stopped replicating, and is within the default limit.
    Condition precedes_leader;
    /// It is usable, streams, and keeps pace.
    Condition healthy;
    /// Its last replayed commit has no time, or is older than the limit in seconds.
    Condition lacks_recent_commit;

    Duration age(Duration now) const { return missing_wal_.age(now); }

private:
    MissingWal missing_wal_;
    std::uint64_t replayed_ = 0;
    std::uint64_t end_of_wal_ = 0;  ///< Of the last primary.
};

}  // namespace patroni::many_clients
