#include "observe/replica_sampler.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>

namespace patroni::topology {
namespace {

using namespace std::chrono_literals;

class SampledReplica : public ::testing::Test {
protected:
    SampledReplica() { leader_.add(Lsn(k_end), at(0s)); }

    static SampleTime at(std::chrono::seconds time) { return SampleTime(1h + time); }
    Movement receive(std::uint64_t position, std::chrono::seconds time) {
        positions_.add({.received = Lsn(position)}, at(time));
        return positions_.receipt(leader_, k_stall_time);
    }

    static constexpr std::uint64_t k_end = 8192;  // A whole page.
    LeaderTrail leader_;
    ReplicaPositions positions_;
};

// After a restart, a standby reports 0 and then the start of its WAL segment.
TEST_F(SampledReplica, MakesNoProgressByReturningFromARestart) {
    receive(4000, 0s);
    receive(0, 1s);
    EXPECT_EQ(receive(3000, 2s), Movement::stands_still);
    EXPECT_FALSE(positions_.received.has_advanced_since(at(0s)));
    receive(4001, 3s);
    EXPECT_TRUE(positions_.received.has_advanced_since(at(0s)));
}

TEST_F(SampledReplica, MakesProgressAfterARewind) {
    receive(4000, 0s);
    receive(1000, 30s);
    EXPECT_EQ(receive(2000, 31s), Movement::too_slow);
}

TEST_F(SampledReplica, IgnoresAnOlderSample) {
    receive(k_end, 5s);
    EXPECT_EQ(receive(4000, 4s), Movement::keeps_pace);
}

TEST_F(SampledReplica, MayLackTheEndOfARecordUnlessItsReplayIsPaused) {
    positions_.add({Lsn(k_end), Lsn(k_end - 100)}, at(0s));
    EXPECT_EQ(positions_.replay(leader_, k_stall_time), Movement::keeps_pace);
    positions_.add({Lsn(k_end), Lsn(k_end - 100), true}, at(2s));
    EXPECT_EQ(positions_.replay(leader_, k_stall_time), Movement::stands_still);
}

}  // namespace
}  // namespace patroni::topology
