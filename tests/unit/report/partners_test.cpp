#include "report/partners.hpp"

#include "codec/partnerships.hpp"
#include "report/analysis/partner_problems.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing::partners {
namespace {

using Link = report::Partner::Link;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// Its only member and the host of that member have the name of the site.
ClusterStatus site(const std::string& name, std::string upstream = {}, const char* data = "71") {
    ClusterStatus cluster;
    cluster.scope = name;
    cluster.system_identifier = data;
    cluster.verdict = Verdict::ok;
    if (upstream.empty()) {
        cluster.primary = name;
        cluster.primaries_seen = {name};
    } else {
        cluster.standby_leader = name;
    }
    cluster.upstream = std::move(upstream);
    MemberHealth& member = cluster.members.emplace_back();
    member.name = name;
    member.postgres = HostPort{name, 5432};
    member.discovered.api = Origin{false, {name, 8008}};
    return cluster;
}

std::vector<report::SeenCluster> seen(const std::vector<ClusterStatus>& clusters,
                                      bool are_named = false) {
    std::vector<report::SeenCluster> all;
    all.reserve(clusters.size());
    for (const ClusterStatus& cluster : clusters) {
        all.push_back({&cluster, codec::site_of(cluster, "dcs"), are_named});
    }
    return all;
}

std::vector<Link> links_of(const ClusterStatus& own, const std::vector<ClusterStatus>& others,
                           bool are_named = false, const std::vector<Partnership>& known = {}) {
    std::vector<Link> links;
    for (const auto& partner : report::find_partners(
             {&own, codec::site_of(own, "dcs")}, own.upstream, seen(others, are_named), known)) {
        links.push_back(partner.link);
    }
    return links;
}

ClusterStatus compared(ClusterStatus own, const std::vector<ClusterStatus>& others,
                       std::vector<Partnership>& known, const std::string& source = "dcs") {
    report::compare_with_partners(own, codec::site_of(own, source), seen(others), known);
    return own;
}

/// West has followed east.
std::vector<Partnership> east_and_west() {
    std::vector<Partnership> known;
    compared(site("west", "east:5432"), {site("east")}, known);
    return codec::partnerships_of(codec::rows_of(known));
}

TEST(Partners, FollowEachOther) {
    EXPECT_THAT(
        links_of(site("west", "gone,EAST:5433,5432"), {site("east"), site("south", "west:5432"),
                                                       site("copy"), site("billing", "", "72")}),
        ElementsAre(Link::upstream, Link::downstream, Link::unknown));
    EXPECT_THAT(links_of(site("west", "east:5432"), {site("east", "", "72")}),
                ElementsAre(Link::other_data));
}

TEST(Partners, AreSeenThroughAProxyWhileTheyStream) {
    ClusterStatus east = site("east");
    EXPECT_THAT(links_of(site("west", "proxy:5432"), {east}), ElementsAre(Link::unknown));
    east.members[0].replication.emplace_back().application_name = "west";
    EXPECT_THAT(links_of(site("west", "proxy:5432"), {east}), ElementsAre(Link::upstream));
}

TEST(Partners, AreNamedOnlyByASourceWithOneCandidate) {
    const ClusterStatus west = site("west", "proxy:5432");
    EXPECT_THAT(links_of(west, {site("east")}, true), ElementsAre(Link::upstream));
    EXPECT_THAT(links_of(west, {site("billing", "", "72")}, true), ElementsAre(Link::other_data));
    EXPECT_THAT(links_of(west, {site("east"), site("copy")}, true),
                ElementsAre(Link::unknown, Link::unknown));
    EXPECT_THAT(links_of(west, {}, true), IsEmpty());
}

TEST(Partners, AreRememberedAfterTheirStreamHasEnded) {
    EXPECT_THAT(
        links_of(site("west", "proxy:5432"), {site("east"), site("copy")}, false, east_and_west()),
        ElementsAre(Link::former, Link::unknown));
}

TEST(Partners, ShowTheLagOfTheStandbyClusterOnTheSameTimeline) {
    ClusterStatus east = site("east");
    ClusterStatus west = site("west", "east:5432");
    east.members[0].lsn = Lsn(5000);
    east.members[0].timeline = 2;
    west.members[0].received_lsn = Lsn(2000);
    west.members[0].timeline = 2;
    std::vector<Partnership> known;
    EXPECT_EQ(compared(west, {east}, known).partners.at(0).lag_bytes, 3000U);
    EXPECT_EQ(compared(east, {west}, known).partners.at(0).lag_bytes, std::nullopt);
    west.members[0].received_lsn = Lsn(9000);
    EXPECT_EQ(compared(west, {east}, known).partners.at(0).lag_bytes, std::nullopt) << "diverged";
    west.members[0].received_lsn = Lsn(2000);
    west.members[0].timeline = 1;
    EXPECT_EQ(compared(west, {east}, known).partners.at(0).lag_bytes, std::nullopt);
}

TEST(Partners, ThatBothAcceptWritesHaveAProblem) {
    auto known = east_and_west();
    const ClusterStatus west = compared(site("west"), {site("east")}, known);
    const ClusterStatus east = compared(site("east"), {site("west")}, known);
    for (const ClusterStatus& cluster : {west, east}) {
        EXPECT_EQ(cluster.verdict, Verdict::degraded);
        ASSERT_TRUE(cluster.has_problem(problem_kind::writable_partner));
        EXPECT_EQ(cluster.problems.front().severity, Severity::critical);
    }
    EXPECT_TRUE(report::is_shared_with_upstream(west, west.problems.front()));
    EXPECT_FALSE(report::is_shared_with_upstream(east, east.problems.front()));
}

TEST(Partners, ThatFollowEachOtherHaveAProblemUntilOneIsPromoted) {
    auto known = east_and_west();
    const ClusterStatus east = site("east", "west:5432");
    EXPECT_TRUE(compared(east, {site("west", "east:5432")}, known)
                    .has_problem(problem_kind::no_writable_site));
    EXPECT_EQ(known.at(0).upstream.scope, "east");
    EXPECT_THAT(compared(east, {site("west")}, known).problems, IsEmpty());
    ASSERT_EQ(known.size(), 1U);
    EXPECT_EQ(known.at(0).upstream.scope, "west");
}

TEST(Partners, AreNeverARestoredCopy) {
    auto known = east_and_west();
    EXPECT_THAT(compared(site("copy"), {site("east")}, known).partners, IsEmpty());
    ClusterStatus namesake = site("west");
    namesake.members[0].discovered.api = Origin{false, {"staging", 8008}};
    EXPECT_THAT(compared(namesake, {site("east")}, known, "other dcs").partners, IsEmpty());
}

TEST(Partners, AreRecognizedWithNewAddressesOrThroughAnotherSource) {
    auto known = east_and_west();
    EXPECT_TRUE(compared(site("west"), {site("east")}, known, "")
                    .has_problem(problem_kind::writable_partner));
    ClusterStatus moved = site("west");
    moved.members[0].discovered.api = Origin{false, {"new-pod", 8008}};
    EXPECT_TRUE(compared(moved, {site("east")}, known).has_problem(problem_kind::writable_partner));
}

TEST(Partners, AreUnknownIfTheyWereNotRead) {
    auto known = east_and_west();
    const ClusterStatus west = compared(site("west"), {}, known);
    EXPECT_EQ(west.partners.at(0).has_primary, std::nullopt);
    EXPECT_THAT(west.problems, IsEmpty());
}

}  // namespace
}  // namespace patroni::testing::partners
