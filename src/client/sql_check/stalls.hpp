#pragma once

#include "observe/replica_sampler.hpp"
#include "postgres/row_reader.hpp"
#include "sql_check/evidence.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni::sql {

/// Finds standbys without progress, from two samples of `pg_stat_replication` on one primary.
class StallWatch {
public:
    using Time = std::chrono::steady_clock::time_point;

    /// Compares with the sample of a recent call. Without one, it waits up to 2 s for a standby
    /// that is behind. Returns nullopt if `deadline` has come before a result.
    std::optional<Stalls> check(postgres::RowReader& reader,
                                const std::vector<WatchedStandby>& standbys, Time deadline);

private:
    struct Standby {
        topology::ReplicaSample positions;
        bool lacks_wal = false;
        bool is_replay_overdue = false;
    };
    struct Sample {
        Time at;
        std::map<std::string, Standby> standbys;
    };

    static Sample read_sample(postgres::RowReader& reader);
    static Stalls without_progress(const Sample& before, const Sample& after,
                                   const std::vector<WatchedStandby>& standbys);

    std::optional<Sample> last_;
};

}  // namespace patroni::sql
