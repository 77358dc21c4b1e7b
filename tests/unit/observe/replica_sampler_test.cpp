#include "observe/replica_sampler.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>

namespace patroni::observe {
namespace {

using namespace std::chrono_literals;

class SampledReplica : public ::testing::Test {
protected:
    SampledReplica() { samples_.add_leader(Lsn(k_end), at(0s)); }

    static SampleTime at(std::chrono::seconds time) { return SampleTime(1h + time); }
    Movement receive(std::uint64_t position, std::chrono::seconds time) {
        samples_.add({.received = Lsn(position)}, at(time));
        return samples_.receipt(k_stall_time).movement;
    }

    static constexpr std::uint64_t k_end = 8192;  // A whole page.
    ReplicaSampler samples_;
};

// After a restart, a standby reports 0 and then the start of its WAL segment.
TEST_F(SampledReplica, MakesNoProgressByReturningFromARestart) {
    receive(4000, 0s);
    receive(0, 1s);
    EXPECT_EQ(receive(3000, 2s), Movement::stands_still);
    EXPECT_TRUE(samples_.receives_nothing_since(at(0s)));
    receive(4001, 3s);
    EXPECT_FALSE(samples_.receives_nothing_since(at(0s)));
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
    samples_.add({Lsn(k_end), Lsn(k_end - 100)}, at(0s));
    EXPECT_EQ(samples_.replay(k_stall_time).movement, Movement::keeps_pace);
    samples_.add({Lsn(k_end), Lsn(k_end - 100), true}, at(2s));
    EXPECT_EQ(samples_.replay(k_stall_time).movement, Movement::stands_still);
}

}  // namespace
}  // namespace patroni::observe
