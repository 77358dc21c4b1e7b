// The health of a replica whose positions change over time.
#include "status/progress_questions.hpp"
#include "unit/report/picture.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

constexpr std::uint64_t k_bulk_bytes = 40'000'000;

class PolledReplica : public ::testing::Test {
protected:
    /// Returns the problems of a round without further requests.
    std::vector<std::string> poll(std::chrono::seconds time, std::uint64_t written,
                                  std::uint64_t received, std::uint64_t replayed) {
        MemberStatus replica = replica_at(received, replayed);
        replica.tags = tags_;
        Picture picture;
        picture.answers("p", primary_at(written)).answers("r", replica);
        questions_ = sample_replicas(picture.discovery, picture.observations, samples_,
                                     observe::SampleTime(time))
                         .size();
        return problem_kinds(picture.only());
    }

    Value tags_;
    SamplesByAddress samples_;
    std::size_t questions_ = 0;
};

TEST_F(PolledReplica, CostsNoRequestWhileItHasEverything) {
    EXPECT_THAT(poll(0s, 500, 500, 500), IsEmpty());
    EXPECT_EQ(questions_, 0U);
}

TEST_F(PolledReplica, StandsStillHoweverSmallTheDistance) {
    poll(0s, 501, 500, 500);
    EXPECT_EQ(questions_, 1U);
    EXPECT_THAT(poll(30s, 502, 500, 500), ElementsAre("not_streaming r"));
    EXPECT_EQ(questions_, 0U);
}

TEST_F(PolledReplica, DoesNotStandStillBecauseThePrimaryWasIdle) {
    poll(0s, 500, 500, 500);
    EXPECT_THAT(poll(30s, 600, 500, 500), IsEmpty());
    EXPECT_EQ(questions_, 1U);
}

TEST_F(PolledReplica, KeepsPaceWithABulkLoad) {
    poll(0s, 2 * k_bulk_bytes, k_bulk_bytes, 1);
    EXPECT_THAT(poll(2s, 4 * k_bulk_bytes, 3 * k_bulk_bytes, 2 * k_bulk_bytes), IsEmpty());
    EXPECT_EQ(questions_, 0U);
}

TEST_F(PolledReplica, IsBehindIfItOnlyAdvances) {
    poll(0s, k_bulk_bytes, 500, 500);
    EXPECT_THAT(poll(2s, k_bulk_bytes, 600, 600), Contains("lagging r"));
    EXPECT_EQ(questions_, 0U);
}

TEST_F(PolledReplica, ProvesNothingByProgressLongAgo) {
    poll(0s, 600, 500, 500);
    poll(1h, 900, 700, 700);
    EXPECT_EQ(questions_, 1U);
}

TEST_F(PolledReplica, MayStopItsReplayOnlyIfItIsDelayed) {
    poll(0s, 600, 600, 500);
    EXPECT_THAT(poll(2s, 700, 700, 500), ElementsAre("replay_lag r"));
    tags_ = Value::object({{"nofailover", true}, {"noloadbalance", true}});
    EXPECT_THAT(poll(4s, 800, 800, 500), IsEmpty());
    EXPECT_EQ(questions_, 0U);
}

TEST(CloseReplica, MustProveItsPaceOnlyBeyondTheLimitOfItsCluster) {
    const auto questions_with = [](std::int64_t limit) {
        Cluster cluster =
            stored({published("p", Role::primary), published("r", Role::replica)}, "p");
        cluster.config = Value::object({{"maximum_lag_on_failover", limit}});
        MemberStatus replica = replica_at(1000, 1000);
        replica.replayed_timestamp.emplace().time = WallTime();
        Picture picture;
        picture.answers("p", primary_at(600'000)).answers("r", replica).store(cluster);
        picture.observations[1].at = WallTime();  // So it has just replayed a commit.
        SamplesByAddress samples;
        return sample_replicas(picture.discovery, picture.observations, samples, {}).size();
    };
    EXPECT_EQ(questions_with(262'144), 1U);
    EXPECT_EQ(questions_with(1'048'576), 0U);
}

MemberStatus standby_leader_at(std::uint64_t received, std::uint64_t replayed) {
    MemberStatus leader = replica_at(received, replayed);
    leader.role = Role::standby_leader;
    return leader;
}

class PolledStandbyLeader : public ::testing::Test {
protected:
    std::vector<std::string> poll(std::chrono::seconds time, std::uint64_t received,
                                  std::uint64_t replayed) {
        Cluster cluster = stored({published("s", Role::standby_leader)}, "s");
        cluster.standby_cluster = true;
        cluster.config = Value::object({{"standby_cluster", upstream_}});
        Picture picture;
        picture.answers("s", standby_leader_at(received, replayed)).store(cluster);
        sample_replicas(picture.discovery, picture.observations, samples_,
                        observe::SampleTime(time));
        return problem_kinds(picture.only());
    }

    Value upstream_ = Value::object({{"host", "elsewhere"}});
    SamplesByAddress samples_;
};

TEST_F(PolledStandbyLeader, MustReplayWhatItHasReceived) {
    poll(0s, 600, 500);
    EXPECT_THAT(poll(2s, 700, 500), ElementsAre("replay_lag s"));
    EXPECT_THAT(poll(4s, 800, 800), IsEmpty());
}

TEST_F(PolledStandbyLeader, KeepsPaceWithABulkLoad) {
    poll(0s, k_bulk_bytes, 1);
    EXPECT_THAT(poll(2s, 3 * k_bulk_bytes, 2 * k_bulk_bytes), IsEmpty());
}

TEST_F(PolledStandbyLeader, MayBeDelayedOnPurpose) {
    upstream_.set("recovery_min_apply_delay", "1h");
    poll(0s, k_bulk_bytes, 500);
    EXPECT_THAT(poll(2s, k_bulk_bytes, 500), IsEmpty());
}

class ReplicaWithoutTimeline : public ::testing::Test {
protected:
    ClusterStatus status_with_key_on(std::optional<std::int64_t> timeline) {
        cluster_.members.back().timeline = timeline;
        MemberStatus replica = replica_at(1000, 1000);
        replica.timeline.reset();
        return Picture()
            .answers("p", primary_at(1000))
            .answers("r", replica)
            .store(cluster_)
            .only();
    }

    Cluster cluster_ = stored({published("p", Role::primary), published("r", Role::replica)}, "p");
};

TEST_F(ReplicaWithoutTimeline, IsJudgedByItsMemberKey) {
    const ClusterStatus status = status_with_key_on(1);
    EXPECT_THAT(problem_kinds(status), IsEmpty());
    EXPECT_EQ(row(status, "r").lag_bytes, 0U);
    EXPECT_THAT(problem_kinds(status_with_key_on(2)), Contains("other_timeline r"));
    EXPECT_THAT(problem_kinds(status_with_key_on(std::nullopt)), Contains("not_streaming r"));
}

TEST_F(ReplicaWithoutTimeline, IsNoCandidateWithCheckTimeline) {
    cluster_.config = Value::object({{"check_timeline", true}});
    cluster_.timeline = 1;
    EXPECT_EQ(row(status_with_key_on(1), "r").can_take_over, false);
}

TEST(StandbyLeader, ThatReadsAnArchiveCanReportAnOldTimeline) {
    MemberStatus leader = standby_leader_at(1000, 1000);
    const auto problems = [&] {
        return problem_kinds(
            Picture().answers("s", leader).answers("r", replica_at(1000, 1000, 2)).only());
    };
    EXPECT_THAT(problems(), Contains("other_timeline r"));
    leader.replication_state = "in archive recovery";
    EXPECT_THAT(problems(), IsEmpty());
}

TEST(CascadingReplica, IsOnlyAsHealthyAsItsUpstream) {
    MemberStatus middle = replica_at(1000, 1000);
    MemberStatus last = middle;
    last.tags = Value::object({{"replicatefrom", "m"}});
    const auto reasons = [&] {
        Picture picture;
        picture.answers("p", primary_at(1000)).answers("m", middle).answers("r", last);
        return row(picture.only(), "r").reasons;
    };
    EXPECT_THAT(reasons(), IsEmpty());
    middle.replay_paused = true;
    EXPECT_THAT(reasons(), IsEmpty());
    middle.replication_state = "in archive recovery";
    EXPECT_THAT(reasons(), ElementsAre("not_streaming"));
}

}  // namespace
}  // namespace patroni::testing
