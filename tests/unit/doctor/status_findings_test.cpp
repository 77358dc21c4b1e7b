#include "unit/doctor/findings_fixture.hpp"

namespace patroni::doctor {
namespace {

DoctorReport report_for(const ClusterStatus& cluster) {
    StatusReport status;
    status.clusters = {cluster};
    DoctorReport report;
    report.scope.found = true;
    agree_with_status(status, report);
    return report;
}

TEST_F(Findings, WhatPagesInStatusIsAFailureOrAGap) {
    EXPECT_TRUE(report_for(status).is_healthy());
    EXPECT_TRUE(report_for(status).unexamined.empty());
    status.verdict = Verdict::unknown;
    EXPECT_FALSE(report_for(status).unexamined.empty());
    status.verdict = Verdict::split;
    EXPECT_FALSE(report_for(status).is_healthy());
}

TEST_F(Findings, APauseIsNoCauseWhileAllMembersAreDown) {
    status.paused = true;
    EXPECT_EQ(findings_of(cluster).front().kind, "paused");
    status.problems = {{problem_kind::nobody_answered, "", "start pg1 first", Severity::critical}};
    EXPECT_EQ(findings_of(cluster).front().kind, problem_kind::nobody_answered);
}

TEST_F(Findings, TheAdviceForAHostNamesTheConfiguration) {
    status.members[1].healthy = false;
    replica().version = 170000;
    EXPECT_THAT(unexamined_parts(cluster, "").back().remedy,
                ::testing::HasSubstr("doctor with -c and Patroni's configuration file"));
}

TEST_F(Findings, AWarningDoesNotHideThatWritesFail) {
    status.problems = {{problem_kind::read_only, "pg1", "is read-only", Severity::critical}};
    std::vector<Finding> findings = {{.kind = "other", .cause = "", .member = "pg1"}};
    add_status_findings(cluster, findings);
    EXPECT_EQ(findings.back().kind, problem_kind::read_only);
}

TEST_F(Findings, OnlyItsOwnAdvancingCopyExcusesAReplica) {
    status.members[1].state = "creating replica";
    status.members[1].postgres->host = "10.0.0.2";
    const auto kind_with = [&](const BaseBackup& backup) {
        primary().base_backups = {backup};
        std::vector<Finding> findings = {{.kind = "wal_removed", .cause = "", .member = "pg2"}};
        excuse_advancing_copies(cluster, findings);
        return findings.at(0).kind;
    };
    EXPECT_EQ(kind_with({"10.0.0.2", true}), "being_copied");
    EXPECT_EQ(kind_with({"10.0.0.2", false}), "wal_removed");
    EXPECT_EQ(kind_with({"10.0.0.7", true}), "wal_removed");
}

}  // namespace
}  // namespace patroni::doctor
