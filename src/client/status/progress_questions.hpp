// Decides which replicas a status must query again. No I/O and no clock.
#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"
#include "observe/replica_judgement.hpp"
#include "observe/replica_sampler.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string_view>
#include <vector>

namespace patroni {

/// The positions of earlier rounds.
using SamplesByAddress = std::map<Origin, observe::ReplicaSampler>;

/// A request that can decide about a replica. The numbers are indices of members.
struct ProgressQuestion {
    std::size_t replica = 0;
    /// The replica itself, or its primary if the replica seems to be ahead of it.
    std::size_t asked = 0;
    /// `maximum_lag_on_failover`. A replica that lacks more must prove that it keeps pace.
    std::uint64_t lag_limit = 0;
};

/// Notes in `replica` what its samples show. A finding stays for the rest of the round.
void note_progress(observe::Observation& replica, const observe::ReplicaSampler& samples,
                   std::uint64_t lag_limit);

/// Adds the responses of a round to `samples`, and notes in `observations` what they show. That has
/// one element for each member. Returns the remaining doubts.
std::vector<ProgressQuestion> sample_replicas(const Census& census,
                                              std::vector<observe::Observation>& observations,
                                              SamplesByAddress& samples, observe::SampleTime now);

/// Without a DCS, the dynamic configuration is read after `sample_replicas`. Returns the further
/// doubts that its lag limit raises about the members with the indices `cluster`.
std::vector<ProgressQuestion> apply_lag_limit(const Value& config,
                                              const std::vector<std::size_t>& cluster,
                                              const std::vector<RosterEntry>& members,
                                              std::vector<observe::Observation>& observations,
                                              SamplesByAddress& samples);

/// True if the primary lists a synchronous standby of this name.
bool waits_for(const MemberStatus& primary, std::string_view standby);

}  // namespace patroni
