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

/// Decides whether a status needs another sample of one replica. It keeps the positions of earlier
/// rounds. No I/O and no clock.
class ReplicaSamples {
public:
    /// `maximum_lag_on_failover`. A replica that lacks more must prove that it keeps pace.
    void set_lag_limit(std::uint64_t bytes) { receipt_.tolerated_bytes = bytes; }
    /// `is_awaited`: commits may wait for it, so only progress within this round counts.
    void start_round(const topology::Observation& replica, const MemberStatus& leader,
                     bool is_awaited, topology::SampleTime now);
    /// A further response within the round. It must have a position.
    void add(const MemberStatus& replica, topology::SampleTime now);

    bool is_in_doubt() const { return receipt_.is_in_doubt() || replay_.is_in_doubt(); }
    void write_to(topology::MemberNotes& notes) const;

private:
    struct Step {
        topology::Movement movement = topology::Movement::unknown;
        std::uint64_t pending_bytes = 0;    ///< At the start of the round.
        std::uint64_t tolerated_bytes = 0;  ///< With more pending, progress alone is not enough.

        bool is_in_doubt() const;
    };

    void decide();

    topology::ReplicaPositions positions_;
    topology::LeaderTrail leader_;
    bool is_awaited_ = false;
    Step receipt_;
    Step replay_{.tolerated_bytes = topology::k_tolerated_replay_bytes};
};

using SamplesByAddress = std::map<Origin, ReplicaSamples>;

/// A request that can decide about a replica. The numbers are indices of members.
struct ProgressQuestion {
    std::size_t replica = 0;
    /// The replica itself, or its primary if the replica seems to be ahead of it.
    std::size_t asked = 0;
};

/// Adds the responses of a round to `samples`, and notes in `observations` what they show. That has
/// one element for each member. Returns the remaining doubts.
std::vector<ProgressQuestion> sample_replicas(const Census& census,
                                              std::vector<topology::Observation>& observations,
                                              SamplesByAddress& samples, topology::SampleTime now);

/// Without a DCS, the dynamic configuration is read after `sample_replicas`. Returns the further
/// doubts that its lag limit raises about the members with the indices `cluster`.
std::vector<ProgressQuestion> apply_lag_limit(const Value& config,
                                              const std::vector<std::size_t>& cluster,
                                              const std::vector<RosterEntry>& members,
                                              std::vector<topology::Observation>& observations,
                                              SamplesByAddress& samples);

/// True if the primary lists a synchronous standby of this name.
bool waits_for(const MemberStatus& primary, std::string_view standby);

}  // namespace patroni
