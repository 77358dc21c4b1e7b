#include "console/watch/watched_cluster.hpp"

#include "base/wall_now.hpp"
#include "cluster_script.hpp"
#include "console/history/events.hpp"

#include <patroni/types/timestamp.hpp>

#include <gmock/gmock.h>

#include <map>
#include <set>

namespace console {
namespace {

using std::chrono::seconds;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

TEST(WatchedCluster, HasNoProblems) {
    const ClusterScript script = healthy_cluster();
    EXPECT_THAT(script.cluster.problems(), IsEmpty());
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::ok);
}

TEST(WatchedCluster, OpensAProblemAfterItsAlertDelay) {
    ClusterScript script = healthy_cluster();
    script.respond("pg3", "");
    script.advance();
    ASSERT_EQ(script.cluster.problems().size(), 1U);
    EXPECT_THAT(script.open(), IsEmpty()) << "Patroni recovers from much within a minute";
    script.advance(seconds(59));
    EXPECT_THAT(script.open(), IsEmpty());
    script.advance(seconds(1));
    EXPECT_THAT(script.open(), ElementsAre("no_answer"));
    EXPECT_FALSE(script.cluster.has_critical());
}

TEST(WatchedCluster, KeepsAnOpenProblemForOneMorePoll) {
    ClusterScript script = healthy_cluster();
    script.respond("pg3", "");
    script.advance();
    script.advance(seconds(60));
    script.respond("pg3", "replica");
    script.advance();
    EXPECT_THAT(script.open(), ElementsAre("no_answer")) << "it may come back";
    script.advance();
    EXPECT_THAT(script.open(), IsEmpty());
}

TEST(WatchedCluster, KeepsTheEndOfWorkThatWasEndedEarly) {
    const patroni::WallTime now = patroni::wall_now();
    EventLog events;
    events.on_planned_work("eu1", "demo", {"anna", "", now + std::chrono::hours(8)}, now);
    events.on_planned_work("eu1", "demo", {"anna", "", now}, now);
    const auto planned_work = events.planned_work("eu1", "demo");
    ASSERT_EQ(planned_work.size(), 2U);
    EXPECT_EQ(planned_work.back().until, now) << "it replaces the other one";
}

TEST(WatchedCluster, JoinsPromotionsOfTheSameLeader) {
    ClusterScript script = healthy_cluster();
    script.key(
        "history",
        R"([[1,1,"x","2030-01-01T00:00:00+00:00","pg2"],[2,1,"x","2030-01-02T00:00:00+00:00","pg1"],)"
        R"([3,1,"x","2030-01-03T00:00:00+00:00","pg1"]])");
    script.advance();
    EXPECT_EQ(script.cluster.leadership().leader_since(),
              patroni::Timestamp::parse("2030-01-02T00:00:00Z")->time);
}

TEST(WatchedCluster, NeverMarksTheLockHolderAsTheSecondPrimary) {
    ClusterScript script = healthy_cluster();
    script.respond("pg1", "expired certificate");
    script.member("pg2", "primary");
    script.advance();
    ASSERT_EQ(script.cluster.status().primary, "pg2");
    EXPECT_THAT(other_primaries(script.cluster.status()), IsEmpty());
}

TEST(WatchedCluster, IsCriticalIfTlsHidesBlockedCommits) {
    ClusterScript script = healthy_cluster();
    script.key("config", R"({"ttl":30,"synchronous_mode":true,"synchronous_mode_strict":true})");
    script.key("sync", R"({"leader":"pg1","sync_standby":"pg2"})");
    script.respond("pg1", "expired certificate");
    script.advance();
    EXPECT_FALSE(script.cluster.has_pending_critical());
    script.key("sync", R"({"leader":"pg1","sync_standby":null})");
    script.advance();
    EXPECT_TRUE(script.cluster.has_pending_critical());
}

TEST(WatchedCluster, KnowsRolesOnlyForTheTimeOfItsPolls) {
    ClusterScript script = healthy_cluster();
    const patroni::WallTime begin = script.now();
    script.respond("pg3", "");
    script.advance(seconds(30));
    script.advance(seconds(30));
    script.advance(seconds(600));
    std::vector<std::string> spans;
    for (const RoleSpan& span : script.cluster.roles().spans()) {
        if (span.member == "pg3") {
            spans.push_back(std::string(sign_name(span.sign)) + " " +
                            std::to_string((span.begin - begin) / seconds(1)) + "-" +
                            std::to_string((span.end - begin) / seconds(1)));
        }
    }
    EXPECT_THAT(spans, ElementsAre("replica 0-30", "down 30-60", "down 660-660"));
    script.advance(std::chrono::hours(25));
    EXPECT_EQ(script.cluster.roles().spans().front().begin, script.now());
}

TEST(WatchedCluster, ContinuesAnEventWhenWorkIsPlanned) {
    ClusterScript script = healthy_cluster();
    EventLog events;
    const auto pass = [&] {
        for (int i = 0; i < 20; ++i) {
            script.advance(seconds(30));
            events.on_problems("eu1", script.cluster);
        }
    };
    script.respond("pg3", "");
    pass();
    ASSERT_EQ(events.all().size(), 1U);
    script.cluster.add_planned_work(
        {"anna", "pg3", *script.cluster.checked_at() + std::chrono::minutes(5)}, script.now());
    pass();
    EXPECT_FALSE(events.all().front().ended) << "it still exists";
    EXPECT_EQ(events.all().size(), 1U);
    script.respond("pg3", "replica");
    pass();
    EXPECT_TRUE(events.all().front().ended);
}

TEST(WatchedCluster, HasNoCandidatesWhileTheStoreIsDown) {
    ClusterScript script = healthy_cluster();
    script.is_store_down = true;
    script.advance();
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::ok);
    EXPECT_NE(script.cluster.status().heir(), nullptr);
    script.respond("pg1", "");
    script.advance();
    EXPECT_EQ(script.cluster.status().heir(), nullptr);
    EXPECT_EQ(script.cluster.status().find("pg2")->can_take_over, std::nullopt);
    EXPECT_EQ(script.cluster.status().succession, "");
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::unknown)
        << "standbys stream, so its PostgreSQL runs";
    script.respond("pg1", "demoted");
    script.advance();
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::no_leader)
        << "it has stepped down, and standbys stream from it still";
}

TEST(WatchedCluster, KeepsTheConfigurationWhileTheStoreIsDown) {
    ClusterScript script = healthy_cluster();
    script.key("config", R"({"ttl":20})");
    script.advance();
    script.is_store_down = true;
    script.advance();
    EXPECT_EQ(script.cluster.status().ttl, seconds(20));
}

TEST(WatchedCluster, ReportsAnInterruptionWithoutALeaderChange) {
    ClusterScript script = healthy_cluster();
    script.respond("pg1", "replica");  // Its DCS was unavailable.
    script.advance();
    script.respond("pg1", "primary");
    script.advance();
    const auto finished = script.cluster.leadership().pop_finished_changes();
    ASSERT_EQ(finished.size(), 1U);
    EXPECT_EQ(finished.front().to, "pg1");
    EXPECT_EQ(finished.front().outage->length, seconds(10));
    EXPECT_EQ(script.cluster.leadership().change_count(), 0U);
    script.respond("pg1", "replica");
    script.advance();
    script.key("leader", "pg2");
    script.respond("pg2", "primary");
    script.advance();
    script.advance();
    EXPECT_EQ(script.cluster.leadership().pop_finished_changes().size(), 1U)
        << "a failover is no interruption";
}

TEST(WatchedCluster, IgnoresALeaderChangeFromStaleKeys) {
    ClusterScript script = healthy_cluster();
    script.key("leader", "pg2");
    for (int i = 0; i < 14; ++i) {
        script.advance();
        script.cluster.leadership().expire_change(script.cluster.status(),
                                                  *script.cluster.checked_at());
    }
    EXPECT_THAT(script.cluster.leadership().pop_finished_changes(), IsEmpty());
    EXPECT_THAT(script.cluster.leadership().changes(), IsEmpty());
}

TEST(WatchedCluster, ReopensTheEventOfAProblemThatReturns) {
    ClusterScript script = healthy_cluster();
    EventLog events;
    const auto pass = [&](seconds time) {
        script.advance(time);
        events.on_problems("eu1", script.cluster);
    };
    script.remove("leader");
    script.respond("pg1", "");
    pass(seconds(1));
    pass(seconds(60));
    ASSERT_TRUE(script.cluster.has_critical());
    script.key("leader", "pg1");
    script.respond("pg1", "primary");
    pass(seconds(1));
    EXPECT_FALSE(script.cluster.has_critical()) << "a primary accepts writes";
    EXPECT_EQ(events.all().front().ended, script.cluster.checked_at());
    script.remove("leader");
    script.respond("pg1", "");
    pass(seconds(1));
    EXPECT_EQ(std::ranges::count(events.all(), "no_leader", &Event::kind), 1);
    EXPECT_FALSE(events.all().front().ended);
}

TEST(WatchedCluster, RestoresFailovers) {
    ClusterScript script = healthy_cluster();
    const patroni::WallTime now = *script.cluster.checked_at();
    EventLog events;
    for (const bool polled : {false, false, true, false}) {
        events.on_leader_change("eu1", "demo",
                                {.at = now, .from = "pg1", .to = "pg2", .is_planned = polled});
    }
    script.cluster.restore({}, events.failures("eu1", "demo"));
    script.advance();
    EXPECT_THAT(script.open(), ElementsAre("restless"));
}

TEST(EventLog, ClosesProblemsOfOtherStores) {
    const patroni::WallTime now{std::chrono::hours(400'000)};
    EventLog events;
    events.on_store_outage("eu1", "The store eu1 cannot be read", now);
    events.on_store_outage("us1", "The store us1 cannot be read", now);
    events.close_other_stores({"us1"}, now);
    EXPECT_EQ(events.all().front().ended, now);
    EXPECT_THAT(events.all().front().text, testing::EndsWith("is no longer monitored"));
    EXPECT_FALSE(events.all().back().ended);
}

TEST(WatchedCluster, SilencesOnlyTheProblemsOfPlannedWork) {
    ClusterScript script = healthy_cluster();
    const patroni::WallTime until = *script.cluster.checked_at() + std::chrono::minutes(30);
    script.cluster.add_planned_work({"anna", "pg3", until}, script.now());
    script.respond("pg2", "");
    script.respond("pg3", "");
    for (int i = 0; i < 20; ++i) {
        script.advance(seconds(30));
    }
    const auto about = [&](const std::string& member) {
        return *std::ranges::find(script.cluster.problems(), member,
                                  [](const TimedProblem& one) { return one.what.member; });
    };
    EXPECT_FALSE(about("pg2").is_silenced()) << "no work is planned there";
    EXPECT_TRUE(about("pg3").is_open()) << "a silence changes no fact";
    EXPECT_THAT(about("pg3").work, testing::StartsWith("anna, until "));
    script.advance(std::chrono::minutes(21));
    EXPECT_FALSE(about("pg3").is_silenced()) << "the work should have ended";
}

TEST(WatchedCluster, TheSilenceOfADrainEndsAfterTheReboot) {
    ClusterScript script = healthy_cluster();
    script.cluster.add_planned_work(
        {"anna", "pg3", script.now() + std::chrono::hours(1), "", PlannedWork::Awaits::shutdown},
        script.now());
    const auto ends_with = [&](const char* role) {
        script.respond("pg3", role);
        script.advance();
        return !script.cluster.end_finished_work(script.now()).empty();
    };
    EXPECT_FALSE(ends_with("demoted"));
    EXPECT_FALSE(ends_with("replica")) << "that was only the switchover";
    EXPECT_FALSE(ends_with("stopped"));
    EXPECT_TRUE(ends_with("replica"));
    EXPECT_TRUE(script.cluster.planned_work(script.now() + seconds(30)).empty());
}

TEST(WatchedCluster, TheSilenceOfAMemberDoesNotCoverWrites) {
    for (const std::string member : {"pg1", ""}) {
        ClusterScript script = healthy_cluster();
        script.cluster.add_planned_work({"anna", member, script.now() + std::chrono::hours(1)},
                                        script.now());
        script.respond("pg1", "replica");
        script.advance();
        script.advance(seconds(60));
        EXPECT_TRUE(script.cluster.has_critical());
        EXPECT_EQ(script.cluster.has_critical(Silenced::left_out), !member.empty());
    }
}

TEST(WatchedCluster, DoesNotAlertForAFailover) {
    ClusterScript script = healthy_cluster();
    script.respond("pg1", "");
    script.remove("leader");
    script.advance(seconds(1));
    EXPECT_FALSE(script.cluster.has_open());
    script.key("leader", "pg2");
    script.member("pg2", "primary");
    script.advance(seconds(1));
    EXPECT_FALSE(script.cluster.has_open());
    ASSERT_EQ(script.cluster.leadership().changes().size(), 1U);
    const LeaderChange& change = script.cluster.leadership().changes().front();
    EXPECT_EQ(change.from, "pg1");
    EXPECT_EQ(change.to, "pg2");
    EXPECT_EQ(change.gap, seconds(1));
    EXPECT_EQ(change.is_planned, false);
}

TEST(WatchedCluster, RecognizesASwitchover) {
    ClusterScript script = healthy_cluster();
    script.key("failover", R"({"leader":"pg1","member":"pg2"})");
    script.advance(seconds(1));
    script.remove("leader");
    script.advance(seconds(1));
    script.remove("failover");
    script.key("leader", "pg2");
    script.advance(seconds(1));
    ASSERT_EQ(script.cluster.leadership().changes().size(), 1U);
    EXPECT_EQ(script.cluster.leadership().changes().front().is_planned, true);
}

TEST(WatchedCluster, RecognizesAScheduledSwitchoverAtItsTime) {
    for (const auto& [time, is_due] :
         {std::pair("2015-08-19T16:00:05", true), std::pair("2030-01-01T00:00:00", false),
          std::pair("2015-08-19T15:59:00", false)}) {  // The leader died after the announcement.
        ClusterScript script = healthy_cluster();
        script.key("failover",
                   std::string(R"({"leader":"pg1","scheduled_at":")") + time + R"(+00:00"})");
        script.advance(seconds(1));
        script.remove("leader");
        script.advance(seconds(1));
        script.key("leader", "pg2");
        script.advance(seconds(1));
        ASSERT_EQ(script.cluster.leadership().changes().size(), 1U);
        EXPECT_EQ(script.cluster.leadership().changes().front().is_planned, is_due);
    }
}

TEST(WatchedCluster, IsPolledOftenDuringALeaderChange) {
    const auto next = [](const ClusterScript& script) {
        const auto at = script.cluster.leadership().next_leader_change(
            script.cluster.published(), *script.cluster.checked_at());
        return at ? std::optional(*at - *script.cluster.checked_at()) : std::nullopt;
    };
    ClusterScript script = healthy_cluster();
    EXPECT_EQ(next(script), std::nullopt);
    script.key("failover", R"({"leader":"pg1","scheduled_at":"2015-08-19T16:01:00+00:00"})");
    script.advance(seconds(1));
    EXPECT_EQ(next(script), seconds(49)) << "from five seconds before its time on";
    script.advance(seconds(60));
    EXPECT_EQ(next(script), seconds(0));
    script.advance(seconds(60));
    EXPECT_EQ(next(script), std::nullopt) << "Patroni has not done it";
    script.remove("failover");
    script.remove("leader");
    script.advance(seconds(1));
    EXPECT_EQ(next(script), seconds(0));
    script.key("leader", "pg2");
    script.advance(seconds(1));
    EXPECT_EQ(next(script), seconds(0)) << "it is being promoted";
    script.member("pg1", "replica");
    script.member("pg2", "primary");
    script.advance(seconds(1));
    EXPECT_EQ(next(script), std::nullopt);
    EXPECT_EQ(script.cluster.leadership().changes().back().outage->length, seconds(1))
        << "pg1 still accepted writes without its lock";
    script.remove("leader");
    script.advance(seconds(1));
    script.advance(seconds(10));
    EXPECT_EQ(next(script), seconds(2)) << "there may be no candidate";
    script.advance(seconds(120));
    EXPECT_EQ(next(script), std::nullopt) << "the leader change took too long";
}

TEST(WatchedCluster, ReportsANewLeaderBesideAHungOne) {
    ClusterScript script = healthy_cluster();
    script.key("leader", "pg2");
    script.respond("pg2", "primary");
    script.advance(seconds(1));
    EXPECT_EQ(script.cluster.leadership().pop_finished_changes().size(), 1U);
}

TEST(WatchedCluster, TrustsALeaderThatRenewsItsLock) {
    ClusterScript script = healthy_cluster();
    script.respond("pg1", "");
    for (int i = 0; i < 8; ++i) {
        script.advance();
    }
    EXPECT_THAT(script.cluster.problems().front().what.message,
                HasSubstr("its Patroni was running then"));
}

TEST(WatchedCluster, IgnoresAMomentWithoutALock) {
    ClusterScript script = healthy_cluster();
    script.remove("leader");
    script.advance(seconds(1));
    script.key("leader", "pg1");
    script.advance(seconds(1));
    EXPECT_THAT(script.cluster.leadership().changes(), IsEmpty());
}

TEST(WatchedCluster, PollsMembersWithoutAKey) {
    ClusterScript script = healthy_cluster();
    script.remove("members/pg1");
    script.key("leader", "pg2");
    script.member("pg2", "primary");
    script.advance();
    script.advance(seconds(2));
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::split);
    EXPECT_TRUE(script.cluster.has_critical()) << "pg1 goes on as a primary without a key";
}

TEST(WatchedCluster, ReportsAGoneMemberForADay) {
    ClusterScript script = healthy_cluster();
    script.remove("members/pg3");
    script.respond("pg3", "");
    script.advance();
    EXPECT_THAT(script.open(), IsEmpty());
    script.advance(std::chrono::minutes(5));
    EXPECT_THAT(script.open(), ElementsAre("gone"));
    script.advance(std::chrono::hours(24));
    EXPECT_THAT(script.open(), IsEmpty()) << "it was removed on purpose";
}

TEST(WatchedCluster, ReportsItsLastReplicaUntilItIsForgotten) {
    ClusterScript script = healthy_cluster();
    for (const std::string name : {"pg3", "pg2"}) {
        script.remove("members/" + name);
        script.respond(name, "");
        script.advance();
        script.advance(std::chrono::hours(25));
    }
    EXPECT_EQ(script.cluster.status().find("pg3"), nullptr);
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::degraded);
    EXPECT_THAT(script.open(), testing::Contains("gone"));
    script.cluster.forget("pg2", script.now());
    script.advance();
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::ok);
}

TEST(WatchedCluster, RestoresProblems) {
    ClusterScript script = healthy_cluster();
    script.respond("pg3", "");
    script.advance();
    script.advance(seconds(60));
    const TimedProblem before = script.cluster.problems().front();
    ClusterScript later = healthy_cluster();
    later.cluster.restore({{before.what, before.since, before.since}}, {});
    later.respond("pg3", "");
    later.advance(seconds(100));
    EXPECT_THAT(later.open(), ElementsAre("no_answer")) << "not after another minute";
    EXPECT_EQ(later.cluster.problems().front().since, before.since);
}

TEST(WatchedCluster, KeepsTheOpeningMessageOfAProblem) {
    constexpr std::uint64_t k_gigabyte = 1U << 30U;
    ClusterScript script = healthy_cluster();
    std::vector<std::string> now;
    std::set<std::string> opening;
    for (std::uint64_t lag = 1; lag <= 3; ++lag) {
        script.write(k_gigabyte);
        script.set_lag("pg3", lag * k_gigabyte);
        script.advance(std::chrono::minutes(5));
        ASSERT_EQ(script.cluster.problems().size(), 1U);
        const TimedProblem& problem = script.cluster.problems().front();
        now.push_back(problem.what.message);
        if (problem.is_open()) {
            opening.insert(problem.opening_message);
        }
    }
    EXPECT_THAT(now.back(), HasSubstr("3.0 GB"));
    EXPECT_THAT(opening, ElementsAre(now[1])) << "it opens after five minutes";
}

TEST(WatchedCluster, DoesNotKnowAHungPrimaryWhilePaused) {
    ClusterScript script = healthy_cluster();
    script.key("config", R"({"ttl":30,"pause":true})");
    script.respond("pg1", "");
    script.remove("members/pg1");
    script.remove("leader");
    script.advance();
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::unknown)
        << "its standbys are still streaming";
}

TEST(WatchedCluster, KeepsTheAddressOfAGoneMember) {
    ClusterScript script = healthy_cluster();
    script.remove("members/pg3");
    script.respond("pg3", "");
    script.advance();
    const auto* gone = script.cluster.status().find("pg3");
    ASSERT_NE(gone, nullptr);
    ASSERT_TRUE(gone->postgres);
    EXPECT_EQ(gone->postgres->text(), gone->name + ":5432");
}

TEST(WatchedCluster, DatesTheLossOfAMember) {
    ClusterScript script = healthy_cluster();
    EXPECT_FALSE(script.cluster.lost_since("pg3"));
    script.respond("pg3", "");
    script.advance();
    const auto since = script.cluster.lost_since("pg3");
    EXPECT_EQ(since, script.cluster.checked_at());
    script.remove("members/pg3");
    script.advance();
    EXPECT_EQ(script.cluster.lost_since("pg3"), since);
    script.member("pg3", "replica");
    script.advance();
    EXPECT_FALSE(script.cluster.lost_since("pg3"));
}

TEST(WatchedCluster, ReportsThreeFailoversInAnHour) {
    ClusterScript script = healthy_cluster();
    for (const char* name : {"pg2", "pg1", "pg2"}) {
        EXPECT_THAT(script.open(), IsEmpty());
        script.respond("pg1", "replica");
        script.respond("pg2", "replica");
        script.respond(name, "primary");
        script.key("leader", name);
        script.advance();
    }
    EXPECT_THAT(script.open(), ElementsAre("restless"));
}

TEST(WatchedCluster, ReportsAPauseOfADay) {
    ClusterScript script = healthy_cluster();
    script.key("config", R"({"ttl":30,"pause":true})");
    script.advance();
    script.advance(std::chrono::hours(23));
    EXPECT_THAT(script.open(), IsEmpty());
    script.advance(std::chrono::hours(1));
    EXPECT_THAT(script.open(), ElementsAre("paused_long"));
}

TEST(WatchedCluster, RestoresAPauseOfADay) {
    ClusterScript script = healthy_cluster();
    script.key("config", R"({"ttl":30,"pause":true})");
    script.advance();
    script.advance(std::chrono::hours(25));
    auto before = script.cluster.problems();
    script.cluster = WatchedCluster("demo", std::nullopt);
    script.cluster.restore(before, {});
    script.advance();
    EXPECT_THAT(script.open(), ElementsAre("paused_long"));
    EXPECT_EQ(script.cluster.problems().front().since, before.front().since);
}

TEST(WatchedCluster, ForecastsTheEndOfALag) {
    ClusterScript script = healthy_cluster();
    for (std::uint64_t minute = 0; minute < 5; ++minute) {
        ASSERT_TRUE(minute == 0 || script.cluster.problems().front().forecast.empty());
        script.set_lag("pg3", 600'000'000 - minute * 60'000'000);
        script.advance(seconds(60));
    }
    const TimedProblem& problem = script.cluster.problems().front();
    EXPECT_EQ(problem.what.kind, "replay_lag");
    EXPECT_THAT(sentence(problem), HasSubstr(" behind, caught up in 6 min, at "));
    EventLog events;
    script.advance(seconds(60));
    events.on_problems("eu1", script.cluster);
    ASSERT_EQ(events.all().size(), 1U);
    EXPECT_THAT(events.all().front().text, testing::EndsWith(" behind"))
        << "what changes each minute is no event";
}

TEST(WatchedCluster, NeedsNoPollForANewPosition) {
    ClusterScript script = healthy_cluster();
    script.key("status", R"({"optime":4711})");
    EXPECT_FALSE(script.advance());
    script.key("members/pg3", R"({"state":"stopped","role":"replica"})");
    EXPECT_TRUE(script.advance());
}

TEST(WatchedCluster, ReportsRunningMembersWithoutKeys) {
    ClusterScript script = healthy_cluster();
    script.remove_keys();
    script.advance();
    EXPECT_THAT(script.open(), IsEmpty()) << "Patroni writes them again";
    script.advance(seconds(30));
    EXPECT_THAT(script.open(), ElementsAre("keys_lost"));
    EXPECT_TRUE(script.cluster.has_critical());
    EXPECT_THAT(script.cluster.problems().front().what.message,
                testing::HasSubstr("pg1, pg2, pg3 are still running"));
    EXPECT_EQ(script.cluster.status().primary, "pg1");
    EXPECT_FALSE(script.is_removed);
    script.advance(std::chrono::hours(24));
    EXPECT_TRUE(script.is_removed) << "they use another store";
}

TEST(WatchedCluster, RecoversWithItsKeys) {
    ClusterScript script = healthy_cluster();
    ClusterScript later = healthy_cluster();
    script.remove_keys();
    script.advance();
    later.cluster = std::move(script.cluster);
    EXPECT_TRUE(later.advance(seconds(7))) << "its members are polled immediately";
    later.advance(seconds(10));
    EXPECT_THAT(later.cluster.problems(), IsEmpty());
}

TEST(WatchedCluster, IsRemovedWithoutKeysAndMembers) {
    for (const char* scope : {"demo", "another"}) {
        ClusterScript script = healthy_cluster();
        script.remove_keys();
        for (const char* name : {"pg1", "pg2", "pg3"}) {
            script.respond(name, scope == std::string("demo") ? "" : "replica");
        }
        script.set_scope(scope);
        script.advance();
        EXPECT_FALSE(script.is_removed) << "one poll is not enough";
        script.advance(seconds(10));
        EXPECT_TRUE(script.is_removed);
        EXPECT_THAT(script.cluster.problems(), IsEmpty());
    }
}

TEST(WatchedCluster, IsKeptForADayAfterAStoreReset) {
    ClusterScript script = healthy_cluster();
    script.remove_keys();
    script.cluster.on_keys_lost(*script.cluster.checked_at(), true);
    for (const char* name : {"pg1", "pg2", "pg3"}) {
        script.respond(name, "");
    }
    script.advance();
    script.advance(seconds(30));
    EXPECT_FALSE(script.is_removed) << "its hosts may be starting";
    EXPECT_THAT(script.open(), ElementsAre("nobody_answered", "keys_lost"));
    script.advance(std::chrono::hours(24));
    EXPECT_TRUE(script.is_removed);
}

TEST(WatchedCluster, IsCriticalWithoutMembers) {
    ClusterScript script;
    script.advance();
    EXPECT_EQ(script.cluster.status().verdict, patroni::Verdict::unknown);
    EXPECT_FALSE(script.cluster.has_critical()) << "it may just begin";
    script.advance(seconds(30));
    EXPECT_TRUE(script.cluster.has_critical());
}

}  // namespace
}  // namespace console
