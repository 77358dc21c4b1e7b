#include "unit/report/picture.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::Not;

constexpr const char* k_start = "2026-11-23 15:02:38.318677+00:00";
constexpr const char* k_other_start = "2026-11-22 15:02:38.318677+00:00";

MemberStatus started(MemberStatus status, const char* when, const std::string& name) {
    status.postmaster_start_time = Timestamp::parse(when);
    status.name = name;
    return status;
}

RosterEntry called(const std::string& name) {
    RosterEntry member;
    member.name = name;
    return member;
}

PublishedMember listed(const std::string& name, Role role, int host) {
    auto member = published(name, role, 0);
    member.api = Origin{false, {"10.0.0." + std::to_string(host), 8008}};
    member.postgres = HostPort{"10.0.0." + std::to_string(host), 5432};
    return member;
}

std::vector<PublishedMember> three() {
    return {listed("pg1", Role::primary, 1), listed("pg2", Role::replica, 2),
            listed("pg3", Role::replica, 3)};
}

/// pg1 is the primary, pg2 a replica, and this server responds at the address of pg3.
Picture at_pg3(MemberStatus stranger) {
    Picture picture;
    picture.answers("pg1", started(primary_at(5), k_start, "pg1"));
    picture.answers("pg2", started(replica_at(5, 5), k_start, "pg2"));
    picture.add(called("pg3"), std::move(stranger));
    picture.store(stored(three(), "pg1"));
    return picture;
}

TEST(AssignResponses, SecondPrimaryIsASplitWithAnyName) {
    struct Names {
        const char *name, *scope, *reason;
    };
    for (const Names& names :
         {Names{"pg1", "demo", "name_mismatch"}, Names{"pg2", "demo", "name_mismatch"},
          Names{"unheard", "demo", "name_mismatch"}, Names{"pg3", "demo2", "scope_mismatch"},
          Names{"pg1", "demo2", "scope_mismatch"}}) {
        auto second = started(primary_at(5), k_other_start, names.name);
        second.scope = names.scope;
        const auto cluster = at_pg3(second).only();
        EXPECT_EQ(cluster.verdict, Verdict::split) << names.name << names.scope;
        EXPECT_THAT(cluster.primaries_seen, ElementsAre("pg1", "pg3"));
        EXPECT_THAT(row(cluster, "pg3").reasons, ElementsAre(names.reason, "without_lock"));
    }
}

TEST(AssignResponses, ServerWithTwoAddressesIsNoSplit) {
    const auto cluster = at_pg3(started(primary_at(5), k_start, "pg1")).only();
    EXPECT_EQ(cluster.verdict, Verdict::degraded);
    EXPECT_EQ(cluster.primary, "pg1");
    EXPECT_THAT(row(cluster, "pg3").reasons, ElementsAre("name_mismatch"));
}

TEST(AssignResponses, ServerWithOtherDataIsNoSplit) {
    auto stranger = started(primary_at(5), k_other_start, "pg1");
    stranger.system_identifier = "99";
    const auto cluster = at_pg3(stranger).only();
    EXPECT_EQ(cluster.primary, "pg1");
    EXPECT_THAT(row(cluster, "pg3").reasons, ElementsAre("name_mismatch"));
}

TEST(AssignResponses, CopyOnTheHostOfAFormerLeaderIsNoSplit) {
    auto copy = started(primary_at(5), k_other_start, "pg3");
    copy.scope = "staging";
    auto picture = at_pg3(copy);
    picture.discovery.members[2].seen_at = WallTime{};
    EXPECT_EQ(picture.only().primary, "pg1");
}

TEST(AssignResponses, SwappedAddresses) {
    Picture picture;
    picture.add(called("pg1"), started(replica_at(5, 5), k_start, "pg2"));
    picture.add(called("pg2"), started(primary_at(5), k_start, "pg1"));
    picture.store(stored(three(), "pg1"));
    const auto cluster = picture.only();
    EXPECT_EQ(cluster.primary, "pg1");
    EXPECT_THAT(problem_kinds(cluster), Contains("name_mismatch pg1"));
    EXPECT_THAT(problem_kinds(cluster), Contains("name_mismatch pg2"));
}

TEST(AssignResponses, ServersWithOneNameAreNamedByAddress) {
    Picture picture;
    picture.add({}, started(primary_at(5), k_start, "pg1"));
    picture.add({}, started(replica_at(5, 5), k_start, "pg2"));
    picture.add({}, started(primary_at(5), k_other_start, "pg1"));
    picture.overview(0, overview_of(three()));
    const auto cluster = picture.only();
    EXPECT_EQ(cluster.verdict, Verdict::split);
    EXPECT_THAT(row_names(cluster), ElementsAre("pg1", "pg2", "pg3"));
    EXPECT_EQ(row(cluster, "pg3").postgres, (HostPort{"10.0.0.3", 5432}));
    EXPECT_THAT(problem_kinds(cluster), Not(Contains("unlisted_member pg3")));
}

}  // namespace
}  // namespace patroni::testing
