#include "change_rules/planned_candidate.hpp"

#include "observe/member_notes.hpp"

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

/// The leader pg1 and pg2 are in one site. pg3 is in another one, and a little ahead.
class PlannedCandidate : public ::testing::Test {
protected:
    PlannedCandidate() {
        cluster_.primary = "pg1";
        add("pg1", "east", 0).can_take_over.reset();
        add("pg2", "east", 4096);
        add("pg3", "west", 0).takes_over = true;
    }

    MemberHealth& add(const char* name, const char* site, std::uint64_t lag) {
        MemberHealth& member = cluster_.members.emplace_back();
        member.name = name;
        member.can_take_over = true;
        member.lag_bytes = lag;
        member.received_lsn = member.replayed_lsn = Lsn((1U << 30U) - lag);
        observe::set_notes(member, {.site = site});
        return member;
    }

    std::string chosen(const advice::MemberFilter& filter = nullptr) const {
        return change_rules::planned_candidate(cluster_, filter).value().name;
    }

    ClusterStatus cluster_;
};

TEST_F(PlannedCandidate, IsInTheSiteOfTheLeader) {
    EXPECT_EQ(chosen(), "pg2");
    EXPECT_EQ(chosen([](const MemberHealth& member) { return member.name != "pg2"; }), "pg3");
}

TEST_F(PlannedCandidate, HasTheMostWalIfTheLeaderHasNoSite) {
    observe::set_notes(cluster_.members[0], {});
    observe::set_notes(cluster_.members[1], {});
    EXPECT_EQ(chosen(), "pg3");
}

TEST_F(PlannedCandidate, IsInAnotherSiteIfTheLocalOneIsUnsuitable) {
    const MemberHealth suitable = cluster_.members[1];
    MemberHealth& local = cluster_.members[1];
    local.can_take_over = false;
    EXPECT_EQ(chosen(), "pg3");
    local = suitable;
    local.reasons = {"not_streaming"};
    EXPECT_EQ(chosen(), "pg3");
    local = suitable;
    local.replayed_lsn = Lsn(1U << 29U);
    EXPECT_EQ(chosen(), "pg3");
    local = suitable;
    cluster_.members[2].pending_restart_reason =
        Value::parse(R"({"max_connections": {"old_value": "40", "new_value": "90"}})").value();
    EXPECT_EQ(chosen(), "pg3") << "it would stop under a leader with a higher limit";
}

}  // namespace
}  // namespace patroni::testing
