// tests/servers/one_host/test_pool.py checks the same rules with real servers.
#include "pool/pool_position.hpp"

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

History history_with(const std::vector<std::pair<std::int64_t, std::uint64_t>>& ends) {
    History history;
    for (const auto& [timeline, bytes] : ends) {
        HistoryEntry& entry = history.entries.emplace_back();
        entry.timeline = timeline;
        entry.lsn = Lsn(bytes);
    }
    return history;
}

TEST(PoolPosition, ReadsTheResponsesOfThePrimary) {
    EXPECT_EQ(position_before_commit("0000001A0000000000000003 0/3000100"),
              (CommitPosition{.timeline = 26, .lower = Lsn(0x3000100)}));
    EXPECT_EQ(position_before_commit("000000010000000000000003 "), CommitPosition{.timeline = 1});
    EXPECT_EQ(position_before_commit(""), std::nullopt);
    EXPECT_EQ(upper_bound_of_commit("0/3002028"), Lsn(0x3002028));
    EXPECT_EQ(upper_bound_of_commit("0/3002018"), Lsn(0x3002000)) << "behind a page header";
    EXPECT_EQ(upper_bound_of_commit("0/4000028"), Lsn(0x4000000)) << "after a WAL switch";
    EXPECT_EQ(upper_bound_of_commit(""), std::nullopt);
}

TEST(PoolPosition, DecidesOnlyOutsideOfTheBounds) {
    const CommitPosition position{.timeline = 2, .lower = Lsn(100), .upper = Lsn(200)};
    EXPECT_EQ(fate_of_commit(position, history_with({{1, 8}, {2, 200}})), CommitFate::kept);
    EXPECT_EQ(fate_of_commit(position, history_with({{2, 192}, {3, 900}})), CommitFate::uncertain);
    EXPECT_EQ(fate_of_commit(position, history_with({{2, 100}, {3, 900}})), CommitFate::discarded);
}

TEST(PoolPosition, ConcludesNothingFromAMissingBound) {
    const CommitPosition without_upper{.timeline = 1, .lower = Lsn(100)};
    EXPECT_EQ(fate_of_commit(without_upper, history_with({{1, 900}})), CommitFate::uncertain);
    EXPECT_EQ(fate_of_commit(without_upper, history_with({{1, 8}})), CommitFate::discarded);
    const CommitPosition without_write{.timeline = 1, .upper = Lsn(100)};
    EXPECT_EQ(fate_of_commit(without_write, history_with({{1, 8}})), CommitFate::uncertain);
}

TEST(PoolPosition, DistinguishesAnAbandonedTimelineFromAShortenedHistory) {
    const CommitPosition position{.timeline = 2, .lower = Lsn(100), .upper = Lsn(200)};
    EXPECT_EQ(fate_of_commit(position, history_with({{1, 8}, {3, 900}})), CommitFate::discarded);
    EXPECT_EQ(fate_of_commit(position, history_with({{3, 900}})), CommitFate::uncertain);
}

TEST(PoolPosition, NeedsTheHistoryOfTheCurrentTimeline) {
    EXPECT_TRUE(is_history_of(history_with({{1, 8}, {2, 100}}), 3));
    EXPECT_FALSE(is_history_of(history_with({{1, 8}}), 3));
    EXPECT_FALSE(is_history_of({}, 2));
}

}  // namespace
}  // namespace patroni::testing
