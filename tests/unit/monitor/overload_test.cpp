#include "monitor/overload.hpp"

#include "support/idle_clock.hpp"
#include "support/scripted_server.hpp"

#include <patroni/monitor.hpp>

#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <utility>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

MemberHealth responding_after(std::chrono::milliseconds time) {
    MemberHealth member;
    member.round_trip = time;
    return member;
}

MemberHealth timing_out_in(ErrorStep step) {
    MemberHealth member;
    member.error = Error{.kind = ErrorKind::timeout, .step = step};
    return member;
}

Overload overload_of(const std::vector<MemberHealth>& members) {
    return overload_after_poll(Overload::none, members, 2s);
}

TEST(OverloadOfMembers, ShowsInSlowResponsesAndInUnfinishedHandshakes) {
    EXPECT_EQ(overload_of({responding_after(1500ms), timing_out_in(ErrorStep::tls)}),
              Overload::seen_once);
}

TEST(OverloadOfMembers, IsNotAssumedBesideAMemberThatCouldBePromotedAtOnce) {
    const MemberHealth hung = timing_out_in(ErrorStep::tls);
    EXPECT_EQ(overload_of({hung, hung, responding_after(10ms)}), Overload::none);
}

TEST(OverloadOfMembers, IsNotAssumedForALostNetworkOrTheLastMember) {
    const MemberHealth lost = timing_out_in(ErrorStep::tcp);
    EXPECT_EQ(overload_of({lost, lost, lost}), Overload::none);
    EXPECT_EQ(overload_of({lost, lost, responding_after(1500ms)}), Overload::none);
}

TEST(OverloadOfMembers, IsNotAssumedAfterTheShortFirstPoll) {
    const std::vector members(3, timing_out_in(ErrorStep::tls));
    EXPECT_EQ(overload_after_poll(Overload::none, members, 300ms), Overload::none);
}

TEST(OverloadOfMembers, LastsUntilAMemberRespondsInTime) {
    std::vector members(3, timing_out_in(ErrorStep::tls));
    EXPECT_EQ(overload_after_poll(Overload::seen_once, members, 2s), Overload::lasting);
    EXPECT_EQ(overload_after_poll(Overload::lasting, members, 2s), Overload::lasting);
    members.back() = responding_after(10ms);
    EXPECT_EQ(overload_after_poll(Overload::lasting, members, 2s), Overload::none);
}

TEST(OverloadOfMembers, SlowsThePollsOfAWaitingMonitor) {
    const IdleClock clock;
    const auto respond_late = [](const SeenRequest&) {
        IdleClock::sleep_for(1100ms);
        return python_answer(200, R"({"state": "running", "role": "replica", "timeline": 1, )"
                                  R"("patroni": {"version": "3.0.4", "scope": "demo"}})");
    };
    const ScriptedServer first(respond_late);
    const ScriptedServer second(respond_late);
    Discovery known;
    for (const auto& [name, server] : {std::pair("pg1", &first), std::pair("pg2", &second)}) {
        known.members.push_back({.name = name,
                                 .scope = "demo",
                                 .api = Origin{false, server->address()},
                                 .postgres = closed_port(),
                                 .registrator = {}});
    }
    Monitor monitor(Seeds::etcd3(closed_port().text(), "demo").value(), {.known = known});
    EXPECT_THROW(monitor.select({}, 10s), Failure);
    EXPECT_GE(first.requests().size(), 2U);
    EXPECT_LE(first.requests().size(), 4U) << "the budget alone allows seven";
}

}  // namespace
}  // namespace patroni::testing
