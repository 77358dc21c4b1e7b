#include "postmortem/incidents.hpp"

#include <gmock/gmock.h>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

TEST(Incidents, AFailoverHasNoWaitOfAnEarlierSwitchover) {
    const auto at = [](std::chrono::milliseconds time) { return WallTime(400'000h + time); };
    const auto report = find_incidents({{Kind::switchover, at(100ms), true, "a"},
                                        {Kind::shutdown, at(200ms), true, "a"},
                                        {Kind::ready, at(2100ms), true, "b"},
                                        {Kind::lock_free, at(2500ms), true, "c"},
                                        {Kind::crash, at(35'100ms), true, "b"},
                                        {Kind::ready, at(40'100ms), true, "c"}});
    ASSERT_EQ(report.incidents.size(), 2U);
    EXPECT_THAT(report.incidents[1].explanation,
                ::testing::Not(::testing::HasSubstr("No replica was eligible")));
}

// Found by tests/chaos, seed 7316.
TEST(Incidents, TheDemotionOfAClusterIsNoStopOfPatroni) {
    const auto at = [](std::chrono::milliseconds time) { return WallTime(400'000h + time); };
    const auto report = find_incidents({{Kind::leads, at(100ms), true, "a"},
                                        {Kind::demotes_cluster, at(1100ms), true, "a"},
                                        {Kind::shutdown, at(1200ms), true, "a"},
                                        {Kind::ready, at(60'100ms), true, "a"}});
    ASSERT_EQ(report.incidents.size(), 1U);
    EXPECT_EQ(report.incidents[0].cause, "cluster_demoted");
    EXPECT_EQ(report.incidents[0].wal_discarded, std::nullopt);
}

// Found by tests/chaos, seed 7482.
TEST(Incidents, ThePromotionOfAStandbyClusterIsNoFailover) {
    const auto at = [](std::chrono::milliseconds time) { return WallTime(400'000h + time); };
    const auto report = find_incidents({{Kind::leads_standby_cluster, at(100ms), true, "a"},
                                        {Kind::api_unreachable, at(20'100ms), true, "b", "a"},
                                        {Kind::leads_standby_cluster, at(21'100ms), true, "b"},
                                        {Kind::recovers, at(40'100ms), true, "a"},
                                        {Kind::promoted, at(90'100ms), true, "b"},
                                        {Kind::shutdown, at(90'200ms), true, "a"},
                                        {Kind::ready, at(90'300ms), true, "b"}});
    ASSERT_EQ(report.incidents.size(), 1U);
    EXPECT_EQ(report.incidents[0].cause, "cluster_promoted");
    EXPECT_EQ(report.incidents[0].old_leader, std::nullopt);
    EXPECT_EQ(report.incidents[0].new_leader, "b");
}

// Found by tests/chaos, seed 876535.
TEST(Incidents, ARestartBeforeTheLastHeartbeatIsNoCause) {
    const auto at = [](std::chrono::milliseconds time) { return WallTime(400'000h + time); };
    const auto report = find_incidents({{Kind::leads, at(100ms), true, "a"},
                                        {Kind::shutdown, at(1100ms), true, "a"},
                                        {Kind::ready, at(10'100ms), true, "a"},
                                        {Kind::postgres_down, at(10'600ms), true, "a"},
                                        {Kind::leads, at(38'100ms), true, "a"},
                                        {Kind::lock_free, at(58'100ms), true, "b"},
                                        {Kind::ready, at(61'100ms), true, "b"},
                                        {Kind::patroni_start, at(100'100ms), true, "a"},
                                        {Kind::recovers, at(101'100ms), true, "a"}});
    ASSERT_EQ(report.incidents.size(), 2U);
    EXPECT_EQ(report.incidents[1].cause, "host_lost");
}

TEST(Incidents, ADcsErrorOfARestartedPatroniIsNoCause) {
    const auto at = [](std::chrono::milliseconds time) { return WallTime(400'000h + time); };
    const auto report = find_incidents({{Kind::leads, at(100ms), true, "a"},
                                        {Kind::shutdown, at(1100ms), true, "a"},
                                        {Kind::ready, at(10'100ms), true, "a"},
                                        {Kind::postgres_down, at(10'600ms), true, "a"},
                                        {Kind::leads, at(38'100ms), true, "a"},
                                        {Kind::patroni_start, at(50'100ms), true, "a"},
                                        {Kind::dcs_lost, at(52'100ms), true, "a"},
                                        {Kind::lock_free, at(58'100ms), true, "b"},
                                        {Kind::ready, at(61'100ms), true, "b"}});
    ASSERT_EQ(report.incidents.size(), 2U);
    EXPECT_THAT(report.incidents[1].cause, ::testing::Not(::testing::StartsWith("dcs")));
}

// Found by tests/chaos, seed 5834291.
TEST(Incidents, ATimeoutOfARestartedPatroniIsNoCause) {
    const auto at = [](std::chrono::milliseconds time) { return WallTime(400'000h + time); };
    const auto report = find_incidents({{Kind::leads, at(100ms), true, "a"},
                                        {Kind::patroni_start, at(50'100ms), true, "a"},
                                        {Kind::postgres_down, at(55'100ms), true, "a"},
                                        {Kind::recovers, at(56'100ms), true, "a"},
                                        {Kind::api_silent, at(59'100ms), true, "b", "a"},
                                        {Kind::ready, at(59'600ms), true, "a"}});
    ASSERT_EQ(report.incidents.size(), 1U);
    EXPECT_EQ(report.incidents[0].cause, "host_lost");
}

// Found by tests/chaos, seed 1929430.
TEST(Incidents, ATimeoutAfterTheStopOfPostgresIsNoCause) {
    const auto at = [](std::chrono::milliseconds time) { return WallTime(400'000h + time); };
    const auto report = find_incidents({{Kind::leads, at(100ms), true, "a"},
                                        {Kind::demotes_without_dcs, at(10'100ms), true, "a"},
                                        {Kind::shutdown, at(10'600ms), true, "a"},
                                        {Kind::api_silent, at(49'100ms), true, "b", "a"},
                                        {Kind::promoted, at(50'100ms), true, "a"},
                                        {Kind::ready, at(50'600ms), true, "a"}});
    ASSERT_EQ(report.incidents.size(), 1U);
    EXPECT_THAT(report.incidents[0].cause, ::testing::StartsWith("dcs"));
}

}  // namespace
}  // namespace patroni::postmortem
