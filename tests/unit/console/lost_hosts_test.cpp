#include "console/watch/lost_hosts.hpp"

#include "console/history/events.hpp"

#include <gmock/gmock.h>

namespace console {
namespace {

using std::chrono::seconds;
using testing::IsEmpty;

const patroni::WallTime k_begin{std::chrono::hours(400'000)};

bool is_any(const std::string& /*address*/) {
    return true;
}

/// One member of each cluster on this host, lost one after another.
std::vector<HostedMember> lost(int clusters, seconds pause, const std::string& host = "10.0.0.7") {
    std::vector<HostedMember> members;
    for (int i = 0; i < clusters; ++i) {
        members.push_back({host, "c" + std::to_string(i), false, k_begin + i * pause});
    }
    return members;
}

TEST(LostHosts, ThreeClustersWithinAMinute) {
    const auto hosts = find_lost_hosts(lost(3, seconds(30)), is_any);
    ASSERT_EQ(hosts.size(), 1U);
    EXPECT_EQ(hosts.front().name, "10.0.0.7");
    EXPECT_EQ(hosts.front().clusters, 3U);
    EXPECT_EQ(hosts.front().since, k_begin);
    EXPECT_FALSE(hosts.front().is_critical);
    EXPECT_THAT(find_lost_hosts(lost(2, seconds(1)), is_any), IsEmpty());
    EXPECT_THAT(find_lost_hosts(lost(3, seconds(31)), is_any), IsEmpty()) << "one by one";
}

TEST(LostHosts, ThreeMembersOfOneClusterAreOneCluster) {
    auto members = lost(3, seconds(1));
    members[1].cluster = members[2].cluster = members[0].cluster;
    EXPECT_THAT(find_lost_hosts(members, is_any), IsEmpty());
}

TEST(LostHosts, AHostWithAHealthyMemberIsNotLost) {
    auto members = lost(5, seconds(1));
    members.push_back({"10.0.0.7", "other", false, std::nullopt});
    EXPECT_THAT(find_lost_hosts(members, is_any), IsEmpty());
}

TEST(LostHosts, IgnoresMembersThatWereLostBefore) {
    auto members = lost(3, seconds(1));
    members.push_back({"10.0.0.7", "old", true, k_begin - std::chrono::hours(3)});
    const auto hosts = find_lost_hosts(members, is_any);
    ASSERT_EQ(hosts.size(), 1U);
    EXPECT_EQ(hosts.front().clusters, 3U);
    EXPECT_FALSE(hosts.front().is_critical);
}

TEST(LostHosts, IgnoresLoopbackAddresses) {
    for (const char* address : {"127.0.0.1", "127.0.1.1", "::1", "localhost"}) {
        EXPECT_THAT(find_lost_hosts(lost(3, seconds(1), address), is_one_host), IsEmpty());
    }
    for (const char* address : {"10.0.0.7", "fd00::7", "db7.example"}) {
        EXPECT_EQ(find_lost_hosts(lost(3, seconds(1), address), is_one_host).size(), 1U);
    }
}

TEST(LostHosts, AreOneEventWhileTheyLast) {
    EventLog events;
    auto members = lost(3, seconds(1));
    events.on_lost_hosts("eu1", find_lost_hosts(members, is_any), k_begin);
    ASSERT_EQ(events.all().size(), 1U);
    const Event& event = events.all().front();
    EXPECT_EQ(event.kind, "host_lost");
    EXPECT_THAT(event.text, testing::StartsWith("The host 10.0.0.7 is lost"));
    EXPECT_FALSE(event.is_critical);
    members[1].is_critical = true;
    events.on_lost_hosts("eu1", find_lost_hosts(members, is_any), k_begin);
    EXPECT_TRUE(event.is_critical);
    events.on_store_read("eu1", {}, k_begin);
    EXPECT_FALSE(event.ended) << "it is about no cluster";
    members[0].lost_since.reset();
    events.on_lost_hosts("eu1", find_lost_hosts(members, is_any), k_begin + seconds(60));
    EXPECT_EQ(event.ended, k_begin + seconds(60));
    EXPECT_EQ(events.all().size(), 1U);
}

TEST(LostHosts, RemainInTheLogAfterManyEvents) {
    EventLog events;
    events.on_lost_hosts("eu1", find_lost_hosts(lost(3, seconds(1)), is_any), k_begin);
    for (int i = 0; i < 10'001; ++i) {
        events.on_leader_change("eu1", "demo", {k_begin, "pg1", "pg2"});
    }
    ASSERT_EQ(events.open_problems("eu1", "").size(), 1U);
    EXPECT_EQ(events.open_problems("eu1", "").front().what.kind, k_host_lost);
}

}  // namespace
}  // namespace console
