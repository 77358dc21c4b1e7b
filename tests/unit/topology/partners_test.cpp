#include "topology/partners.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing::partners {
namespace {

using Link = topology::Partner::Link;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

/// Its only member and the host of that member have the name of the site.
ClusterStatus site(const std::string& name, std::string upstream = {}, const char* data = "71") {
    ClusterStatus cluster;
    cluster.scope = name;
    cluster.system_identifier = data;
    if (!upstream.empty()) {
        cluster.standby_leader = name;
    }
    cluster.upstream = std::move(upstream);
    MemberHealth& member = cluster.members.emplace_back();
    member.name = name;
    member.postgres = HostPort{name, 5432};
    return cluster;
}

std::vector<Link> links_of(const ClusterStatus& own, std::vector<ClusterStatus> others,
                           bool are_named = false) {
    std::vector<Link> links;
    for (const auto& partner :
         topology::find_partners(own, own.upstream, std::move(others), are_named)) {
        links.push_back(partner.link);
    }
    return links;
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

}  // namespace
}  // namespace patroni::testing::partners
