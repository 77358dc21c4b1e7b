#include "console/history/outage_log.hpp"

#include "console/actions/outage_causes.hpp"
#include "console/history/cause_words.hpp"
#include "console/history/events.hpp"
#include "console/history/outage_text.hpp"

#include <gmock/gmock.h>

namespace console {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

TEST(OutageText, HasOneLength) {
    Outage outage{.length = milliseconds(40'210),
                  .limits = {milliseconds(600), milliseconds(40'210)}};
    EXPECT_EQ(length_text(outage), "up to 40.3 s");
    outage.is_estimate = true;
    EXPECT_EQ(length_text(outage), "about 40.3 s");
    EXPECT_EQ(length_text(Outage{.limits = {.at_least = seconds(3)}}), "at least 3.0 s");
    EXPECT_EQ(length_text(Outage()), "an unknown time");
}

Event outage_at(const char* time, std::optional<std::chrono::milliseconds> length,
                bool is_planned) {
    const patroni::WallTime at = *patroni::Timestamp::parse(time)->time;
    return {.at = at + seconds(10),
            .store = "eu1",
            .kind = "leader",
            .facts = {.outage = Outage{at, length, "pg1", is_planned}}};
}

TEST(MonthTotals, CountAnOutageWhereItBegan) {
    const std::vector all{outage_at("2030-01-31T23:59:59Z", seconds(10), false),
                          outage_at("2030-02-01T01:00:00Z", seconds(3), true),
                          outage_at("2030-02-02T01:00:00Z", seconds(30), false),
                          outage_at("2030-02-03T01:00:00Z", std::nullopt, false)};
    const auto totals = month_totals(all);
    ASSERT_EQ(totals.size(), 2U);
    EXPECT_EQ(totals[0].month, "2030-02");
    EXPECT_EQ(totals[0].count, 3U);
    EXPECT_EQ(totals[0].unmeasured, 1U);
    EXPECT_EQ(totals[0].length, seconds(33));
    EXPECT_EQ(totals[0].planned_length, seconds(3));
    EXPECT_EQ(month_totals(all, all.back().at).size(), 1U);
}

TEST(MonthTotals, IncludeAndNameTheUnconfirmedPart) {
    std::vector all{outage_at("2030-02-01T01:00:00Z", seconds(3), true),
                    outage_at("2030-02-02T01:00:00Z", seconds(30), false)};
    all.back().facts.outage->is_unconfirmed = true;
    EXPECT_EQ(month_totals(all).at(0).length, seconds(33));
    EXPECT_EQ(month_totals(all).at(0).unconfirmed_length, seconds(30));
}

TEST(MonthTotals, HaveAnOutageAcrossTheEndOfAMonthInThePreviousOne) {
    const std::vector all{outage_at("2029-11-30T12:00:00Z", seconds(7), false),
                          outage_at("2029-12-31T23:59:40Z", seconds(30), true),
                          outage_at("2030-01-01T12:00:00Z", seconds(3), false)};
    const MonthTotal december = month_total(all, all.back().at, std::chrono::months(1));
    EXPECT_EQ(december.count, 1U);
    EXPECT_EQ(december.planned_length, seconds(30));
    EXPECT_EQ(month_total(all, all.back().at, std::chrono::months(0)).length, seconds(3));
}

TEST(OutageCauses, AnObservedOneIsNotSearchedInLogs) {
    const auto now = std::chrono::floor<seconds>(std::chrono::system_clock::now());
    EventLog events;
    events.on_leader_change("eu1", "one",
                            {.at = now,
                             .from = "a1",
                             .to = "a1",
                             .outage = Outage{.began = now, .observed_cause = "commits_blocked"}});
    EXPECT_EQ(events.outages().of("eu1", "one").front().facts.cause, "commits_blocked");
    EXPECT_FALSE(events.outages().pop_unexplained(now));
}

TEST(OutageCauses, FitIntoOneLine) {
    EXPECT_EQ(cause_in_one_line("host_lost or dcs_down"), "the host was lost or the DCS was down");
    EXPECT_EQ(cause_in_one_line("host_lost or dcs_down or patroni_killed"), "3 possible causes");
    EXPECT_EQ(cause_in_one_line("no_failover_paused after host_lost or dcs_down or patroni_killed"),
              "a pause prevented the failover");
}

TEST(OutageCauses, TakesOnlyTheIncidentOfThisOutage) {
    using patroni::Value;
    const Event outage = outage_at("2030-02-01T01:00:00Z", seconds(10), false);
    const auto matches = [&](const char* began, const char* leader, const char* cause) {
        const Value incident =
            Value::object({{"began", began}, {"old_leader", leader}, {"cause", cause}});
        const Value document = Value::object({{"incidents", std::vector{incident}}});
        return find_incident(document, outage) != nullptr;
    };
    EXPECT_TRUE(matches("2030-02-01T01:00:01Z", "pg1", "host_lost"));
    EXPECT_FALSE(matches("2030-02-01T00:59:00Z", "pg1", "host_lost"));
    EXPECT_FALSE(matches("2030-02-01T01:00:01Z", "pg2", "host_lost"));
    EXPECT_FALSE(matches("2030-02-01T01:00:01Z", "pg1", "unknown"));
}

}  // namespace
}  // namespace console
