#include "codec/dcs_values.hpp"
#include "codec/gone_members.hpp"
#include "codec/roster_types.hpp"
#include "roster/merge.hpp"

#include <gtest/gtest.h>

namespace patroni::codec {
namespace {

WallTime at(const char* text) {
    return *Timestamp::parse(text)->time;
}

HistoryEntry change(const char* time, const char* leader) {
    return {.timeline = 1, .lsn = {}, .reason = {}, .timestamp = time, .new_leader = leader};
}

ClusterOverview led_by_pg3() {
    ClusterOverview overview;
    overview.members.resize(2);
    overview.members[0].name = "pg2";
    overview.members[0].role = Role::replica;
    overview.members[1].name = "pg3";
    overview.members[1].role = Role::primary;
    return overview;
}

const std::vector<HistoryEntry> k_history = {
    change("2026-12-20T01:00:00+00:00", "pg9"), change("2026-12-20T08:30:00+00:00", "pg1"),
    change("2026-12-20T09:40:00+00:00", "pg2"), change("2026-12-20T10:00:00+00:00", "pg3")};

TEST(PreviousLeader, IsNamedFromTheSecondPromotionOn) {
    std::vector history{change("2026-12-20T10:00:00+00:00", "pg2")};
    EXPECT_FALSE(names_previous_leader(history));
    history.push_back(change("2026-12-20T10:10:00+00:00", "pg2"));
    EXPECT_TRUE(names_previous_leader(history));
    history.front().new_leader.reset();
    EXPECT_FALSE(names_previous_leader(history)) << "that promotion was not made by Patroni";
}

TEST(FormerLeaders, ListsLeadersOfTheLastHour) {
    auto overview = led_by_pg3();
    add_former_leaders(overview, k_history, at("2026-12-20T10:01:00+00:00"));
    ASSERT_EQ(overview.gone.size(), 1U);  // pg2 is listed, and pg9 was replaced long before.
    EXPECT_EQ(overview.gone[0].name, "pg1");
    EXPECT_TRUE(overview.gone[0].may_have_led);
}

TEST(FormerLeaders, OmitsFollowersOfThePresentLeader) {
    for (const auto* led_by : {"pg1", "pg3"}) {
        auto overview = led_by_pg3();
        const std::vector<RosterEntry> known = {{.name = "pg1",
                                                 .scope = "demo",
                                                 .api = {},
                                                 .postgres = {},
                                                 .registrator = {},
                                                 .memory = {.led_by = led_by}}};
        add_former_leaders(overview, k_history, at("2026-12-20T10:01:00+00:00"), known);
        EXPECT_EQ(overview.gone.size(), led_by == known[0].name ? 1U : 0U);
    }
}

TEST(FormerLeaders, IgnoresOldLeaderChanges) {
    auto overview = led_by_pg3();
    add_former_leaders(overview, k_history, at("2026-12-20T12:00:00+00:00"));
    EXPECT_TRUE(overview.gone.empty());
}

TEST(FormerLeaders, IncludeTheUnnamedFirstLeaderAfterASecondChange) {
    const auto after_second_change = [](const char* time) {
        return former_leaders({change("2026-12-20T10:00:00+00:00", "pg3"), change(time, "pg2")},
                              "pg2", at(time));
    };
    const FormerLeaders soon = after_second_change("2026-12-20T10:00:05+00:00");
    EXPECT_EQ(soon.names, std::set<std::string>{"pg3"});
    EXPECT_TRUE(soon.has_unknown);
    EXPECT_FALSE(after_second_change("2026-12-20T12:00:00+00:00").has_unknown);
}

TEST(FormerLeaders, OfAFreeLockDoNotIncludeThoseOfAnOldChange) {
    const FormerLeaders former =
        former_leaders(k_history, std::nullopt, at("2027-03-01T00:00:00+00:00"));
    EXPECT_EQ(former.names, std::set<std::string>{"pg3"});
    EXPECT_FALSE(former.has_unknown);
}

TEST(FormerLeaders, UnknownBeforePatroni211) {
    const std::vector<HistoryEntry> old = {
        {.timeline = 1, .lsn = {}, .reason = {}, .timestamp = {}, .new_leader = {}}};
    EXPECT_TRUE(former_leaders(old, "pg3", WallTime()).has_unknown);
}

std::vector<std::string> names_of(const std::vector<GoneMember>& gone) {
    std::vector<std::string> names;
    for (const GoneMember& member : gone) {
        names.push_back(member.name);
    }
    return names;
}

RosterEntry seen_as(const std::string& name) {
    return {.name = name,
            .scope = "demo",
            .api = Origin{false, {"127.0.0.3", 8008}},
            .postgres = HostPort{"127.0.0.3", 5432},
            .registrator = {}};
}

GoneMember named_by(const std::string& name, const std::string& key) {
    const std::map<std::string, NamedIn> places{{"status", NamedIn::status_key},
                                                {"sync", NamedIn::sync_key},
                                                {"history", NamedIn::other_key},
                                                {"failsafe", NamedIn::other_key}};
    return {
        .name = name, .named_by = "/service/demo/" + key, .api = {}, .named_in = places.at(key)};
}

TEST(VanishedMembers, SlotBelongsToTheSameMember) {
    for (const char* name : {"pg-2", "pg.2", "PG_2", "pg 2", "pg/2", "pg\u00c4"}) {
        std::vector<GoneMember> gone = {named_by(slot_name_from_member_name(name), "status")};
        add_vanished(gone, seen_as(name), "pg1");
        EXPECT_EQ(names_of(gone), std::vector<std::string>{name});
        EXPECT_EQ(gone[0].postgres, seen_as(name).postgres);
    }
    std::vector<GoneMember> gone = {named_by("pg_2", "sync")};  // Not the name of a slot.
    add_vanished(gone, seen_as("pg-2"), "pg1");
    EXPECT_EQ(gone.size(), 2U);
}

TEST(VanishedMembers, OmitsForgottenMembers) {
    RosterEntry before = seen_as("pg-3");
    before.memory.is_forgotten = true;
    for (const char* key : {"status", "history", "failsafe"}) {
        std::vector<GoneMember> gone = {
            named_by(key == std::string("status") ? "pg_3" : "pg-3", key)};
        add_vanished(gone, before, "pg1");
        EXPECT_TRUE(gone.empty()) << key;
    }
    std::vector<GoneMember> gone = {named_by("pg-3", "sync")};
    add_vanished(gone, before, "pg1");
    EXPECT_EQ(gone.size(), 1U) << "commits may wait for it";
}

TEST(VanishedMembers, SameAddressesAreARename) {
    roster::Members known;
    const auto now = at("2026-12-20T10:00:00+00:00");
    WallTime listed_at = now;
    const auto list = [&](const std::string& name, WallTime time) {
        known = roster::merge_members({seen_as(name)}, known, std::exchange(listed_at, time), time);
    };
    list("pg3", now);
    list("db3", now);
    ASSERT_EQ(known.size(), 2U);
    EXPECT_EQ(known[1].name, "pg3");
    EXPECT_TRUE(known[1].memory.is_forgotten);
    const auto later = now + std::chrono::hours(24 * 30);
    list("db3", later);
    EXPECT_EQ(known.size(), 2U) << "its slot may be there for as long";
    list("pg3", later);
    EXPECT_FALSE(known[0].memory.is_forgotten) << "it is back";
}

}  // namespace
}  // namespace patroni::codec
