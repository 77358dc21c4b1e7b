#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>

#include <gmock/gmock.h>

namespace patroni {
namespace {

ClusterStatus cluster_of(const std::string& scope, const std::string& identifier, bool responds) {
    MemberHealth member;
    member.name = "pg1";
    if (responds) {
        member.observed_at = WallTime();
    }
    ClusterStatus cluster;
    cluster.scope = scope;
    cluster.system_identifier = identifier;
    cluster.members = {member};
    return cluster;
}

TEST(Find, AReportHasItsClustersByScope) {
    StatusReport report;
    report.clusters = {cluster_of("batman", "1", true), cluster_of("robin", "2", true)};
    ASSERT_EQ(report.find("robin"), &report.clusters.at(1));
    EXPECT_EQ(report.find("robin")->find("pg1"), &report.clusters.at(1).members.at(0));
    EXPECT_EQ(report.find("joker"), nullptr);
    EXPECT_EQ(report.find(""), nullptr);
}

TEST(Find, AReferenceNeedsAnExistingName) {
    StatusReport report;
    report.clusters = {cluster_of("batman", "1", true)};
    EXPECT_EQ(&report.cluster("batman").member("pg1"), &report.clusters.at(0).members.at(0));
    EXPECT_THAT(
        [&] { report.cluster("robin"); },
        ::testing::ThrowsMessage<Failure>(::testing::HasSubstr("there is no cluster robin")));
    EXPECT_THAT([&] { report.cluster("batman").member("pg2"); },
                ::testing::ThrowsMessage<Failure>(::testing::HasSubstr(R"(Choose one of "pg1")")));
    EXPECT_EQ(::testing::PrintToString(report.cluster("batman")), to_line(report.clusters.at(0)));
}

TEST(Find, TwoClustersOfOneScopeNeedAReasonForTheChoice) {
    StatusReport report;
    report.clusters = {cluster_of("batman", "1", true), cluster_of("batman", "2", true)};
    EXPECT_EQ(report.find("batman"), nullptr);
    report.clusters.at(0) = cluster_of("batman", "1", false);
    EXPECT_EQ(report.find("batman"), &report.clusters.at(1));
}

TEST(Find, AnOverviewHasItsMembersByName) {
    ClusterOverview overview;
    overview.members.emplace_back().name = "pg1";
    EXPECT_EQ(overview.find("pg1"), &overview.members.at(0));
    EXPECT_EQ(overview.find("pg2"), nullptr);
}

}  // namespace
}  // namespace patroni
