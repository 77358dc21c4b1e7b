#include "console/watch/absence_detector.hpp"

#include <gtest/gtest.h>

namespace console {
namespace {

using std::chrono::seconds;

const patroni::WallTime k_first_check{std::chrono::hours(400'000)};

std::optional<AbsenceDetector::Absence> absence_after(seconds steady, seconds wall) {
    AbsenceDetector detector;
    EXPECT_FALSE(detector.check({}, k_first_check));
    return detector.check(std::chrono::steady_clock::time_point(steady), k_first_check + wall);
}

TEST(AbsenceDetector, IgnoresAShortPause) {
    EXPECT_FALSE(absence_after(seconds(1), seconds(1)));
}

TEST(AbsenceDetector, NoticesAFrozenProcess) {
    EXPECT_EQ(absence_after(seconds(20), seconds(20)).value().since, k_first_check);
}

TEST(AbsenceDetector, NoticesASuspendedHost) {
    EXPECT_FALSE(absence_after(seconds(0), seconds(20)).value().is_clock_set_back);
}

TEST(AbsenceDetector, NoticesAClockThatWasSetBack) {
    EXPECT_TRUE(absence_after(seconds(0), seconds(-20)).value().is_clock_set_back);
    EXPECT_TRUE(absence_after(seconds(20), seconds(5)).value().is_clock_set_back);
}

}  // namespace
}  // namespace console
