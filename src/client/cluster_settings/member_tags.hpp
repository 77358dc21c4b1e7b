// What the tags of a member mean to Patroni.
#pragma once

#include <patroni/types/value.hpp>

#include <cstdint>
#include <string>
#include <string_view>

namespace patroni::cluster_settings {

/// True if the tags allow the member to become leader. `failover_priority` is ignored if
/// `nofailover` is set.
bool allows_promotion(const Value& tags);
/// The default is 1. Of equally advanced members, the one with the highest priority is promoted.
std::int64_t failover_priority(const Value& tags);
/// True if Patroni may make the member a synchronous standby. `sync_priority` is ignored if
/// `nosync` is set.
bool allows_synchronous(const Value& tags);
/// True for the tag `nostream`: the member gets only whole WAL segments, from the archive.
bool is_archive_replica(const Value& tags);
/// The member in the tag `replicatefrom`; empty without one. Patroni ignores it if it names no
/// other replica.
std::string replicates_from(const Value& tags);
/// True if the member is neither promoted nor read, as a delayed replica should be. Patroni does
/// not report `recovery_min_apply_delay`.
bool may_be_delayed(const Value& tags);
/// How many bytes the member may lack before that is a fault. An archive replica lacks the segment
/// that the primary writes, and the one that is being archived.
std::uint64_t tolerated_lag(const Value& tags, std::uint64_t maximum_lag_on_failover);

}  // namespace patroni::cluster_settings
