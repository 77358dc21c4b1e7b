#include "observe/replica_sampler.hpp"

namespace patroni::topology {

ReplicaSample ReplicaSample::of(const MemberStatus& response) {
    return {.received = response.standby_position(),
            .replayed = response.replayed_location,
            .is_replay_paused = response.replay_paused == true};
}

void ReplicaPositions::add(const ReplicaSample& sample, SampleTime taken_at) {
    if (sample.received && received.accepts(taken_at)) {
        received.add(*sample.received, taken_at);
    }
    if (sample.replayed && replayed.accepts(taken_at)) {
        replayed.add(*sample.replayed, taken_at);
        last_replay = sample;
    }
}

bool ReplicaPositions::lacks_replay() const {
    if (last_replay.is_replay_paused) {
        return replayed.lsn < received.lsn;
    }
    return has_wal_to_replay(received.lsn, replayed.lsn);
}

Movement ReplicaPositions::receipt(const LeaderTrail& leader,
                                   std::chrono::milliseconds still_time) const {
    return movement_of(received, leader, still_time);
}

Movement ReplicaPositions::replay(const LeaderTrail& leader,
                                  std::chrono::milliseconds still_time) const {
    if (replayed.lsn && !lacks_replay()) {
        return Movement::keeps_pace;
    }
    return movement_of(replayed, leader, still_time);
}

}  // namespace patroni::topology
