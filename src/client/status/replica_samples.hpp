#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"
#include "observe/replica_positions.hpp"

#include <cstddef>
#include <map>
#include <string_view>
#include <vector>

namespace patroni {

/// Decides whether a status needs another sample of one replica. It keeps the positions of earlier
/// rounds. No I/O and no clock.
class ReplicaSamples {
public:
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
        bool is_far = false;  ///< So much is pending that any progress is not enough.

        bool is_in_doubt() const;
    };

    void decide();

    topology::ReplicaPositions positions_;
    topology::LeaderTrail leader_;
    bool is_awaited_ = false;
    Step receipt_;
    Step replay_;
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
std::vector<ProgressQuestion> sample_replicas(const std::vector<RosterEntry>& members,
                                              std::vector<topology::Observation>& observations,
                                              SamplesByAddress& samples, topology::SampleTime now);

/// True if the primary lists a synchronous standby of this name.
bool waits_for(const MemberStatus& primary, std::string_view standby);

}  // namespace patroni
