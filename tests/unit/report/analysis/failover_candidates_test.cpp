#include "report/analysis/failover_candidates.hpp"

#include "codec/json.hpp"
#include "observe/member_notes.hpp"
#include "report/cluster_notes.hpp"
#include "unit/report/picture.hpp"

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

MemberHealth standby(const std::string& name) {
    MemberHealth member;
    member.name = name;
    member.role = Role::replica;
    member.role_source = FactSource::live;
    member.state = "running";
    member.received_lsn = Lsn(1000);
    return member;
}

/// With this published position of the last leader.
void judge(ClusterStatus& cluster, Lsn published) {
    Cluster stored;
    stored.leader_lsn = published;
    report::check_candidates(cluster, observe::PublishedView(stored), 1048576);
}

std::string obstacle(MemberHealth member, ClusterStatus cluster = {}) {
    cluster.members.push_back(std::move(member));
    report::check_candidates(cluster, {}, 1048576);
    const MemberHealth& judged = cluster.members.back();
    EXPECT_EQ(judged.can_take_over, judged.obstacle.empty());
    return judged.obstacle;
}

TEST(FailoverCandidates, HasPatronisReasons) {
    EXPECT_EQ(obstacle(standby("pg2")), "");
    MemberHealth member = standby("pg2");
    member.tags = Value::object({{"nofailover", true}});
    EXPECT_EQ(obstacle(member), "has the nofailover tag");
    member.tags = Value::object({{"nofailover", false}, {"failover_priority", 0}});
    EXPECT_EQ(obstacle(member), "") << "where nofailover is set, it counts alone";
    member.tags = Value::object({{"failover_priority", 0}});
    EXPECT_EQ(obstacle(member), "has the nofailover tag");
    member.tags = Value::object({{"nofailover", "false"}});
    EXPECT_EQ(obstacle(member), "has the nofailover tag") << "a text is true for Python";
    member = standby("pg2");
    member.lag_bytes = 48'000'000;
    EXPECT_EQ(obstacle(member), "is 45 MB behind (limit 1.0 MB)");
    member.watchdog_failed = true;
    EXPECT_EQ(obstacle(member), "has no working watchdog");
    member.state = "starting";
    EXPECT_EQ(obstacle(member), "has no running PostgreSQL");
    member.role_source = FactSource::dcs;
    EXPECT_EQ(obstacle(member), "is not responding");
}

TEST(FailoverCandidates, SynchronousModeNeedsASynchronousStandby) {
    ClusterStatus cluster;
    cluster.sync.emplace().standbys = {"pg2"};
    EXPECT_EQ(obstacle(standby("pg2"), cluster), "");
    EXPECT_EQ(obstacle(standby("pg3"), cluster), "is not synchronous");
    cluster.sync->leader = "PG1";
    EXPECT_EQ(obstacle(standby("pg1"), cluster), "") << "the last leader may come back";
    cluster.sync->standbys.clear();
    EXPECT_EQ(obstacle(standby("pg2"), cluster), "is not synchronous")
        << "the leader wrote alone for a while: Patroni lets nobody else lead";
}

TEST(FailoverCandidates, QuorumModeNeedsEnoughVotes) {
    ClusterStatus cluster;
    cluster.primary = "pg1";
    cluster.sync = SyncSummary{true, "pg1", {"pg2", "pg3"}, 1};
    cluster.members = {standby("pg1"), standby("pg3")};
    EXPECT_EQ(obstacle(standby("pg2"), cluster), "");
    cluster.members[1].role_source = FactSource::dcs;
    EXPECT_EQ(obstacle(standby("pg2"), cluster), "would have too few votes for the quorum");
}

/// The DCS does not respond, but `synchronous_mode` is known from an earlier run.
Picture without_store(const char* mode) {
    Picture picture;
    picture.answers("pg1", primary_at(1000)).answers("pg2", replica_at(1000, 1000));
    picture.answers("pg3", replica_at(1000, 1000));
    picture.discovery.source = "etcd3";
    picture.discovery.is_remembered = true;
    picture.discovery.configs["demo"] = codec::parse_json(mode).value();
    return picture;
}

TEST(FailoverCandidates, SynchronousStandbysFromThePrimary) {
    auto picture = without_store(R"({"synchronous_mode": true})");
    picture.observations[0].answer->replication = {
        {"pg2", "replicator", "127.0.0.2", "streaming", "sync", 1},
        {"pg3", "replicator", "127.0.0.3", "streaming", "async", 0}};
    auto cluster = picture.only();
    EXPECT_EQ(row(cluster, "pg2").can_take_over, true);
    EXPECT_EQ(row(cluster, "pg3").obstacle, "is not synchronous");

    picture.observations[0].answer = Error{.kind = ErrorKind::connect_refused};
    picture.overview(1,
                     Error{.kind = ErrorKind::reset});  // For this response Patroni needs the DCS.
    cluster = picture.only();
    EXPECT_EQ(row(cluster, "pg2").obstacle, "may not be synchronous");
    EXPECT_EQ(row(cluster, "pg3").obstacle, "may not be synchronous");
    picture.observations[1].answer->sync_standby = true;
    cluster = picture.only();
    EXPECT_EQ(row(cluster, "pg2").can_take_over, true);
    EXPECT_EQ(row(cluster, "pg3").obstacle, "is not synchronous");

    picture = without_store(R"({"synchronous_mode": false})");
    EXPECT_EQ(row(picture.only(), "pg3").can_take_over, true);
}

TEST(FailoverCandidates, QuorumDecidesWithoutLeader) {
    ClusterStatus cluster;
    cluster.sync = SyncSummary{true, "pg1", {"pg2", "pg3"}, 1};
    cluster.members = {standby("pg2"), standby("pg3")};
    EXPECT_EQ(obstacle(standby("pg4"), cluster), "");
    cluster.members.pop_back();
    EXPECT_EQ(obstacle(standby("pg4"), cluster), "would have too few votes for the quorum");
    cluster.members.clear();
    EXPECT_EQ(obstacle(standby("pg1"), cluster), "") << "the last leader needs nobody";
}

TEST(FailoverCandidates, LagFromThePublishedPosition) {
    ClusterStatus cluster;
    MemberHealth member = standby("pg2");
    member.received_lsn = Lsn(100'000'000);
    member.lag_bytes = 5'000'000;  // The primary writes very fast.
    cluster.members = {member};
    judge(cluster, Lsn(100'000'000));
    EXPECT_EQ(cluster.members[0].obstacle, "");
    cluster.members[0].lag_bytes.reset();  // It is on another timeline.
    judge(cluster, Lsn(200'000'000));
    EXPECT_EQ(cluster.members[0].obstacle, "is 95 MB behind (limit 1.0 MB)");
}

/// Patroni logs "Primary (pg1) is still alive" and does not acquire the lock.
TEST(FailoverCandidates, WaitsForASecondPrimary) {
    ClusterStatus cluster;
    cluster.lock_holder = "pg2";
    cluster.primaries_seen = {"pg1", "pg2"};
    cluster.members = {standby("pg1"), standby("pg2"), standby("pg3")};
    cluster.members[0].role = cluster.members[1].role = Role::primary;
    const MemberHealth& third = cluster.members[2];
    judge(cluster, Lsn(1000));
    EXPECT_EQ(third.obstacle, "") << "no Patroni knows of pg1, whose key has ended";
    EXPECT_TRUE(third.takes_over);
    Cluster stored;
    stored.members.emplace_back().name = "pg1";
    report::check_candidates(cluster, observe::PublishedView(stored), 1048576);
    EXPECT_EQ(third.obstacle, "is waiting until pg1, a second primary, has stopped");
    EXPECT_FALSE(third.takes_over);
    cluster.members[0].tags = Value::object({{"nofailover", true}});
    report::check_candidates(cluster, observe::PublishedView(stored), 1048576);
    EXPECT_EQ(third.obstacle, "") << "Patroni asks only who could lead";
}

TEST(FailoverCandidates, LeaderIsNoCandidate) {
    ClusterStatus cluster;
    cluster.primary = "pg1";
    cluster.members = {standby("pg1")};
    report::check_candidates(cluster, {}, 1048576);
    EXPECT_FALSE(cluster.members[0].can_take_over);
}

/// pg2 is in the east. pg3 and pg4 are in the west, and pg4 has the highest priority.
class FailoverWithSites : public ::testing::Test {
protected:
    FailoverWithSites() {
        for (const auto& [name, site] :
             {std::pair("pg2", "east"), {"pg3", "west"}, {"pg4", "west"}}) {
            MemberHealth& member = cluster.members.emplace_back(standby(name));
            member.patroni_version = "5.0.0";
            observe::set_notes(member, {.site = site});
        }
        cluster.members[2].tags = Value::object({{"failover_priority", 2}});
        stored.current_site = "east";
    }
    std::string next(const observe::PublishedView& published) {
        report::check_candidates(cluster, published, 1048576);
        return report::next_leader_names(cluster);
    }
    std::string next() { return next(observe::PublishedView(stored)); }

    ClusterStatus cluster;
    Cluster stored;
};

TEST_F(FailoverWithSites, PrefersWalThenTheCurrentSiteThenThePriority) {
    EXPECT_EQ(next(), "pg2");
    stored.current_site = "north";
    EXPECT_EQ(next(), "pg4");
    stored.current_site = "east";
    cluster.members[1].received_lsn = Lsn(1001);
    EXPECT_EQ(next(), "pg3");
}

TEST_F(FailoverWithSites, FollowsARequestForASite) {
    stored.waiting_switchover = ScheduledSwitchover{"", "pg1", {}, "west"};
    EXPECT_EQ(next(), "pg4");
    stored.current_site = "west";
    stored.waiting_switchover->site = "north";
    EXPECT_EQ(next(), "pg2");
}

TEST_F(FailoverWithSites, NamesTheBestOfEachSiteWithoutTheDcsAndTheLeader) {
    EXPECT_EQ(next({}), "pg2 or pg4");
    cluster.lock_holder = "pg1";
    observe::set_notes(cluster.members.emplace_back(), {.site = "east"});
    cluster.members.back().name = "pg1";
    EXPECT_EQ(next({}), "pg2");
}

TEST_F(FailoverWithSites, DoesNotWaitForADivergedMember) {
    stored.config = Value::object({{"check_timeline", true}});
    stored.timeline = 3;
    cluster.members[0].timeline = 2;
    cluster.members[1].timeline = cluster.members[2].timeline = 3;
    EXPECT_EQ(next(), "pg4");
}

TEST_F(FailoverWithSites, AnEarlierPatroniIgnoresThem) {
    cluster.members[2].patroni_version = "4.1.6";
    observe::set_notes(cluster.members[2], {});
    EXPECT_EQ(next(), "pg2 or pg4");
}

class OverduePromotion : public ::testing::Test {
protected:
    OverduePromotion() {
        cluster.lock_source = FactSource::dcs;
        cluster.members = {standby("pg2")};
        cluster.members[0].observed_at = now;
    }
    /// `seconds` ago, an earlier report found the promotion due.
    ClusterStatus checked(std::optional<int> seconds = std::nullopt) const {
        ClusterStatus result = cluster;
        report::check_candidates(result, {}, 1048576);
        report::check_promotion(result, observe::PublishedView(stored),
                                seconds ? std::optional(ago(*seconds)) : std::nullopt);
        return result;
    }
    bool is_overdue(std::optional<int> seconds = std::nullopt) const {
        return checked(seconds).has_problem(problem_kind::promotion_overdue);
    }
    WallTime ago(int seconds) const { return now - std::chrono::seconds(seconds); }

    const WallTime now{std::chrono::hours(500'000)};
    ClusterStatus cluster;
    Cluster stored;
};

TEST_F(OverduePromotion, NeedsTwoHaLoopsAndTheirRetries) {
    EXPECT_EQ(report::promotion_due_since(checked()), now);
    EXPECT_FALSE(is_overdue(30));
    EXPECT_TRUE(is_overdue(31));
    EXPECT_EQ(report::forecast_failover(checked(31)).text,
              "Patroni should have promoted pg2 by now");
    cluster.promoted_at = ago(20);
    EXPECT_FALSE(is_overdue(600)) << "this is another outage";
}

TEST_F(OverduePromotion, AllowsForTheBackoffOfReplicas) {
    stored.config = Value::object({{"primary_race_backoff", 60}});
    EXPECT_FALSE(is_overdue(90));
    EXPECT_TRUE(is_overdue(91));
    cluster.lock_holder = "pg1";
    report::check_candidates(cluster, observe::PublishedView(stored), 1048576);
    const auto forecast = report::forecast_failover(cluster);
    EXPECT_EQ(forecast.within, std::chrono::seconds(90));
    EXPECT_TRUE(forecast.text.ends_with("delays the promotion by up to 60 s")) << forecast.text;
}

TEST_F(OverduePromotion, KubernetesShowsWhenTheLockHasExpired) {
    stored.lock_expired_at = ago(1200);
    EXPECT_TRUE(is_overdue());
    cluster.members[0].postmaster_start_time = Timestamp::parse(to_iso(ago(5)));
    EXPECT_FALSE(is_overdue()) << "the candidate has only just started";
}

TEST_F(OverduePromotion, AFailedAttemptDoesNotRestartTheTime) {
    cluster.lock_holder = "pg2";
    EXPECT_FALSE(is_overdue(600)) << "it may be replaying its WAL";
    EXPECT_EQ(report::promotion_due_since(checked(600)), ago(600));
}

TEST_F(OverduePromotion, IsNotDueWithoutAnAutomaticFailover) {
    cluster.paused = true;
    EXPECT_FALSE(report::promotion_due_since(checked(600)));
    cluster.paused = false;
    cluster.problems = {{problem_kind::store_unseen, "", ""}};
    EXPECT_FALSE(report::promotion_due_since(checked(600)));
}

TEST(FailoverDescription, DescribesTheFailover) {
    ClusterStatus cluster;
    cluster.lock_source = FactSource::dcs;
    cluster.members = {standby("pg2"), standby("pg3")};
    cluster.members[1].tags = Value::object({{"nofailover", true}});
    report::check_candidates(cluster, {}, 1048576);
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "Patroni will promote pg2 in its next HA loop. If that does not happen, patctl "
              "doctor shows why");
    cluster.lock_holder = "pg1";
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "Patroni will promote pg2 when the leader lock expires (within 30 s)");
    cluster.paused = true;
    report::check_candidates(cluster, {}, 1048576);
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "no automatic failover while the cluster is paused; pg2 could take over");
    cluster.members.erase(cluster.members.begin());
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "no failover candidate: pg3 has the nofailover tag");
    cluster.problems.push_back({"store_unseen", "", ""});
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "no failover until Patroni reaches the DCS again");
}

TEST(FailoverDescription, PromisesNothingWhileReplicasStreamFromAnUnlistedServer) {
    ClusterStatus cluster;
    cluster.lock_source = FactSource::dcs;
    cluster.members = {standby("pg2")};
    cluster.members[0].replication_state = "streaming";
    report::check_candidates(cluster, {}, 1048576);
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "replicas are still streaming, so the last leader may accept writes. Patroni can "
              "promote pg2 only if that leader no longer responds as primary");
}

TEST(FailoverDescription, HasATimeOnlyForAPromotionThatWillHappen) {
    ClusterStatus cluster;
    cluster.lock_source = FactSource::dcs;
    cluster.members = {standby("pg2")};
    report::check_candidates(cluster, {}, 1048576);
    EXPECT_EQ(report::forecast_failover(cluster).within, std::chrono::seconds(0));
    cluster.lock_holder = "pg1";
    EXPECT_EQ(report::forecast_failover(cluster).within, cluster.ttl);
    cluster.problems = {{problem_kind::store_silent, "", ""}};
    EXPECT_FALSE(report::forecast_failover(cluster).within);
}

TEST(FailoverDescription, WaitsForAStartingLeader) {
    ClusterStatus cluster;
    cluster.lock_source = FactSource::dcs;
    cluster.lock_holder = "pg1";
    cluster.members = {standby("pg1"), standby("pg2")};
    cluster.members[0].role = Role::primary;
    cluster.members[0].state = "starting";
    report::check_candidates(cluster, {}, 1048576);
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "Patroni will promote pg2 only if one start takes more than 300 s "
              "(primary_start_timeout). Each crash restarts that time");
    cluster.primary_start_timeout = std::chrono::seconds(0);
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "Patroni will promote pg2 in its next HA loop (primary_start_timeout is 0)");
    cluster.members[0].patroni_version = "0.90";  // Without this setting.
    EXPECT_EQ(report::forecast_failover(cluster).text,
              "Patroni will promote pg2 when the leader lock expires (within 30 s)");
}

}  // namespace
}  // namespace patroni::testing
