#include "cluster_script.hpp"
#include "console/fleet/memory_codec.hpp"
#include "console/history/outage_text.hpp"
#include "console/text/words.hpp"

#include <gmock/gmock.h>

namespace console {
namespace {

using std::chrono::seconds;

class Outages : public testing::Test {
protected:
    void fail_over(const std::string& from, const std::string& to) {
        script.member(from, "replica");
        script.member(to, "primary");
        script.key("leader", to);
    }
    /// The new run knows only what was stored.
    void restart_console() {
        const std::string stored = encode(script.cluster.memory(script.now()));
        script.cluster = WatchedCluster("demo", std::nullopt);
        script.cluster.restore(decode_cluster_memory(stored));
    }
    std::vector<LeaderChange> changes() {
        return script.cluster.leadership().pop_finished_changes();
    }
    /// pg2 is the synchronous standby.
    void begin_synchronous_mode() {
        script.key("config", R"({"synchronous_mode":true})");
        script.key("sync", R"({"leader":"pg1","sync_standby":"pg2"})");
        script.advance();
    }
    void poll_each_second(int count) {
        for (int round = 0; round < count; ++round) {
            script.advance(std::chrono::seconds(1));
        }
    }
    /// Returns since when writes are down.
    patroni::WallTime kill_paused_primary() {
        script.key("config", R"({"pause":true,"ttl":20})");
        script.stop_streaming();
        script.respond("pg1", "stopped");
        poll_each_second(20);
        script.remove("leader");
        script.remove("members/pg1");
        poll_each_second(30);
        return script.cluster.writes_down_since().value();
    }
    void respond_as_replicas(const std::string& role) {
        script.respond("pg2", role);
        script.respond("pg3", role);
    }
    /// The key `status` still names them, as it does since Patroni 4.
    void expire_members() {
        script.key("status", R"({"optime":1,"retain_slots":["pg1","pg2","pg3"]})");
        script.remove("leader");
        for (const std::string name : {"pg1", "pg2", "pg3"}) {
            script.respond(name, "stopped");
            script.remove("members/" + name);
        }
        script.advance(seconds(30));
    }
    std::string first_problem() const { return script.cluster.problems().at(0).what.message; }
    void demote_cluster() {
        script.key("config", R"({"standby_cluster":{"host":"west1"}})");
        script.member("pg1", "standby_leader");
    }
    void set_partner(bool has_primary) {
        script.compare = [has_primary](patroni::ClusterStatus& status) {
            status.partners = {{.scope = "west", .has_primary = has_primary}};
            if (!has_primary) {
                status.problems.push_back({patroni::problem_kind::no_writable_site, "", "none"});
            }
        };
    }
    /// The console cannot read the DCS for a minute, in which pg1 responds in this role.
    Outage outage_without_store(const std::string& role) {
        script.is_store_down = true;
        script.stop_streaming();
        script.respond("pg1", role);
        poll_each_second(60);
        script.is_store_down = false;
        script.resume_store_contact();
        fail_over("pg1", "pg2");
        poll_each_second(1);
        return only_outage();
    }
    Outage only_outage() {
        const auto all = changes();
        EXPECT_EQ(all.size(), 1U);
        return all.at(0).outage.value();
    }

    ClusterScript script = healthy_cluster();
};

TEST_F(Outages, LastFromOneAcceptedSampleToTheNext) {
    script.respond("pg1", "");
    script.advance(seconds(30));
    script.remove("leader");
    poll_each_second(4);
    fail_over("pg1", "pg2");
    poll_each_second(1);
    const Outage outage = only_outage();
    EXPECT_EQ(outage.began, script.now() - seconds(35));
    EXPECT_EQ(outage.length, seconds(35));
    EXPECT_EQ(outage.limits.at_most, seconds(35));
    EXPECT_LE(outage.limits.at_least, seconds(3)) << "clients may have reached the old primary";
    EXPECT_EQ(outage.old_leader, "pg1");
    EXPECT_EQ(outage.is_planned, false);
}

TEST_F(Outages, LastAtLeastForTheLongestRunOfRefusedSamples) {
    for (const int run : {3, 8, 5}) {
        script.respond("pg1", "replica");
        poll_each_second(run);
        script.respond("pg1", "");
        poll_each_second(1);
    }
    script.respond("pg1", "primary");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits, (OutageLimits{seconds(7), seconds(20)}));
}

TEST_F(Outages, OfAStoppedPrimaryAreRefusedSamplesWhileItHasTheLock) {
    script.respond("pg1", "stopped");
    script.stop_streaming();
    poll_each_second(10);
    fail_over("pg1", "pg2");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits, (OutageLimits{seconds(9), seconds(11)}));
}

TEST_F(Outages, HaveWiderLimitsIfPollsAreSlow) {
    script.set_delay("pg1", seconds(-2));
    script.advance();
    script.respond("pg1", "replica");
    script.advance();
    script.advance();
    script.respond("pg1", "primary");
    script.advance();
    EXPECT_EQ(only_outage().limits, (OutageLimits{seconds(5 - 2), seconds(15 + 2)}));
}

TEST_F(Outages, NeedMoreThanUnknownSamples) {
    begin_synchronous_mode();
    for (const auto& [member, role] : {std::pair("pg1", "primary"), {"pg2", "replica"}}) {
        script.respond(member, "expired certificate");
        poll_each_second(60);
        script.respond(member, role);
        poll_each_second(1);
        EXPECT_THAT(changes(), testing::IsEmpty()) << member;
    }
}

TEST_F(Outages, IncludeTheTimeInWhichTheNewPrimaryCannotCommit) {
    script.key("config", R"({"synchronous_mode":true,"synchronous_mode_strict":true})");
    fail_over("pg1", "pg2");
    poll_each_second(5);
    script.key("config", "{}");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits, (OutageLimits{seconds(4), seconds(6)}));
}

TEST_F(Outages, IncludeTheWaitForALostSynchronousStandby) {
    begin_synchronous_mode();
    script.respond("pg2", "");
    poll_each_second(20);
    restart_console();
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg3"})");
    poll_each_second(1);
    EXPECT_EQ(only_outage().length, seconds(21));
    restart_console();
    script.key("sync", R"({"leader":"pg1"})");
    script.advance();
    EXPECT_THAT(changes(), testing::IsEmpty()) << "pg3 was running when it was replaced";
}

TEST_F(Outages, TheFirstPollIsNone) {
    script.cluster = WatchedCluster("demo", std::nullopt);
    script.advance();
    EXPECT_THAT(changes(), testing::IsEmpty());
}

TEST_F(Outages, DoNotIncludeTheTimeOfAPausedPrimaryWithoutItsLock) {
    script.key("config", R"({"pause":true})");
    script.remove("leader");
    for (int round = 0; round < 20; ++round) {
        script.advance();
    }
    script.key("config", "{}");
    fail_over("pg1", "pg2");
    script.advance(seconds(2));
    EXPECT_LE(only_outage().limits.at_most.value(), seconds(3));
}

TEST_F(Outages, AreNotProvenWhileAPausedMemberMayHaveBeenPromotedByHand) {
    script.key("config", R"({"pause":true})");
    script.stop_streaming();
    script.respond("pg3", "without Patroni");
    script.respond("pg1", "stopped");
    script.remove("leader");
    poll_each_second(10);
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::unknown);
    EXPECT_EQ(script.cluster.writes_down_since(), std::nullopt);
    fail_over("pg1", "pg3");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, seconds(0));
}

// Pools with member URLs write on if no failover can follow.
TEST_F(Outages, AreNotProvenByAFreeLockWhileTheOldPrimaryAcceptsConnections) {
    script.stop_streaming();
    script.respond("pg1", "without Patroni");
    script.remove("leader");
    poll_each_second(30);
    script.member("pg2", "primary");
    script.key("leader", "pg2");
    poll_each_second(1);
    EXPECT_EQ(only_outage().limits.at_least, seconds(0));
}

TEST_F(Outages, AreProvenInAPauseIfNoUnresponsiveMemberIsRunning) {
    script.key("config", R"({"pause":true})");
    script.stop_streaming();
    script.respond("pg3", "stopped");
    script.respond("pg1", "stopped");
    script.remove("leader");
    poll_each_second(10);
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::no_leader);
    fail_over("pg1", "pg2");
    poll_each_second(1);
    EXPECT_GE(only_outage().limits.at_least, seconds(9));
}

TEST_F(Outages, ThreeCrashesBetweenPollsAreAProblem) {
    script.start_primary();
    script.advance();
    for (int crash = 0; crash < 3; ++crash) {
        EXPECT_THAT(script.open(), testing::IsEmpty());
        script.start_primary();
        script.advance(seconds(30));
        EXPECT_TRUE(only_outage().is_crash);
    }
    EXPECT_THAT(script.open(), testing::ElementsAre("restless"));
}

TEST_F(Outages, LastThroughARestartOfTheConsole) {
    script.respond("pg1", "replica");
    script.remove("leader");
    script.advance();
    restart_console();
    fail_over("pg1", "pg2");
    script.advance();
    EXPECT_EQ(only_outage().length, seconds(10));
    EXPECT_LT(script.cluster.roles().spans().front().begin, script.now() - seconds(9));
}

TEST_F(Outages, OfAStoppedConsoleComeFromTheHistoryWithoutATime) {
    const auto promotion = [&](int minutes, const char* leader) {
        return R"([1,1,"x",")" + patroni::to_iso(script.now() + std::chrono::minutes(minutes)) +
               R"(",")" + leader + R"("])";
    };
    script.key("history", "[" + promotion(-5, "pg1") + "," + promotion(10, "pg2") + "," +
                              promotion(20, "pg1") + "]");
    restart_console();
    script.advance(std::chrono::hours(1));
    const auto all = changes();
    ASSERT_EQ(all.size(), 2U);
    EXPECT_EQ(all[0].to + all[1].to, "pg2pg1");
    EXPECT_EQ(all[1].at, script.now() - std::chrono::minutes(40));
    EXPECT_EQ(all[1].is_planned, std::nullopt);
    EXPECT_EQ(all[1].outage.value().length, std::nullopt);
}

TEST_F(Outages, DoNotIncludeTheAbsenceOfTheConsole) {
    restart_console();
    script.respond("pg1", "replica");
    script.advance(std::chrono::hours(72));
    script.respond("pg1", "primary");
    script.advance();
    EXPECT_EQ(only_outage().length, std::nullopt);
}

TEST_F(Outages, DuringAShortStopOfTheConsoleHaveNoLength) {
    restart_console();
    fail_over("pg1", "pg2");
    script.advance(seconds(20));
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, std::nullopt);
    EXPECT_EQ(outage.limits, OutageLimits());
}

TEST_F(Outages, KeepOnlyTheirProvenPartAcrossAFreeze) {
    script.respond("pg1", "replica");
    poll_each_second(4);
    script.cluster.leadership().on_absence(script.now());
    script.advance(seconds(10));
    restart_console();
    script.respond("pg1", "primary");
    poll_each_second(1);
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, std::nullopt);
    EXPECT_EQ(outage.limits, OutageLimits{.at_least = seconds(3)});
}

TEST_F(Outages, HaveNoLengthIfTheClockWasSetBack) {
    script.respond("pg1", "replica");
    poll_each_second(4);
    script.cluster.leadership().on_clock_set_back(script.now() - seconds(60));
    script.respond("pg1", "primary");
    script.advance(seconds(-59));
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, std::nullopt);
    EXPECT_EQ(outage.limits.at_least, seconds(3));
}

TEST_F(Outages, HaveNoLengthIfPollsAreMissing) {
    fail_over("pg1", "pg2");
    script.advance(seconds(100));
    EXPECT_EQ(only_outage().length, std::nullopt);
}

TEST_F(Outages, ARestartOfTheConsoleDoesNotRestartAnAlertDelay) {
    script.respond("pg3", "");
    script.advance();
    script.advance(seconds(50));
    restart_console();
    script.advance(seconds(11));
    EXPECT_THAT(script.open(), testing::ElementsAre("no_answer"));
}

TEST_F(Outages, KeepTheirBeginWhenTheReplicasDieToo) {
    const patroni::WallTime since = kill_paused_primary();
    for (const char* role : {"without Patroni", "stopped", ""}) {
        respond_as_replicas(role);
        poll_each_second(3);
        EXPECT_EQ(script.cluster.writes_down_since(), since) << role;
    }
    fail_over("pg1", "pg2");
    poll_each_second(1);
    EXPECT_EQ(script.cluster.writes_down_since(), std::nullopt);
}

TEST_F(Outages, AreInDoubtWhileAReplicaRunsWithoutPatroni) {
    const patroni::WallTime since = kill_paused_primary();
    respond_as_replicas("without Patroni");
    poll_each_second(30);
    EXPECT_EQ(script.cluster.writes_down_since(), std::nullopt);
    respond_as_replicas("stopped");
    poll_each_second(1);
    EXPECT_EQ(script.cluster.writes_down_since(), since);
}

TEST_F(Outages, OfAllMembersNameTheLastLeaderAfterTheKeysHaveExpired) {
    expire_members();
    EXPECT_THAT(first_problem(), testing::HasSubstr("start Patroni on pg1 first"));
}

TEST_F(Outages, OfAllMembersNameTheLastOfTwoLeaders) {
    fail_over("pg1", "pg2");
    script.remove("members/pg1");
    script.respond("pg1", "");
    script.advance();
    expire_members();
    EXPECT_THAT(first_problem(), testing::HasSubstr("start Patroni on pg2 first"));
}

TEST_F(Outages, OfAllMembersNameTheLastLeaderAfterARestartOfTheConsole) {
    restart_console();
    expire_members();
    EXPECT_THAT(first_problem(), testing::HasSubstr("start Patroni on pg1 first"));
    ASSERT_EQ(script.cluster.vanished().size(), 3U);
    for (const patroni::RosterEntry& member : script.cluster.vanished()) {
        EXPECT_EQ(member.memory.led_by, "pg1");
    }
}

TEST_F(Outages, LastFromADemotionUntilTheOtherSiteHasAPrimary) {
    demote_cluster();
    set_partner(false);
    poll_each_second(25);
    restart_console();
    poll_each_second(20);
    EXPECT_THAT(changes(), testing::IsEmpty());
    set_partner(true);
    poll_each_second(5);
    const auto all = changes();
    ASSERT_EQ(all.size(), 1U);
    EXPECT_EQ(all[0].to, "west");
    const Outage outage = all[0].outage.value();
    EXPECT_EQ(outage.limits, (OutageLimits{seconds(24), seconds(46)}));
    EXPECT_EQ(outage.old_leader, "pg1");
    EXPECT_EQ(outage.is_planned, true);
    EXPECT_EQ(outage.observed_cause, "cluster_demoted");
}

TEST_F(Outages, LastFromADemotionUntilItIsUndone) {
    demote_cluster();
    set_partner(false);
    poll_each_second(45);
    script.compare = nullptr;
    script.key("config", "{}");
    script.member("pg1", "primary");
    poll_each_second(1);
    const Outage outage = only_outage();
    EXPECT_EQ(outage.length, seconds(46));
    EXPECT_FALSE(outage.is_crash);
}

TEST_F(Outages, DoNotIncludeTheLifeOfAStandbyCluster) {
    demote_cluster();
    set_partner(true);
    poll_each_second(45);
    script.key("config", "{}");
    script.member("pg1", "primary");
    poll_each_second(1);
    EXPECT_THAT(changes(), testing::IsEmpty());
}

TEST_F(Outages, HaveTheDcsAsCauseIfTheMembersCannotReachItEither) {
    script.stop_store_contact();
    EXPECT_EQ(outage_without_store("demoted").observed_cause, "dcs_down");
}

TEST_F(Outages, HaveNoCauseIfOnlyTheConsoleCannotReachTheDcs) {
    EXPECT_EQ(outage_without_store("demoted").observed_cause, "");
}

TEST_F(Outages, HaveNoCauseIfThePrimaryIsLostTogetherWithTheDcs) {
    script.stop_store_contact();
    EXPECT_EQ(outage_without_store("").observed_cause, "");
}

TEST_F(Outages, DuringAStopOfTheConsoleHaveAnUncertainBegin) {
    const patroni::WallTime stop = script.now();
    restart_console();
    fail_over("pg1", "pg2");
    script.advance(seconds(144));
    const LeaderChange change = changes().at(0);
    const Outage outage = change.outage.value();
    EXPECT_EQ(begin_text(outage, change.at),
              "between " + time_text(outage.began) + " and " + time_text(script.now()));
    EXPECT_LE(outage.began, stop);
    EXPECT_EQ(begin_text({.began = stop}, stop), "before " + time_text(stop));
    EXPECT_EQ(begin_text({.began = stop, .length = seconds(3)}, script.now()), time_text(stop));
}

TEST_F(Outages, AreOnlyRuledOutForTheTimeThatWasWatched) {
    const patroni::WallTime first_poll = script.now();
    script.advance(seconds(35));
    EXPECT_EQ(script.cluster.watched().missed, seconds(0));
    restart_console();
    script.advance(seconds(20));
    script.advance(seconds(100));
    restart_console();
    EXPECT_EQ(script.cluster.watched().since, first_poll);
    EXPECT_EQ(script.cluster.watched().missed, seconds(120));
}

TEST_F(Outages, AreNotRuledOutByAMemoryWithoutTheWatchedTime) {
    script.cluster = WatchedCluster("demo", std::nullopt);
    script.cluster.restore(decode_cluster_memory(
        R"({"until":"2015-08-19T16:00:00.000Z","published":{"scope":"demo"},"leadership":{"leader":"pg1"}})"));
    EXPECT_EQ(script.cluster.leadership().last_leader(), "pg1");
    script.advance();
    EXPECT_EQ(script.cluster.watched().since, script.now());
    EXPECT_EQ(script.cluster.watched().missed, seconds(0));
}

TEST_F(Outages, TheMemoryHasNoPassword) {
    script.key("config", R"({"ttl":20,"postgresql":{"pgpass":"secret"}})");
    script.advance();
    EXPECT_THAT(encode(script.cluster.memory(script.now())),
                testing::Not(testing::HasSubstr("secret")));
}

}  // namespace
}  // namespace console
