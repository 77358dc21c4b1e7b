#include "console/watch/lag_history.hpp"

#include <gtest/gtest.h>

#include <chrono>

namespace console {
namespace {

using Lags = std::vector<std::optional<std::uint64_t>>;
constexpr std::uint64_t k_mb = 1024 * 1024;

LagHistory history(const Lags& replay_lags, std::chrono::seconds pause = std::chrono::seconds(60)) {
    LagHistory history;
    patroni::WallTime now{std::chrono::hours(400'000)};
    for (const auto& lag : replay_lags) {
        patroni::MemberHealth member;
        member.lag_bytes = 20 * k_mb;
        member.replay_lag_bytes = lag;
        history.add(member, now += pause);
    }
    return history;
}

std::string forecast(const Lags& replay_lags) {
    return history(replay_lags).forecast("replay_lag");
}

TEST(LagHistory, ForecastsTheEndOfALag) {
    EXPECT_EQ(forecast({900 * k_mb, 800 * k_mb, 700 * k_mb, 600 * k_mb, 500 * k_mb}),
              "caught up in 5 min, at 16:10 UTC");
    EXPECT_EQ(forecast({9 * k_mb, 900 * k_mb, 790 * k_mb, 710 * k_mb, 600 * k_mb, 500 * k_mb}),
              "caught up in 5 min, at 16:11 UTC")
        << "only the last five count, and they need not be on the line";
}

TEST(LagHistory, ReportsGrowth) {
    EXPECT_EQ(forecast({0, 120 * k_mb, 240 * k_mb, 360 * k_mb, 480 * k_mb}), "growing by 2.0 MB/s");
}

TEST(LagHistory, HasNoForecastWithoutATrend) {
    EXPECT_EQ(forecast({}), "");
    EXPECT_EQ(forecast({4 * k_mb, 3 * k_mb, 2 * k_mb, k_mb}), "") << "too few";
    EXPECT_EQ(forecast({5 * k_mb, std::nullopt, 3 * k_mb, 2 * k_mb, k_mb}), "");
    EXPECT_EQ(forecast({20 * k_mb, 90 * k_mb, 10 * k_mb, 80 * k_mb, 30 * k_mb}), "") << "chance";
    EXPECT_EQ(forecast({k_mb, k_mb, k_mb, k_mb, k_mb}), "") << "it stands still";
    const Lags shrinking{5 * k_mb, 4 * k_mb, 3 * k_mb, 2 * k_mb, k_mb};
    EXPECT_EQ(history(shrinking).forecast("lagging"), "")
        << "it replays, and receives nothing more";
    EXPECT_EQ(history(shrinking, std::chrono::minutes(10)).forecast("replay_lag"), "") << "old";
}

TEST(LagHistory, KeepsAnHour) {
    Lags lags(70, ~std::uint64_t{0});
    lags.back() = std::nullopt;
    const Lags kept = history(lags).replay_lags();
    EXPECT_EQ(kept.size(), 60U);
    EXPECT_EQ(kept.back(), std::nullopt);
    EXPECT_GT(kept.front(), k_mb);
}

}  // namespace
}  // namespace console
