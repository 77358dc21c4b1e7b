#include "observe/cluster_choice.hpp"
#include "observe/member_notes.hpp"
#include "unit/roster/directory_fixture.hpp"

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class MonitorOfContainers : public TwoClustersUnderOneKey {
protected:
    /// Waits for a poll that has begun after this call.
    void await_poll(Monitor& monitor) {
        const std::string tag = std::to_string(++polls_);
        sim_.tags("a3", Value::object({{"poll", tag}}));
        monitor.select({.target = Selector::Target::any, .tags = {{"poll", tag}}}, 2 * k_limit);
    }

    int polls_ = 0;
};

TEST_F(MonitorOfContainers, KeepsItsPrimaryBesideATwinAndWithoutKeys) {
    Monitor monitor(seeds("a"));
    const Selection first = monitor.select({}, k_limit);
    const std::size_t requests = sim_.traffic("b1").requests;
    add_twin();
    for (const char* member : {"a1", "a2", "a3"}) {
        unlist(member);
    }
    for (int poll = 0; poll < 10 && twin_.traffic("a1").requests == 0; ++poll) {
        await_poll(monitor);  // The directory is read at its own pace.
    }
    await_poll(monitor);
    const Selection later = monitor.select({}, k_limit);
    EXPECT_EQ(later.postgres, sim_.postgres("a1"));
    EXPECT_EQ(later.member.generation, first.member.generation);
    EXPECT_GT(twin_.traffic("a1").requests, 0U);
    EXPECT_EQ(sim_.traffic("b1").requests, requests) << "it is in another cluster";
}

TEST_F(MonitorOfContainers, KeepsTheNameOfItsPrimaryWhenANamesakeJoins) {
    unlist("a2");
    unlist("a3");
    Monitor monitor(seeds("a"));
    EXPECT_EQ(monitor.select({}, k_limit).member.name, "patroni");
    list("a3");
    await_poll(monitor);
    EXPECT_EQ(monitor.topology()->writable, "patroni");
    EXPECT_EQ(monitor.topology()->find("a3")->name, "patroni@a3");
}

TEST_F(MonitorOfContainers, SkipsTheKnownContainersOfOtherClusters) {
    Client earlier(seeds());
    earlier.status(k_limit);
    const std::size_t requests = sim_.traffic("b1").requests;
    Monitor monitor(seeds("a"), {.known = earlier.known()});
    monitor.select({}, k_limit);
    sim_.kill("a1");
    await_poll(monitor);
    await_poll(monitor);
    EXPECT_EQ(sim_.traffic("b1").requests, requests);
}

TEST_F(MonitorOfContainers, SaysWhyItDoesNotFollowANewClusterOfItsName) {
    Monitor monitor(seeds("a"));
    monitor.select({}, k_limit);
    add_twin();
    for (const char* member : {"a1", "a2", "a3"}) {
        sim_.kill(member);
    }
    monitor.start_select({.tags = {{"never", "set"}}}, k_limit, [](const Result<Selection>&) {});
    twin_.run_real_time();
    EXPECT_TRUE(twin_.wait_until(
        [&] {
            return monitor.topology()->why_not_writable.find("restart this program") !=
                   std::string::npos;
        },
        k_limit));
}

TEST_F(MonitorOfContainers, WithoutAScopeChoosesNoneOfSeveral) {
    EXPECT_THAT([&] { Monitor(seeds()).select({}, k_limit); },
                ::testing::ThrowsMessage<Failure>(::testing::HasSubstr("several clusters")));
}

using observe::ObservedCluster;

/// The first member is the primary. The keys of the members are their names.
ObservedCluster running_cluster(const std::string& identifier,
                                const std::vector<std::string>& keys) {
    ObservedCluster cluster;
    cluster.system_identifier = identifier;
    cluster.primary = keys.front();
    for (const std::string& key : keys) {
        MemberHealth& member = cluster.members.emplace_back();
        member.name = key;
        observe::set_notes(member, {}, {.key = key, .system_identifier = identifier});
        member.state = "running";
        member.observed_at = WallTime();
    }
    return cluster;
}

TEST(FirstChoice, IgnoresAMemberWithOtherDataThatASeedLists) {
    ObservedCluster own = running_cluster("2", {"x"});
    ObservedCluster stray = running_cluster("1", {"y"});
    observe::set_notes(own.members[0], {}, {.system_identifier = "2"});
    observe::set_notes(stray.members[0], {}, {.system_identifier = "1"});
    own.lock_holder = "x";
    EXPECT_EQ(observe::ClusterChoice().choose({&stray, &own}), &own);
}

class ChosenCluster : public ::testing::Test {
protected:
    ChosenCluster() { choice_.choose({&own_}); }

    ObservedCluster own_ = running_cluster("1", {"x", "y"});
    observe::ClusterChoice choice_;
};

TEST_F(ChosenCluster, GetsANewIdentifierFromItsOwnMembers) {
    const ObservedCluster upgraded = running_cluster("2", {"x"});
    ObservedCluster old = running_cluster("1", {"y"});
    old.primary.reset();
    EXPECT_EQ(choice_.choose({&old, &upgraded}), &old) << "a replica can still be promoted";
    old.members[0].state = "stopped";
    EXPECT_EQ(choice_.choose({&old, &upgraded}), &upgraded);
    EXPECT_EQ(choice_.system_identifier(), "2");
}

TEST_F(ChosenCluster, IsAwaitedWhileItsOwnMembersStartWithANewIdentifier) {
    ObservedCluster starting = running_cluster("2", {"x"});
    starting.primary.reset();
    EXPECT_EQ(choice_.choose({&starting}), nullptr);
    EXPECT_TRUE(choice_.may_be_upgraded());
    const ObservedCluster other = running_cluster("3", {"z"});
    EXPECT_EQ(choice_.choose({&other}), nullptr);
    EXPECT_FALSE(choice_.may_be_upgraded());
}

TEST_F(ChosenCluster, IsNotReplacedByOtherMembers) {
    for (const ObservedCluster& other :
         {running_cluster("2", {"z"}), running_cluster("3", {"x", "z"})}) {
        EXPECT_EQ(choice_.choose({&other}), nullptr);
    }
}

TEST_F(ChosenCluster, IsNotReplacedByOneThatHasRunBesideIt) {
    const ObservedCluster own = running_cluster("1", {"x"});
    const ObservedCluster at_old_port = running_cluster("2", {"y"});
    EXPECT_EQ(choice_.choose({&own, &at_old_port}), &own);
    EXPECT_EQ(choice_.choose({&at_old_port}), nullptr);
}

}  // namespace
}  // namespace patroni::testing
