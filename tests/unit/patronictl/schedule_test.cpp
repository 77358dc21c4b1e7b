#include "patronictl/schedule.hpp"

#include "patctl/options/option_values.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "patronictl/server_version.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <ctime>

namespace patronictl {
namespace {

using namespace std::chrono;

constexpr sys_seconds k_now = sys_days(year(2026) / 11 / 29) + hours(10) + minutes(5);

/// Sets the time zone of the process for one test.
class InZone {
public:
    explicit InZone(const char* zone) {
        if (const char* before = std::getenv("TZ")) {
            before_ = before;
        }
        setenv("TZ", zone, 1);
        tzset();
    }
    ~InZone() {
        if (before_.empty()) {
            unsetenv("TZ");
        } else {
            setenv("TZ", before_.c_str(), 1);
        }
        tzset();
    }
    InZone(const InZone&) = delete;
    InZone& operator=(const InZone&) = delete;

private:
    std::string before_;
};

std::string iso(std::string_view text) {
    const auto schedule = parse_schedule(text);
    return schedule ? schedule->iso : "now";
}

TEST(Schedule, NowIsNoTime) {
    EXPECT_EQ(iso(""), "now");
    EXPECT_EQ(iso("now"), "now");
    EXPECT_THROW(iso("Now"), Fail);
    EXPECT_THROW(iso("tomorrow"), Fail);
}

TEST(Schedule, HasTheZoneOfItsText) {
    const InZone utc("UTC");
    EXPECT_EQ(iso("2030-01-01"), "2030-01-01T00:00:00+00:00");
    EXPECT_EQ(iso("2030-01-01 10:00:00.25+01:30"), "2030-01-01T10:00:00.250000+01:30");
    EXPECT_EQ(iso("2030-01-01 10:00 -0330"), "2030-01-01T10:00:00-03:30");
    EXPECT_EQ(iso("2030-01-01 10:00 UTC"), "2030-01-01T10:00:00+00:00");
    EXPECT_EQ(parse_schedule("2030-01-01T10:00Z")->text, "2030-01-01 10:00:00+00:00");
}

// Rules in POSIX form need no zone files.
TEST(Schedule, HasTheLocalZoneOfThatDay) {
    const InZone berlin("CET-1CEST,M3.5.0,M10.5.0/3");
    EXPECT_EQ(iso("2030-01-01 10:00"), "2030-01-01T10:00:00+01:00");
    EXPECT_EQ(iso("2030-07-01 10:00"), "2030-07-01T10:00:00+02:00");
    EXPECT_EQ(iso("2030-10-27 02:30"), "2030-10-27T02:30:00+02:00") << "the first of two";
    EXPECT_EQ(iso("2030-10-27 02:30 CET"), "2030-10-27T02:30:00+01:00");
    EXPECT_EQ(iso("2030-10-27 02:30 CEST"), "2030-10-27T02:30:00+02:00");
    EXPECT_THROW(iso("2030-07-01 10:00 CET"), Fail) << "the clock shows CEST";
    EXPECT_EQ(iso("2030-07-01 10:00 UTC"), "2030-07-01T10:00:00+00:00");
    EXPECT_THROW(iso("2030-07-01 10:00 EST"), Fail) << "several zones have this name";
}

TEST(Schedule, TakesTheSpellingsOfIso8601AndOfDate) {
    const InZone berlin("CET-1CEST,M3.5.0,M10.5.0/3");
    for (const char* text :
         {"2030-01-03T15", "2030-01-03 15:00", "2030-01-03t15:00:00", "2030-01-03T15+01",
          "20300103T1500", "20300103T150000+0100", "2030-01-03T15:00:00,000000000+01:00",
          " 2030-01-03 15:00:00 +0100\n", "Thu Jan  3 15:00:00 CET 2030", "Thu Jan 3 15:00:00 2030",
          "Thu Jan  3 03:00:00 PM CET 2030", "Thu Jan  3 15:00:00 +01 2030",
          "Thu  3 Jan 15:00:00 CET 2030", "Thu 03 Jan 2030 03:00:00 PM CET",
          "Thu 03 Jan 2030 15:00:00 CET", "Thu, 03 Jan 2030 15:00:00 +0100"}) {
        EXPECT_EQ(iso(text), "2030-01-03T15:00:00+01:00") << text;
    }
    EXPECT_EQ(iso("Thu Jan  3 12:30:00 AM UTC 2030"), "2030-01-03T00:30:00+00:00");
    EXPECT_EQ(iso("2030-01-03 9:05"), "2030-01-03T09:05:00+01:00");
    EXPECT_EQ(iso("20300103"), "2030-01-03T00:00:00+01:00");
}

TEST(Schedule, RefusesOtherText) {
    for (const char* text :
         {" ", "10:00", "01/02/2030", "30-01-02", "Jan 1 2030 10am", "2030-01-45",
          "2030-02-30 10:00", "2030-01-01 10.30", "2030-01-01 10:30.5", "2030-01-01 10:61",
          "2030-01-01T103", "2030-01-01 10:00 pm", "2030-01-01 10:00 UTC+2",
          "2030-01-01T10:00+25:00", "Thu Feb 30 15:00:00 UTC 2030",
          "Thu Jan  3 15:00:00 PM UTC 2030"}) {
        EXPECT_THROW(iso(text), Fail) << text;
    }
}

TEST(Schedule, RefusesATimeThatDaylightSavingSkips) {
    const InZone berlin("CET-1CEST,M3.5.0,M10.5.0/3");
    EXPECT_THROW(iso("2030-03-31T02:30"), Fail);
    EXPECT_EQ(patctl::time_problem("2030-03-31T02:30"),
              "daylight saving time skips the local time 2030-03-31T02:30. Choose another time");
    EXPECT_EQ(iso("2030-03-31T01:59:59"), "2030-03-31T01:59:59+01:00");
    EXPECT_EQ(iso("2030-03-31T03:00"), "2030-03-31T03:00:00+02:00");
    EXPECT_EQ(iso("2030-03-31T02:30+01:00"), "2030-03-31T02:30:00+01:00");
    EXPECT_EQ(iso_of_stored("2030-03-31 02:30"), "2030-03-31T02:30:00");
}

TEST(Schedule, ADayCanBeginAfterMidnight) {
    const InZone havana("CST5CDT,M3.2.0/0,M11.1.0/1");
    EXPECT_EQ(iso("2030-03-10"), "2030-03-10T01:00:00-04:00");
}

TEST(Schedule, GreenwichIsNotAlwaysLondon) {
    const InZone london("GMT0BST,M3.5.0/1,M10.5.0");
    EXPECT_EQ(iso("2030-07-01 10:00 GMT"), "2030-07-01T10:00:00+00:00");
    EXPECT_EQ(iso("2030-07-01 10:00 BST"), "2030-07-01T10:00:00+01:00");
    EXPECT_EQ(iso("2030-01-01 10:00 GMT"), "2030-01-01T10:00:00+00:00");
}

TEST(Schedule, SummerIsInWinterInTheSouth) {
    const InZone south("AEST-10AEDT,M10.1.0,M4.1.0/3");
    EXPECT_EQ(iso("2030-01-01 10:00"), "2030-01-01T10:00:00+11:00");
    EXPECT_EQ(iso("2030-07-01 10:00"), "2030-07-01T10:00:00+10:00");
}

TEST(Schedule, TheExampleIsAnHourAway) {
    const InZone utc("UTC");
    EXPECT_EQ(next_hour(k_now), "2026-11-29T11:05");
    EXPECT_EQ(next_hour(k_now + hours(13)), "2026-11-30T00:05");
}

std::string refusal(std::string_view version) {
    try {
        check_postgres_version(version);
        return {};
    } catch (const Fail& failure) {
        return failure.what();
    }
}

TEST(PostgresVersion, HasTwoPartsOrThree) {
    EXPECT_EQ(refusal("15.4"), "");
    EXPECT_EQ(refusal("9.6.24"), "");
    EXPECT_EQ(refusal("10"), "Invalid PostgreSQL version format: X.Y or X.Y.Z is accepted: 10");
    EXPECT_EQ(refusal("9.6"), "Invalid PostgreSQL version format: X.Y or X.Y.Z is accepted: 9.6");
    EXPECT_EQ(refusal("1.2.3.4"),
              "Invalid PostgreSQL version format: X.Y or X.Y.Z is accepted: 1.2.3.4");
    EXPECT_EQ(refusal("a.b"), "Invalid PostgreSQL version: a.b");
    EXPECT_EQ(refusal("15."), "Invalid PostgreSQL version: 15.");
}

}  // namespace
}  // namespace patronictl
