#include "patctl/render/command_output.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

MemberHealth member(std::string name, Role role, std::string state) {
    MemberHealth made;
    made.name = std::move(name);
    made.role = role;
    made.role_source = FactSource::live;
    made.state = std::move(state);
    return made;
}

std::string explained(const ClusterStatus& cluster) {
    return patctl::render::explanation(cluster, " -c patroni.yml", patctl::Format::pretty);
}

/// Patroni would perform it after the start, and demote the recovered leader.
TEST(Explain, SuggestsNoFailoverWhileTheLeaderIsStarting) {
    ClusterStatus cluster;
    cluster.scope = "demo";
    cluster.lock_source = FactSource::dcs;
    cluster.lock_holder = "pg1";
    cluster.members = {member("pg1", Role::primary, "starting"),
                       member("pg2", Role::replica, "running")};
    cluster.members[1].can_take_over = cluster.members[1].takes_over = true;
    cluster.members[0].can_take_over = false;
    EXPECT_THAT(explained(cluster), AllOf(HasSubstr("Wait for pg1, up to 300 s for each start."),
                                          Not(HasSubstr("patctl failover"))));
    cluster.paused = true;
    cluster.members[0].reasons = {"not_running"};
    EXPECT_THAT(explained(cluster), AllOf(HasSubstr("Wait for pg1"), Not(HasSubstr("  patctl"))))
        << "a restart would begin the recovery again";
}

TEST(Explain, SuggestsASwitchoverThatPatroniAccepts) {
    ClusterStatus cluster;
    cluster.scope = "demo";
    cluster.primary = cluster.lock_holder = "pg1";
    cluster.lock_source = FactSource::dcs;
    cluster.members = {member("pg1", Role::primary, "running"),
                       member("pg2", Role::replica, "running")};
    cluster.members[1].can_take_over = cluster.members[1].takes_switchover = true;
    EXPECT_THAT(explained(cluster), HasSubstr("patctl switchover -c patroni.yml demo --candidate"));
    cluster.members[1].takes_switchover = false;
    cluster.takes_switchover = true;
    EXPECT_THAT(explained(cluster), HasSubstr("patctl switchover -c patroni.yml demo --dry-run"));
    cluster.takes_switchover = false;
    EXPECT_THAT(explained(cluster), HasSubstr("Patroni refuses a switchover"));
}

TEST(Explain, SuggestsAFailoverThatIsNotAutomatic) {
    ClusterStatus cluster;
    cluster.scope = "demo";
    cluster.verdict = Verdict::no_leader;
    cluster.lock_source = FactSource::dcs;
    cluster.members = {member("pg1", Role::replica, "running")};
    cluster.members[0].can_take_over = false;
    cluster.members[0].obstacle = "is not synchronous";
    EXPECT_THAT(explained(cluster),
                HasSubstr("patctl failover -c patroni.yml demo --candidate pg1 --dry-run"));
}

}  // namespace
}  // namespace patroni::testing
