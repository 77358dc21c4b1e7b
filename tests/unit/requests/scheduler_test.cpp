#include "requests/scheduler.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cstdint>

namespace patroni::requests {
namespace {

using namespace std::chrono_literals;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::Ge;
using ::testing::IsEmpty;
using ::testing::Le;
using ::testing::SizeIs;

class Scheduling : public ::testing::Test {
protected:
    static Origin member(std::uint16_t number) { return {false, {"127.0.0.1", number}}; }

    /// Waits for the next requests, and ends them after `response_time`. Returns the wait.
    Duration exchange(Duration response_time) {
        const Time before = now_;
        now_ = std::max(now_, scheduler_.next_wake_up().value());
        const auto waited = std::chrono::ceil<Duration>(now_ - before);
        const auto requests = scheduler_.take_due(now_);
        now_ += response_time;
        for (const Request& request : requests) {
            ++sent_[request.need.server];
            scheduler_.on_result(request, Scheduler::Reach::reached, now_);
        }
        return waited;
    }

    Scheduler scheduler_;
    Time now_{24h};
    std::map<Origin, int> sent_;
};

TEST_F(Scheduling, OneRequestMeetsTheNeedsOfAllOwners) {
    const Demand demand{.needs = {{.server = member(1), .since = now_}}};
    scheduler_.set_demand(1, demand, now_);
    scheduler_.set_demand(2, demand, now_);
    const auto requests = scheduler_.take_due(now_);
    ASSERT_THAT(requests, SizeIs(1));
    EXPECT_THAT(scheduler_.on_result(requests[0], Scheduler::Reach::reached, now_), SizeIs(2));
    EXPECT_EQ(scheduler_.next_wake_up(), std::nullopt);
}

TEST_F(Scheduling, AMemberHasOneOpenRequest) {
    scheduler_.set_demand(
        1, {.needs = {{.server = member(1)}, {.server = member(1), .query = Query::config}}}, now_);
    EXPECT_THAT(scheduler_.take_due(now_), SizeIs(1));
    EXPECT_THAT(scheduler_.take_due(now_ + 1h), IsEmpty());
}

TEST_F(Scheduling, ASlowResponseDelaysASearch) {
    scheduler_.set_demand(
        1, {.needs = {{.server = member(1), .interval = 1s, .pace = Pace::search}}}, now_);
    exchange(10ms);
    EXPECT_LE(exchange(700ms), 1200ms);
    EXPECT_THAT(exchange(10ms), AllOf(Ge(3s), Le(9s)));
    EXPECT_THAT(exchange(10ms), AllOf(Ge(1500ms), Le(4500ms)))
        << "all clients would return together";
}

TEST_F(Scheduling, NothingDelaysAPunctualNeed) {
    scheduler_.set_demand(1, {.needs = {{.server = member(1), .interval = 5s}}}, now_);
    scheduler_.budget(1).spend(100, now_);
    exchange(9s);
    EXPECT_THAT(exchange(9s), AllOf(Ge(4s), Le(6s)));
}

TEST_F(Scheduling, MembersShareTheBudget) {
    Demand demand;
    for (const std::uint16_t number : std::initializer_list<std::uint16_t>{1, 2, 3}) {
        demand.needs.push_back({.server = member(number), .interval = 1s, .pace = Pace::search});
    }
    scheduler_.set_demand(1, demand, now_);
    for (const Time end = now_ + 300s; now_ < end;) {
        exchange(10ms);
    }
    for (const Need& need : demand.needs) {
        EXPECT_THAT(sent_[need.server], AllOf(Ge(35), Le(50)));
    }
}

TEST_F(Scheduling, ThousandsOfOtherClustersDoNotDelayASelectedOne) {
    for (std::uint16_t number = 2; number < 2000; ++number) {
        scheduler_.set_demand(number,
                              {.needs = {{.server = member(number)}}, .is_background = true}, now_);
    }
    EXPECT_THAT(scheduler_.take_due(now_), SizeIs(128));
    scheduler_.set_demand(1, {.needs = {{.server = member(1), .since = now_}}}, now_);
    const auto requests = scheduler_.take_due(now_);
    ASSERT_THAT(requests, SizeIs(1));
    EXPECT_EQ(requests[0].owner, 1U);
}

TEST_F(Scheduling, CallsToOneServerTakeTurns) {
    EXPECT_TRUE(scheduler_.add_call(1, member(1), now_ + 1s, now_));
    EXPECT_FALSE(scheduler_.add_call(2, member(1), now_ + 1s, now_));
    EXPECT_FALSE(scheduler_.add_call(3, member(1), now_ + 1s, now_));
    EXPECT_TRUE(scheduler_.add_call(4, member(2), now_ + 1s, now_));
    EXPECT_THAT(scheduler_.take_due_calls(now_), IsEmpty());
    scheduler_.on_call_result(member(1));
    EXPECT_LE(scheduler_.next_wake_up().value(), now_);
    EXPECT_THAT(scheduler_.take_due_calls(now_), ElementsAre(2));
}

TEST_F(Scheduling, ACallWaitsForAnOpenNeedOnlyUntilItsLatestTime) {
    scheduler_.set_demand(1, {.needs = {{.server = member(1)}}}, now_);
    ASSERT_THAT(scheduler_.take_due(now_), SizeIs(1));
    EXPECT_FALSE(scheduler_.add_call(1, member(1), now_ + 1s, now_));
    EXPECT_EQ(scheduler_.next_wake_up(), now_ + 1s);
    EXPECT_THAT(scheduler_.take_due_calls(now_ + 1s), ElementsAre(1));
}

TEST_F(Scheduling, CallsNeverDelayANeed) {
    scheduler_.set_demand(1, {.needs = {{.server = member(1)}}}, now_);
    std::size_t sent = 0;
    for (std::uint16_t number = 1; number <= 1000; ++number) {
        if (scheduler_.add_call(number, member(number), now_ + 1s, now_)) {
            ++sent;
        }
    }
    EXPECT_EQ(sent, 128U) << "the other connections are kept for the needs";
    EXPECT_THAT(scheduler_.take_due(now_), SizeIs(1));
}

}  // namespace
}  // namespace patroni::requests
