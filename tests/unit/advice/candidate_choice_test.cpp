#include "advice/candidate_choice.hpp"

#include "advice/next_commands.hpp"
#include "observe/member_notes.hpp"

#include <gmock/gmock.h>

namespace patroni::testing {
namespace {

using ::testing::HasSubstr;

MemberHealth successor(std::string name, bool waits_for_more_connections) {
    MemberHealth member;
    member.name = std::move(name);
    member.role = Role::replica;
    member.can_take_over = true;
    if (waits_for_more_connections) {
        member.pending_restart_reason = Value::object(
            {{"max_connections", Value::object({{"old_value", "40"}, {"new_value", "90"}})}});
    }
    return member;
}

TEST(ChooseCandidate, PrefersAMemberThatStopsNoStandby) {
    ClusterStatus cluster;
    cluster.members = {successor("pg1", false), successor("pg2", true)};
    EXPECT_EQ(advice::choose_candidate(cluster).value().name, "pg2");
    EXPECT_EQ(advice::standby_with_lower_limits(cluster, cluster.members[0]), "pg2");
}

TEST(ChooseCandidate, NeverTakesAPodThatIsBeingDeleted) {
    ClusterStatus cluster;
    cluster.members = {successor("pg1", false), successor("pg2", false)};
    cluster.members[0].pod.emplace().state = "Terminating";
    EXPECT_EQ(advice::choose_candidate(cluster).value().name, "pg2");
    cluster.members.pop_back();
    EXPECT_FALSE(advice::choose_candidate(cluster));
}

TEST(ChooseCandidate, NeedsAStreamingMember) {
    ClusterStatus cluster;
    cluster.members = {successor("pg1", false), successor("pg2", true)};
    cluster.members[1].reasons = {"not_streaming"};
    EXPECT_EQ(advice::choose_candidate(cluster).value().name, "pg1");
}

TEST(ChooseCandidate, WaitsForTheEndOfFailsafeMode) {
    ClusterStatus cluster;
    cluster.primary = "pg1";
    cluster.members = {successor("pg1", false), successor("pg2", false)};
    cluster.members[0].can_take_over.reset();
    observe::set_notes(cluster.members[1], {.reports_failsafe = true});
    EXPECT_THAT(advice::choose_candidate(cluster).error().message,
                HasSubstr("pg2 is still in failsafe mode"));
    cluster.primary.reset();
    EXPECT_TRUE(advice::choose_candidate(cluster)) << "writes are down anyway";
}

TEST(ChooseCandidate, PrefersAMemberThatHasLeftFailsafeMode) {
    ClusterStatus cluster;
    cluster.primary = "pg1";
    cluster.members = {successor("pg1", false), successor("pg2", false), successor("pg3", false)};
    cluster.members[0].can_take_over.reset();
    observe::set_notes(cluster.members[1], {.reports_failsafe = true});
    EXPECT_EQ(advice::choose_candidate(cluster).value().name, "pg3");
    cluster.members[2].received_lsn = Lsn(1U << 30U);
    cluster.members[2].replayed_lsn = Lsn(1U << 29U);
    EXPECT_FALSE(advice::choose_candidate(cluster)) << "it is better to wait for pg2";
}

TEST(LeaderChangeAdvice, HasNoSwitchoverUntilTheEndOfFailsafeMode) {
    ClusterStatus cluster;
    cluster.primary = "pg1";
    cluster.members = {successor("pg1", false), successor("pg2", false)};
    cluster.members[0].can_take_over.reset();
    cluster.members[1].takes_over = cluster.members[1].takes_switchover = true;
    EXPECT_THAT(advice::leader_change_advice(cluster).value().command, HasSubstr("switchover"));
    observe::set_notes(cluster.members[1], {.reports_failsafe = true});
    EXPECT_EQ(advice::leader_change_advice(cluster).value().command, "");
}

TEST(ChooseCandidate, PrefersLowReplayLag) {
    ClusterStatus cluster;
    cluster.primary = "pg1";
    cluster.members = {successor("pg1", false), successor("pg2", false), successor("pg3", false)};
    cluster.members[0].can_take_over.reset();
    cluster.members[1].received_lsn = Lsn(1U << 30U);
    cluster.members[1].replayed_lsn = Lsn(1U << 29U);
    cluster.members[1].takes_over = true;
    EXPECT_EQ(advice::choose_candidate(cluster).value().name, "pg3");
    EXPECT_EQ(cluster.heir()->name, "pg3");
    cluster.members[2].reasons = {"not_streaming"};
    EXPECT_EQ(advice::choose_candidate(cluster).value().name, "pg2") << "it loses nothing";
    // Without a leader, the receive lag is more important than the replay lag.
    cluster.members[2].reasons.clear();
    cluster.primary.reset();
    EXPECT_EQ(cluster.heir()->name, "pg2");
}

/// Few bytes can wait for long behind a query.
TEST(ReplaysLate, IsTrueForAStoppedReplay) {
    MemberHealth member;
    member.received_lsn = Lsn(1000);
    member.replayed_lsn = Lsn(900);
    EXPECT_FALSE(member.replays_late());
    member.observed_at = WallTime(std::chrono::seconds(1000));
    member.replayed_at = Timestamp::parse("1970-01-01T00:16:00Z");
    EXPECT_TRUE(member.replays_late());
    member.replayed_lsn = Lsn(1000);
    EXPECT_FALSE(member.replays_late()) << "nothing was written since";
}

/// In the middle of a switchover, or where the source is old.
TEST(CheckLeader, NeedsAPrimaryWithTheLeaderLock) {
    ClusterStatus cluster;
    cluster.members = {successor("pg1", false), successor("pg2", false)};
    cluster.primary = "pg1";
    cluster.primaries_seen = {"pg1"};
    EXPECT_TRUE(advice::check_leader(cluster)) << "nobody tells who has the lock";
    cluster.lock_source = FactSource::dcs;
    EXPECT_THAT(advice::check_leader(cluster).error().message,
                HasSubstr("pg1 is running as primary without the leader lock"));
    cluster.lock_holder = "pg2";
    EXPECT_THAT(advice::check_leader(cluster).error().message,
                HasSubstr("but pg2 has the leader lock"));
    cluster.lock_holder = "pg1";
    EXPECT_TRUE(advice::check_leader(cluster));
}

}  // namespace
}  // namespace patroni::testing
