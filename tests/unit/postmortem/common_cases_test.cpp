#include "unit/postmortem/written_logs.hpp"

namespace patroni::postmortem {
namespace {

using CommonCases = WrittenLogs;

TEST_F(CommonCases, ALostQuorumIsProvenByAReplicaWithHeartbeats) {
    leads("a", 0, 20);
    follows("b", "a", 0, 90);
    for (const std::string node : {"1", "2", "3"}) {
        const std::string error = "Request to server http://10.0.0." + node + ":2379 failed: Error";
        patroni("a", 33, error);
        patroni("b", 43, error);
    }
    patroni("a", 36, "demoting self because DCS is not accessible and I was a leader");
    postgres("a", 36.1, k_shutdown);
    promote("a", 55);
    leads("a", 60, 90);
    EXPECT_EQ(only_incident().cause, "dcs_down");
}

TEST_F(CommonCases, AFailureOfTheDcsAfterTheFailoverIsNotItsCause) {
    leads("a", 0, 20);
    follows("b", "a", 0, 40);
    patroni("a", 36, "demoting self because DCS is not accessible and I was a leader");
    postgres("a", 36.1, k_shutdown);
    promote("b", 50);
    patroni("b", 58, "Error communicating with DCS");
    leads("b", 60, 90);
    const Incident incident = only_incident();
    EXPECT_THAT(incident.cause, ::testing::AnyOf("leader_isolated", "dcs_unreachable_from_leader"));
    EXPECT_THAT(incident.other_causes, ::testing::Not(::testing::Contains("dcs_down")));
}

TEST_F(CommonCases, ACrashLoopIsOneIncident) {
    leads("a", 0, 300);
    follows("b", "a", 0, 300);
    for (const int second : {22, 42, 62, 82, 252}) {
        postgres("a", second, "terminating any other active server processes");
        postgres("a", second + 3, k_ready);
    }
    const auto incidents = report().incidents;
    ASSERT_EQ(incidents.size(), 2U);
    EXPECT_THAT(incidents[0].summary, ::testing::HasSubstr("4 crashes"));
    EXPECT_EQ(incidents[0].writes_down, std::chrono::seconds(12));
}

TEST_F(CommonCases, ACrashNeedsNoHeartbeat) {
    postgres("a", 20, "terminating any other active server processes");
    EXPECT_EQ(only_incident().cause, "postgres_crashed");
    EXPECT_FALSE(only_incident().old_leader);
}

TEST_F(CommonCases, TheStopOfAStandbyIsNoIncident) {
    postgres("a", 20, k_shutdown);
    EXPECT_EQ(only_incident().summary, "PostgreSQL on a is stopped");
    postgres("a", 0, "entering standby mode");
    EXPECT_THAT(report().incidents, ::testing::IsEmpty());
}

}  // namespace
}  // namespace patroni::postmortem
