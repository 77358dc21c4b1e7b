#include "change_rules/loss_evidence.hpp"

#include "change_rules/plan.hpp"
#include "unit/change_rules/clusters.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::change_rules {
namespace {

using patroni::testing::demo_cluster;
using ::testing::HasSubstr;

Cluster cluster_at(const std::string& leader, int position, const std::string& version = "4.1.5") {
    return demo_cluster({{"leader", leader},
                         {"status", R"({"optime":)" + std::to_string(position) + "}"},
                         {"members/pg1", R"({"state":"running","role":"primary","timeline":1,)"
                                         R"("version":")" +
                                             version + "\"}"}});
}

Cluster promoted_at(int position) {
    return demo_cluster({{"leader", "pg2"},
                         {"status", R"({"optime":9000})"},
                         {"history", "[[1," + std::to_string(position) + R"(,"no target"]])"}});
}

LossEvidence evidence_of(const std::string& version = "4.1.5") {
    return {make_plan(cluster_at("pg1", 1000, version), Switchover{}), WalPosition{Lsn(1000), 1}};
}

TEST(LossEvidence, ComparesTheShutdownPositionWithTheSwitchPoint) {
    for (const int switch_point : {1500, 2000, 2120}) {
        LossEvidence evidence = evidence_of();
        evidence.on_cluster(cluster_at("", 2000));
        evidence.on_cluster(cluster_at("pg2", 8000));
        evidence.on_cluster(promoted_at(switch_point));
        const DataLoss loss = evidence.result("pg2");
        EXPECT_EQ(loss.kind, switch_point < 2000 ? DataLoss::Kind::lost : DataLoss::Kind::none);
        EXPECT_THAT(loss.message, HasSubstr(switch_point < 2000 ? "at least 500 B" : ""));
    }
}

TEST(LossEvidence, IsUnknownWithoutAShutdownPosition) {
    LossEvidence missed = evidence_of();
    LossEvidence expired = evidence_of();
    expired.on_cluster(demo_cluster({{"leader", ""}, {"members/pg1", ""}}));
    LossEvidence old_version = evidence_of("1.6.5");
    old_version.on_cluster(cluster_at("", 1000));
    for (LossEvidence* evidence : {&missed, &expired, &old_version}) {
        evidence->on_cluster(promoted_at(1120));
        EXPECT_EQ(evidence->result("pg2").kind, DataLoss::Kind::unknown);
    }
}

TEST(LossEvidence, IsUnknownWithoutASwitchPoint) {
    LossEvidence evidence = evidence_of();
    evidence.on_cluster(cluster_at("", 2000));
    EXPECT_TRUE(evidence.awaits_switch_point());
    EXPECT_EQ(evidence.result("pg2").kind, DataLoss::Kind::unknown);
}

TEST(LossEvidence, CountsOnlyPositionsOfTheOldTimeline) {
    LossEvidence evidence = evidence_of();
    evidence.on_cluster(promoted_at(1120));
    MemberStatus standby;
    standby.role = Role::replica;
    standby.replayed_location = Lsn(5000);
    standby.timeline = 2;
    evidence.on_old_primary(standby);
    EXPECT_EQ(evidence.result("pg2").kind, DataLoss::Kind::unknown);
    standby.timeline = 1;
    evidence.on_old_primary(standby);
    EXPECT_EQ(evidence.result("pg2").kind, DataLoss::Kind::lost);
}

}  // namespace
}  // namespace patroni::change_rules
