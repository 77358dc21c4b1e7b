#include "report/fleet_summary.hpp"

#include <gtest/gtest.h>

namespace patroni::report {
namespace {

/// A cluster without a leader lock, with this configuration.
Verdict without_lock(const std::string& setting, bool value) {
    Cluster cluster;
    cluster.paused = false;
    cluster.members.emplace_back().name = "p";
    cluster.config = Value::object({{setting, Value(value)}});
    return summarize(cluster, "demo").verdict;
}

TEST(FleetSummary, FailsafeLeaderMayContinueWithoutLock) {
    EXPECT_EQ(without_lock("failsafe_mode", false), Verdict::no_leader);
    EXPECT_EQ(without_lock("failsafe_mode", true), Verdict::unknown);
}

PublishedMember running(const std::string& name, const std::string& role,
                        const std::string& state) {
    PublishedMember member;
    member.name = name;
    member.role = parse_role(role);
    member.role_reported = role;
    member.state = state;
    member.patroni_version = "3.3.11";
    return member;
}

std::vector<std::string> reasons(bool is_standby_cluster, const std::string& leader_state,
                                 const std::string& first, const std::string& second) {
    Cluster cluster;
    cluster.standby_cluster = is_standby_cluster;
    cluster.leader = "a";
    cluster.members = {
        running("a", is_standby_cluster ? "standby_leader" : "primary", leader_state),
        running("b", "replica", first), running("c", "replica", second)};
    return summarize(cluster, "demo").reasons;
}

TEST(FleetSummary, StandbyLeaderThatReadsAnArchiveCanPublishAnOldTimeline) {
    Cluster cluster;
    cluster.standby_cluster = true;
    cluster.leader = "a";
    cluster.members = {running("a", "standby_leader", "in archive recovery"),
                       running("b", "replica", "streaming")};
    cluster.members[0].timeline = 1;
    cluster.members[1].timeline = 2;
    EXPECT_EQ(summarize(cluster, "demo").verdict, Verdict::ok);
}

TEST(FleetSummary, StandbyWithoutWalIsUnhealthy) {
    const std::vector<std::string> told{"not_streaming"};
    EXPECT_EQ(reasons(false, "running", "streaming", "running"), told);
    EXPECT_EQ(reasons(false, "running", "streaming", "in archive recovery"), told);
    EXPECT_EQ(reasons(true, "running", "streaming", "streaming"), told);
    EXPECT_TRUE(reasons(false, "running", "streaming", "streaming").empty());
    EXPECT_TRUE(reasons(true, "in archive recovery", "streaming", "streaming").empty());
}

TEST(FleetSummary, OldPostgresReportsNoWalSource) {
    EXPECT_TRUE(reasons(false, "running", "running", "running").empty());
}

TEST(FleetSummary, UnreadableLeaderKeyIsUnknown) {
    const std::vector<std::string> told{"bad_value", "leader_unseen"};
    EXPECT_EQ(reasons(false, "", "streaming", "streaming"), told);
}

}  // namespace
}  // namespace patroni::report
