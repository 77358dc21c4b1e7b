// The age of a replica's data. Each position is the second in which the primary has written it.
#include "observe/replica_sampler.hpp"

#include <patroni/status.hpp>

#include <gtest/gtest.h>

namespace patroni::observe {
namespace {

using namespace std::chrono_literals;
using std::chrono::seconds;

class AgeOfAReplica : public ::testing::Test {
protected:
    static SampleTime at(seconds time) { return SampleTime(10h + time); }
    static Lsn written_at(seconds time) {
        return Lsn(static_cast<std::uint64_t>(100 * (10h + time).count() + 1));
    }

    /// Both respond at `now`. The arguments are the times of the last commits.
    void poll(seconds now, seconds written, seconds replayed, bool has_timestamp = true) {
        samples_.add_leader(written_at(written), at(now));
        ReplicaSample sample{written_at(written), written_at(replayed), false, true};
        if (has_timestamp) {
            sample.commit_age = now - replayed;
        }
        samples_.add(sample, at(now));
    }

    std::string text() const {
        MemberHealth member;
        set_age(member, samples_.age());
        return age_text(member);
    }

    ReplicaSampler samples_;
};

TEST_F(AgeOfAReplica, IsZeroHoweverLongThePrimaryIsIdle) {
    poll(1h, 0s, 0s);
    EXPECT_EQ(text(), "0 s");
}

TEST_F(AgeOfAReplica, DoesNotIncludeTheIdleTimeBeforeAWrite) {
    poll(40s, 0s, 0s);
    poll(41s, 41s, 0s);
    poll(42s, 41s, 0s);
    EXPECT_EQ(samples_.age().at_least, 1s);
    EXPECT_EQ(samples_.age().at_most, 2s);
}

TEST_F(AgeOfAReplica, HasOnlyAnUpperBoundInTheFirstSample) {
    poll(42s, 41s, 0s);
    EXPECT_EQ(text(), "up to 42 s");
    EXPECT_TRUE(samples_.age().lacks_earlier_wal);
}

TEST_F(AgeOfAReplica, IsUnknownWithoutATimestampOrALeader) {
    samples_.add({written_at(0s), written_at(0s)}, at(0s));
    EXPECT_EQ(text(), "");
    poll(42s, 41s, 0s, false);
    EXPECT_EQ(text(), "");
    poll(50s, 41s, 0s, false);
    EXPECT_EQ(text(), "at least 8 s");
}

TEST_F(AgeOfAReplica, FollowsAConstantDelay) {
    for (seconds now = 0s; now <= 1h; ++now) {
        poll(now, now, now - 15s, false);
    }
    EXPECT_NEAR(static_cast<double>(samples_.age().at_least.count()), 14'000, 2000);
    EXPECT_EQ(text(), "15 s");
}

TEST_F(AgeOfAReplica, StaysExactWhileItStandsStillForHours) {
    for (seconds now = 0s; now <= 5h; now += 5s) {
        poll(now, now, std::min<seconds>(now, 1h), false);
    }
    EXPECT_EQ(samples_.age().at_least, 4h - 5s);
    EXPECT_EQ(samples_.age().at_most, 4h);
}

TEST_F(AgeOfAReplica, IgnoresAnIncompleteLastRecord) {
    for (const seconds now : {0s, 18s}) {
        samples_.add_leader(Lsn(8192), at(now));
        samples_.add({Lsn(8192), Lsn(8184), false, true, 81s}, at(now));
    }
    EXPECT_EQ(text(), "0 s");
}

TEST_F(AgeOfAReplica, GrowsByAMemberKeyWithOnlyTheReceivedPosition) {
    poll(0s, 0s, 0s);
    samples_.add_leader(written_at(10s), at(10s));
    samples_.confirm_received(at(80s));
    EXPECT_EQ(samples_.age().at_least, 70s);
    EXPECT_EQ(samples_.age().at_most, 80s);
}

}  // namespace
}  // namespace patroni::observe
