#include "unit/report/analysis/two_members.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing::cluster_problems {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

constexpr std::uint64_t k_megabyte = 1U << 20U;
constexpr std::uint64_t k_end = 1000 * k_megabyte;

std::vector<std::string> faults_of(const char* tags, std::uint64_t to_receive,
                                   std::uint64_t to_replay) {
    MemberStatus replica = replica_at(k_end - to_receive, k_end - to_receive - to_replay);
    replica.tags = codec::parse_json(tags).value();
    return two_members("{}", primary_at(k_end), replica).only().member("r").reasons;
}

TEST(IntendedLag, OfADelayedReplicaIsOnlyInItsReplay) {
    const char* delayed = R"({"nofailover": true, "noloadbalance": true})";
    EXPECT_THAT(faults_of(delayed, 0, 500 * k_megabyte), IsEmpty());
    EXPECT_THAT(faults_of(delayed, 20 * k_megabyte, 0), ElementsAre("lagging"));
    EXPECT_THAT(faults_of(R"({"nofailover": true})", 0, 500 * k_megabyte),
                ElementsAre("replay_lag"))
        << "clients read from it";
}

TEST(IntendedLag, OfAnArchiveReplicaIsTwoSegments) {
    EXPECT_THAT(faults_of(R"({"nostream": true})", 20 * k_megabyte, 0), IsEmpty());
    EXPECT_THAT(faults_of(R"({"nostream": true})", 40 * k_megabyte, 0), ElementsAre("lagging"));
}

TEST(IntendedLag, OfAStandbyLeaderInArchiveRecoveryDependsOnItsHost) {
    const auto faults_with = [](const char* config) {
        MemberStatus leader = replica_at(k_end, k_end);
        leader.role = Role::standby_leader;
        leader.replication_state = "in archive recovery";
        return two_members(config, leader, replica_at(k_end, k_end)).only().member("p").reasons;
    };
    EXPECT_THAT(faults_with(R"({"standby_cluster": {"restore_command": "cp"}})"), IsEmpty());
    EXPECT_THAT(faults_with(R"({"standby_cluster": {"restore_command": "cp", "host": "db1"}})"),
                ElementsAre("not_streaming"));
    EXPECT_THAT(faults_with(R"({"standby_cluster": {"restore_command": "cp", "host": "db1",
                                                    "recovery_min_apply_delay": "4h"}})"),
                IsEmpty());
}

}  // namespace
}  // namespace patroni::testing::cluster_problems
