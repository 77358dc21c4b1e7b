// tests/recorded/postmortem compares all recordings with their truth. These tests change their
// clocks.
#include "postmortem/incidents.hpp"
#include "postmortem/log_sources.hpp"

#include <gmock/gmock.h>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

std::vector<Log> recorded_logs(const std::string& name, std::chrono::seconds shift = 0s,
                               std::string_view member = {}) {
    const std::string directory = PATRONI_TEST_DATA "/failovers/" + name;
    auto logs = read_log_files({directory + "/db1", directory + "/db2", directory + "/db3"}, {})
                    .value()
                    .logs;
    for (Log& log : logs) {
        for (Event& event : log.events) {
            event.time += member.empty() || log.member == member ? shift : 0s;
            event.commit_time += member.empty() && event.kind == Kind::last_commit ? shift : 0s;
        }
    }
    return logs;
}

TEST(Recordings, AWrongClockIsCorrected) {
    const auto report = find_incidents(recorded_logs("17", 40s, "db3")).value();
    EXPECT_THAT(report.notes, ElementsAre(HasSubstr("clock of db3 was 40 s ahead")));
    EXPECT_LT(report.incidents.at(0).writes_down.value(), 3s);
}

TEST(Recordings, ALogCanCrossAChangeOfDaylightSavingTime) {
    std::vector<Log> logs = recorded_logs("02");
    for (Log& log : recorded_logs("11", 48h)) {
        for (Event& event : log.events) {
            const bool is_in_kolkata = log.member == "db2";
            event.time +=
                log.program != Program::patroni ? 0min : 60min - (is_in_kolkata ? 330min : 0min);
        }
        logs.push_back(std::move(log));
    }
    std::vector<std::string> causes;
    const auto report = find_incidents(logs).value();
    for (const Incident& incident : report.incidents) {
        causes.push_back(incident.cause);
    }
    EXPECT_THAT(causes, ElementsAre("switchover", "patroni_stalled"));
}

TEST(Recordings, TheHistoryAddsOnlyWhatTheLogsLack) {
    const ClusterPast cluster{{{2, {}, "", "2026-12-26T06:37:04+00:00", "db1"},
                               {3, {}, "", "2026-12-26T06:38:18+00:00", "db2"}}};
    const auto incidents = find_incidents(recorded_logs("05"), cluster).value().incidents;
    ASSERT_EQ(incidents.size(), 2);
    EXPECT_EQ(incidents[0].cause, "unknown");
    EXPECT_EQ(incidents[1].cause, "host_lost");
}

TEST(Recordings, TroubleWithTheDcsShowsTheGapAndTheEndpoints) {
    EXPECT_THAT(
        find_incidents(recorded_logs("01"), {.ttl = 20s}).value().incidents.at(0).explanation,
        ::testing::AllOf(HasSubstr("13 s before its demotion; ttl is 20 s"),
                         HasSubstr("db3.lab.test:2379")));
}

}  // namespace
}  // namespace patroni::postmortem
