// R13: a Patroni that starts again responds as primary before it notices that it has lost the lock.
// conformance/README.md describes the phases.
#include "codec/yaml.hpp"
#include "unit/monitor/conformance_player.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace patroni::testing {
namespace {

void play(const std::string& scenario) {
    const auto document = codec::parse_yaml(scenario, "scenario");
    ASSERT_TRUE(document) << document.error().message;
    EXPECT_THAT(ConformancePlayer(1).play(document->value), ::testing::IsEmpty());
}

const std::string k_with_member_urls = R"(
store: none
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, overview: {leader: pg1, timeline: 1},
     answers: {pg1: {role: primary, timeline: 1, dcs_silence: 0s}, pg2: {role: replica, dcs_silence: 0s}},
     expect: {route: open pg1}})";

/// This client does not send `GET /cluster`.
const std::string k_hold_without_dcs = R"(
phases:
  - {at: 0s, config: {ttl: 20, loop_wait: 4}, lock: {holder: pg1, revision: 10},
     answers: {pg1: {role: primary, dcs_silence: 0s}, pg2: {role: replica, dcs_silence: 0s}}}
  - {at: 5s, store: lost}
  - {at: 10s, answers: {pg1: {role: primary, dcs_silence: 0s, replication: [{application_name: pg2}, {application_name: pg3}]}},
     expect: {route: open pg1}}
  - {at: 11s, answers: {pg1: refused, pg2: error}}
  - {at: 30s, expect: {route: hold, cut: [pg1]}})";

TEST(ReturningPatroni, GetsNoWritesIfAHiddenMemberHasTheLock) {
    play(k_with_member_urls + R"(
  - {at: 10s, answers: {pg1: refused, pg2: error}}
  - {at: 40s, overview: {leader: pg2, timeline: 2}, expect: {route: hold}}
  - {at: 50s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 0s}}, expect: {route: hold}}
  - {at: 51s, answers: {pg1: {role: replica}, pg2: {role: primary, timeline: 2}}, expect: {route: open pg2}})");
}

TEST(ReturningPatroni, GetsNoWritesAfterAFreeLockBehindAFirewall) {
    play(k_with_member_urls + R"(
  - {at: 10s, answers: {pg1: timeout}}
  - {at: 40s, overview: {}, expect: {route: hold}}
  - {at: 41s, overview: {leader: pg2, timeline: 2}, answers: {pg2: timeout}}
  - {at: 50s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 0s}}, expect: {route: hold}})");
}

TEST(ReturningPatroni, GetsNoWritesWhenItsSuccessorIsUnreachable) {
    play(k_hold_without_dcs + R"(
  - {at: 40s, answers: {pg2: {role: primary, timeline: 2, dcs_silence: 0s}}, expect: {route: open pg2}}
  - {at: 41s, answers: {pg2: timeout}}
  - {at: 70s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 0s}}, expect: {route: hold}})");
}

TEST(ReturningPatroni, GetsNoWritesAfterItsSuccessorHasLostTheLock) {
    play(k_hold_without_dcs + R"(
  - {at: 40s, answers: {pg2: {role: primary, timeline: 2, dcs_silence: 0s}}, expect: {route: open pg2}}
  - {at: 62s, answers: {pg2: {role: replica, timeline: 2, dcs_silence: 0s, cluster_unlocked: true}}, expect: {route: hold}}
  - {at: 63s, answers: {pg2: error}}
  - {at: 70s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 0s}}, expect: {route: hold}})");
}

TEST(ReturningPatroni, GetsWritesAsSoonAsTheOverviewNamesIt) {
    play(k_with_member_urls + R"(
  - {at: 10s, answers: {pg1: refused}}
  - {at: 25s, expect: {route: hold}}
  - {at: 26s, answers: {pg1: {role: primary, timeline: 1, dcs_silence: 0s}}, expect: {route: open pg1}}
  - {at: 27s, answers: {pg1: refused}}
  - {at: 42s, expect: {route: hold, cut: [pg1]}})");
}

TEST(ReturningPatroni, GetsWritesAfterOneHaLoopWithoutAnOverview) {
    play(k_hold_without_dcs + R"(
  - {at: 31s, answers: {pg1: {role: primary, dcs_silence: 0s}}, expect: {route: hold, why: is running again}}
  - {at: 34.9s, answers: {pg1: {role: primary, dcs_silence: 0s}}, expect: {route: hold}}
  - {at: 35s, answers: {pg1: {role: primary, dcs_silence: 0s}}, expect: {route: open pg1}})");
}

TEST(ReturningPatroni, BeginsThatLoopAgainOnlyAfterAnotherStop) {
    play(k_hold_without_dcs + R"(
  - {at: 31s, answers: {pg1: {role: primary, dcs_silence: 0s}}}
  - {at: 32s, answers: {pg1: refused}}
  - {at: 36s, answers: {pg1: {role: primary, dcs_silence: 0s}}, expect: {route: hold}}
  - {at: 37s, answers: {pg1: silent}}
  - {at: 40s, answers: {pg1: {role: primary, dcs_silence: 0s}}, expect: {route: open pg1}})");
}

TEST(ReturningPatroni, GetsWritesImmediatelyIfItHasAllItsStandbys) {
    play(k_hold_without_dcs + R"(
  - {at: 31s, answers: {pg1: {role: primary, dcs_silence: 0s, replication: [{application_name: pg3}]}},
     expect: {route: hold}}
  - {at: 32s, answers: {pg1: {role: primary, dcs_silence: 0s, replication: [{application_name: pg2}, {application_name: pg3}]}},
     expect: {route: open pg1}})");
}

TEST(ReturningPatroni, GetsWritesImmediatelyInFailsafeMode) {
    play(k_hold_without_dcs + R"(
  - {at: 31s, answers: {pg1: {role: primary, failsafe_mode_is_active: true}}, expect: {route: open pg1}})");
}

}  // namespace
}  // namespace patroni::testing
