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

}  // namespace
}  // namespace patroni::postmortem
