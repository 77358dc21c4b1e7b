#pragma once

#include "observe/replica_sampler.hpp"
#include "postgres/row_reader.hpp"
#include "sql_check/evidence.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni::sql_check {

/// What `pg_stat_replication` has shown on one primary.
struct StandbySamples {
    std::map<std::string, observe::ReplicaSampler> by_name;
    observe::SampleTime taken_at{};  ///< Of the last ones.
};

/// Finds standbys without progress since the samples of a recent call. Without those, it waits up
/// to 2 s for a standby that is behind. Returns nullopt if `deadline` has come before a result.
std::optional<Stalls> find_stalls(postgres::RowReader& reader,
                                  const std::vector<WatchedStandby>& standbys,
                                  StandbySamples& samples, observe::SampleTime deadline);

}  // namespace patroni::sql_check
