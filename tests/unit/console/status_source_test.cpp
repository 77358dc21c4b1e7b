// The console with the URL of a member as its source.
#include "unit/console/console_fleet.hpp"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <string>

namespace console {
namespace {

using namespace std::chrono_literals;

class ConsoleWithMemberUrl : public ConsoleFleet {
protected:
    ConsoleWithMemberUrl() {
        sim_.add_cluster(
            {.scope = "one", .members = {"a1", "a2", "a3"}, .automatic_failover = true});
    }

    void start() {
        fleet_.add("eu1", patroni::Seeds::from_url("http://" + sim_.api("a1").text()).value(), {},
                   "");
        fleet_.start();
    }
    bool is_complete() {
        return run_until([&] { return store().is_complete(); });
    }
    bool polls_once_more() {
        const auto before = cluster().checked_at();
        return run_until([&] { return cluster().checked_at() != before; });
    }
    bool shows(const std::string& kind, const std::string& member) {
        return run_until([&] {
            return std::ranges::any_of(cluster().status().problems, [&](const auto& problem) {
                return problem.kind == kind && problem.member == member;
            });
        });
    }
    const WatchedStore& store() const { return *fleet_.stores().front(); }
    const WatchedCluster& cluster() const { return *fleet_.find("eu1", "one")->cluster; }
};

TEST_F(ConsoleWithMemberUrl, QueriesAReplicaOnceInEachPoll) {
    start();
    ASSERT_TRUE(is_complete());
    for (std::size_t polls = 1; polls < 4; ++polls) {
        EXPECT_EQ(sim_.traffic("a3").requests, polls);
        EXPECT_EQ(store().counts().responses.at("ok"), 3 * polls);
        ASSERT_TRUE(polls_once_more());
    }
    EXPECT_EQ(cluster().status().verdict, patroni::Verdict::ok);
}

TEST_F(ConsoleWithMemberUrl, KnowsTheDynamicConfiguration) {
    start();
    ASSERT_TRUE(is_complete());
    EXPECT_NE(cluster().published().config.find("ttl"), nullptr);
}

TEST_F(ConsoleWithMemberUrl, WaitsForAMemberThatIsDownAtTheStart) {
    sim_.fault("a1", patroni::Fault::refuse());
    start();
    ASSERT_TRUE(run_until([&] { return store().is_down(); }));
    sim_.clear_fault("a1");
    ASSERT_TRUE(is_complete());
    EXPECT_TRUE(store().is_current());
}

TEST_F(ConsoleWithMemberUrl, ShowsAClusterThatHasLostItsDcsBeforeTheStart) {
    for (const char* member : {"a1", "a2", "a3"}) {
        sim_.partition(member);
    }
    sim_.advance(60s);
    start();
    ASSERT_TRUE(run_until([&] { return fleet_.find("eu1", "one").has_value(); }));
    EXPECT_EQ(cluster().status().verdict, patroni::Verdict::unknown);
    EXPECT_TRUE(cluster().has_pending_critical() || cluster().has_critical());
    EXPECT_TRUE(run_until([&] { return store().is_down(); }));
    EXPECT_TRUE(store().is_checked());

    for (const char* member : {"a1", "a2", "a3"}) {
        sim_.heal(member);
    }
    sim_.advance(60s);
    ASSERT_TRUE(run_until([&] { return store().is_current(); }));
    EXPECT_EQ(cluster().status().members.size(), 3U);
}

TEST_F(ConsoleWithMemberUrl, FollowsAFailoverFromThatMember) {
    start();
    ASSERT_TRUE(is_complete());
    sim_.kill("a1");
    ASSERT_TRUE(shows("no_answer", "a1"));
    sim_.advance(60s);
    ASSERT_TRUE(run_until([&] { return cluster().leadership().change_count() == 1; }));
    EXPECT_EQ(cluster().leadership().changes().back().to, sim_.leader());
    EXPECT_EQ(cluster().published().leader, sim_.leader());
}

TEST_F(ConsoleWithMemberUrl, ExpectsAVanishedMemberUntilItIsForgotten) {
    start();
    ASSERT_TRUE(is_complete());
    sim_.kill("a3");
    sim_.advance(60s);
    ASSERT_TRUE(shows("gone", "a3"));
    ASSERT_TRUE(cluster().can_forget("a3"));
    fleet_.stores().front()->forget(cluster(), "a3");
    EXPECT_TRUE(run_until([&] { return cluster().status().find("a3") == nullptr; }));
}

TEST_F(ConsoleWithMemberUrl, KeepsPollingWhileNoMemberResponds) {
    start();
    ASSERT_TRUE(is_complete());
    for (const char* member : {"a1", "a2", "a3"}) {
        sim_.kill(member);
    }
    ASSERT_TRUE(run_until([&] { return store().is_down(); }));
    ASSERT_TRUE(polls_once_more());
    EXPECT_TRUE(shows("no_answer", "a3"));
    sim_.start("a2");
    sim_.advance(60s);
    EXPECT_TRUE(run_until([&] { return store().is_current(); }));
}

}  // namespace
}  // namespace console
