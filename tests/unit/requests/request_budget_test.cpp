#include "requests/request_budget.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

constexpr RequestBudget::Time k_budget_start{24h};

/// The requests of a client that sends a round whenever the budget allows it, for a minute.
std::size_t requests_in_a_minute(bool is_urgent, std::size_t round) {
    RequestBudget budget;
    budget.set(is_urgent, round, k_budget_start);
    std::size_t requests = 0;
    for (auto now = k_budget_start; now < k_budget_start + 1min;
         now = std::max(now, budget.ready_at())) {
        budget.spend(round, now);
        requests += round;
    }
    return requests;
}

TEST(RequestBudget, LetsOnlyAnUrgentRoundOverdrawIt) {
    RequestBudget budget;
    budget.set(false, 3, k_budget_start);
    budget.spend(5, k_budget_start);
    EXPECT_EQ(budget.ready_at(1), k_budget_start);
    EXPECT_EQ(budget.ready_at(3), k_budget_start + 5s);
    budget.set(true, 3, k_budget_start);
    EXPECT_EQ(budget.ready_at(3), k_budget_start);
}

TEST(RequestBudget, AllowsHalfARequestASecond) {
    EXPECT_EQ(requests_in_a_minute(false, 1), 29U);
    EXPECT_EQ(requests_in_a_minute(false, 3), 30U);
}

TEST(RequestBudget, AllowsTwoASecondWhileACallerWaits) {
    EXPECT_EQ(requests_in_a_minute(true, 1), 101U);
    EXPECT_EQ(requests_in_a_minute(true, 3), 102U);
}

TEST(RequestBudget, CanForgiveALargeDebt) {
    RequestBudget budget;
    budget.set(true, 3, k_budget_start);
    budget.spend(240, k_budget_start);
    budget.limit_debt();
    EXPECT_LT(budget.ready_at(), k_budget_start + 10s);
    EXPECT_GT(budget.ready_at(), k_budget_start + 5s);
}

TEST(RequestBudget, SavesNoMoreThanOneBurst) {
    RequestBudget budget;
    const auto later = k_budget_start + 1h;
    budget.spend(5, later);
    EXPECT_LE(budget.ready_at(), later);
    budget.spend(1, later);
    EXPECT_EQ(budget.ready_at(), later + 2500ms);
    budget.refill();
    EXPECT_LE(budget.ready_at(), later);
}

}  // namespace
}  // namespace patroni::testing
