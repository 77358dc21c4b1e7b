// A delayed replica without a stream, in a status, in the published state and in a Monitor.
#include "observe/live_replicas.hpp"
#include "report/published_health.hpp"
#include "report/standby_progress.hpp"
#include "unit/report/analysis/two_members.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing::cluster_problems {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// The replica is on timeline 1, which has ended at 5000. It has received all of that.
class DelayedReplica : public ::testing::Test {
protected:
    DelayedReplica() {
        primary_.postmaster_start_time = Timestamp::parse("2026-01-01 08:00:00+00:00");
        replica_.postmaster_start_time = Timestamp::parse("2026-01-01 09:00:00+00:00");
        replica_.replayed_timestamp = Timestamp::parse("2026-01-01 10:00:00+00:00");
        replica_.tags = Value::object({{"nofailover", true}, {"noloadbalance", true}});
        replica_.server_version = 150018;
        replica_.replication_state.reset();
    }

    Cluster keys() const {
        PublishedMember leader = published("p", Role::primary);
        leader.timeline = primary_.timeline;
        PublishedMember key = published("r", Role::replica, 0);
        key.state = "in archive recovery";
        key.tags = replica_.tags;
        key.timeline = replica_.timeline;
        key.position = replica_.standby_position();
        key.replay_lsn = replica_.replayed_location;
        key.receive_lsn = has_connected_ ? replica_.received_location : std::nullopt;
        Cluster cluster = stored({leader, key}, "p");
        cluster.leader_lsn = primary_.location;
        cluster.keys["history"].value = history_;
        return cluster;
    }

    ClusterStatus status() const {
        Picture picture;
        picture.answers("p", primary_).answers("r", replica_).store(keys());
        return picture.only();
    }

    std::vector<std::string> faults() const { return row(status(), "r").reasons; }

    ReplicaProgress progress_in_monitor() const {
        observe::LiveReplicas replicas;
        const observe::SampleTime now(std::chrono::hours(1));
        replicas.on_keys(keys(), now);
        std::vector<TopologyMember> members(1);
        members[0].name = "r";
        members[0].role = Role::replica;
        members[0].tags = replica_.tags;
        replicas.judge(members, observe::LiveReplicas::Leader::works, now);
        return members[0].progress;
    }

    /// For the cases that the keys alone show.
    void expect_healthy(bool is_healthy) const {
        EXPECT_EQ(faults().empty(), is_healthy) << ::testing::PrintToString(faults());
        EXPECT_EQ(report::published_problems(keys()).empty(), is_healthy);
        EXPECT_EQ(progress_in_monitor() == ReplicaProgress::follows, is_healthy);
    }

    MemberStatus primary_ = primary_at(90'000'000, 2);
    MemberStatus replica_ = of_version(replica_at(5000, 1000), "4.1.6");
    std::string history_ = R"([[1, 5000, "no recovery target specified"]])";
    bool has_connected_ = true;
};

TEST_F(DelayedReplica, WaitsOnItsOldTimeline) {
    expect_healthy(true);
    const ClusterStatus cluster = status();
    const MemberHealth member = row(cluster, "r");
    EXPECT_EQ(member.lag_bytes, 89'995'000U);
    EXPECT_FALSE(report::lacks_wal(member, cluster));
    EXPECT_FALSE(report::may_receive_wal(member));
}

TEST_F(DelayedReplica, FindsTheHistoryWithoutTheDcs) {
    Picture picture;
    picture.answers("p", primary_).answers("r", replica_).overview(0, overview_of(keys().members));
    EXPECT_FALSE(row(picture.only(), "r").healthy);
    picture.overviews[0].history.emplace_back().timeline = 1;
    picture.overviews[0].history[0].lsn = Lsn(5000);
    EXPECT_THAT(row(picture.only(), "r").reasons, IsEmpty());
}

TEST_F(DelayedReplica, NeedsBothTags) {
    replica_.tags = Value::object({{"nofailover", true}});
    expect_healthy(false);
}

TEST_F(DelayedReplica, MustNotHaveWalBeyondTheSwitchPoint) {
    replica_.received_location = Lsn(5100);
    primary_.postmaster_start_time = Timestamp::parse("2026-01-01 11:00:00+00:00");
    expect_healthy(false);
}

TEST_F(DelayedReplica, MayHaveTheStartOfADroppedRecord) {
    replica_.received_location = Lsn(2 * 1024 * 1024);
    history_ = R"([[1, 2097000, "no recovery target specified"]])";
    expect_healthy(true);
}

TEST_F(DelayedReplica, NeedsTheHistory) {
    history_ = "[]";
    expect_healthy(false);
}

TEST_F(DelayedReplica, MustConnectWhenItHasReplayedEverything) {
    replica_.replayed_location = replica_.received_location;
    expect_healthy(false);
}

TEST_F(DelayedReplica, WaitsAfterItsOwnRestart) {
    replica_.received_location = replica_.replayed_location;
    has_connected_ = false;
    expect_healthy(true);
    primary_.timeline = 1;
    expect_healthy(true);
}

TEST_F(DelayedReplica, WaitsOnTheSameTimelineOnlyAfterARestartOfTheLeader) {
    primary_.timeline = 1;
    expect_healthy(false);
    primary_.postmaster_start_time = Timestamp::parse("2026-01-01 11:00:00+00:00");
    EXPECT_THAT(faults(), IsEmpty());
    primary_.location = Lsn(4000);  // It was restored from a backup.
    EXPECT_THAT(faults(), ElementsAre("not_streaming"));
}

TEST_F(DelayedReplica, MustNotBePaused) {
    replica_.replay_paused = true;
    EXPECT_THAT(faults(), ElementsAre("replay_paused"));
}

TEST(ReplicaBehindADelayedOne, StandsStillWhileThatWaits) {
    EXPECT_EQ(observe::limited_by_upstream(ReplicaProgress::follows, {.is_waiting = true}),
              ReplicaProgress::stands_still);
}

}  // namespace
}  // namespace patroni::testing::cluster_problems
