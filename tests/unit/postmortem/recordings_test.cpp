// Real events, as they were recorded and as other set-ups would have logged them.
#include "codec/json.hpp"
#include "postmortem/clocks.hpp"
#include "postmortem/incidents.hpp"
#include "postmortem/log_sources.hpp"
#include "postmortem/postmortem.hpp"
#include "settings/setting_value.hpp"

#include <gmock/gmock.h>

#include <filesystem>
#include <fstream>
#include <sstream>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;
using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const std::string k_recordings = PATRONI_TEST_DATA "/failovers/";

std::vector<std::string> recording_names() {
    std::vector<std::string> names;
    for (const auto& entry : std::filesystem::directory_iterator(k_recordings)) {
        names.push_back(entry.path().filename());
    }
    return names;
}

Events events_of(const std::string& name) {
    const std::string directory = k_recordings + name;
    return read_log_files({directory + "/db1", directory + "/db2", directory + "/db3"}, {})
        .value()
        .events;
}

Value truth_of(const std::string& name) {
    std::ostringstream text;
    text << std::ifstream(k_recordings + name + "/truth.json").rdbuf();
    return codec::parse_json(text.str()).value();
}

class Recording : public ::testing::TestWithParam<std::string> {
protected:
    void expect_truth(Events events) const {
        const Value document = postmortem_document(find_incidents(std::move(events)));
        const auto& incidents = *document.find("incidents")->if_array();
        ASSERT_EQ(incidents.size(), truth("cause") == Value("nothing") ? 0 : 1);
        for (const Value& incident : incidents) {
            for (const char* field : {"cause", "old_leader", "new_leader", "wal_discarded"}) {
                EXPECT_THAT(accepted(field), Contains(*incident.find(field))) << field;
            }
            const Value* tolerance = truth_.find("tolerance_seconds");
            for (const char* field : {"writes_down_seconds", "two_primaries_seconds"}) {
                if (truth_.find(field) != nullptr) {
                    EXPECT_NEAR(number(*incident.find(field)), number(truth(field)),
                                tolerance != nullptr ? number(*tolerance) : 2)
                        << field;
                }
            }
        }
    }

    /// With less evidence, the answer may be open. It must not be wrong.
    void expect_no_wrong_cause(Events events) const {
        for (Incident incident : find_incidents(std::move(events)).incidents) {
            if (incident.wal_discarded) {
                EXPECT_THAT(accepted("wal_discarded"), Contains(Value(*incident.wal_discarded)));
            }
            incident.other_causes.push_back(incident.cause);
            const std::string cause = *truth("cause").if_string();
            if (incident.cause != "unknown" && !cause.starts_with("no_failover")) {
                EXPECT_THAT(incident.other_causes, Contains(cause));
            }
        }
    }

    const Value& truth(const char* field) const { return *truth_.find(field); }

    Value::Array accepted(const char* field) const {
        const Value* more = truth_.find("also_accepted");
        more = more != nullptr ? more->find(field) : nullptr;
        Value::Array values = more != nullptr ? *more->if_array() : Value::Array();
        values.push_back(truth(field));
        return values;
    }

    static double number(const Value& value) {
        return value.is_null() ? -100 : std::stod(settings::scalar_text(value));
    }

    Value truth_ = truth_of(GetParam());
    Events events_ = events_of(GetParam());
};

TEST_P(Recording, HasTheMeasuredTruth) {
    expect_truth(events_);
}

TEST_P(Recording, EachLogCanHaveAnotherZone) {
    for (Event& event : events_) {
        if (event.kind != Kind::last_commit && (!event.has_zone || event.member == "db1")) {
            event.time += (event.member == "db1" ? 345min : -180min) +
                          (is_of_postgres(event.kind) ? 60min : 0min);
            event.has_zone = false;
        }
    }
    expect_truth(events_);
}

TEST_P(Recording, WithTheLevelWarningNoCauseIsWrong) {
    std::erase_if(events_, [](const Event& event) {
        const bool is_warning =
            event.kind == Kind::dcs_endpoint || event.kind == Kind::dcs_lost ||
            (event.kind >= Kind::api_unreachable && event.kind <= Kind::postgres_down);
        return !is_of_postgres(event.kind) && !is_warning;
    });
    expect_no_wrong_cause(events_);
}

TEST_P(Recording, WithoutSomeLogsNoCauseIsWrong) {
    for (const char* member : {"db1", "db2", "db3"}) {
        SCOPED_TRACE(member);
        Events others = events_;
        std::erase_if(others, [&](const Event& event) { return event.member == member; });
        expect_no_wrong_cause(others);
        Events own = events_;
        std::erase_if(own, [&](const Event& event) { return event.member != member; });
        expect_no_wrong_cause(own);
        Events without_patroni = events_;
        std::erase_if(without_patroni, [&](const Event& event) {
            return event.member == member && !is_of_postgres(event.kind);
        });
        expect_no_wrong_cause(without_patroni);
    }
    std::erase_if(events_, [](const Event& event) { return is_of_postgres(event.kind); });
    expect_no_wrong_cause(events_);
}

INSTANTIATE_TEST_SUITE_P(Failovers, Recording, ::testing::ValuesIn(recording_names()),
                         [](const auto& one) { return one.param; });

TEST(Incidents, AWrongClockIsCorrected) {
    Events events = events_of("17");
    for (Event& event : events) {
        event.time += event.member == "db3" && event.kind != Kind::last_commit ? 40s : 0s;
    }
    const auto report = find_incidents(events);
    EXPECT_THAT(report.notes, ElementsAre(HasSubstr("clock of db3 was 40 s ahead")));
    EXPECT_LT(report.incidents.at(0).writes_down.value(), 3s);
}

// The leader goes from db1 to db2, db3 and db2.
TEST(Incidents, ANightHasSeveral) {
    Events night;
    auto shift = 0h;
    for (const char* name : {"02", "11", "03"}) {
        Events events = events_of(name);
        align_zones(events);
        shift += 1h;
        for (Event& event : events) {
            night.push_back({event.kind, event.time + shift, true, event.member, event.subject});
        }
    }
    std::vector<std::string> causes;
    for (const Incident& incident : find_incidents(night).incidents) {
        causes.push_back(incident.cause + (incident.wal_discarded == true ? " with a rewind" : ""));
    }
    EXPECT_THAT(causes, ElementsAre("switchover", "patroni_stalled with a rewind",
                                    "leader_isolated with a rewind"));
}

TEST(Incidents, EitherLogShowsARestartInPlace) {
    for (const bool of_postgres : {true, false}) {
        Events events = events_of("14");
        std::erase_if(events, [&](const Event& event) {
            return of_postgres ? !is_of_postgres(event.kind) : event.kind == Kind::ready;
        });
        const Incident incident = find_incidents(events).incidents.at(0);
        EXPECT_EQ(incident.cause, "postgres_crashed");
        EXPECT_LT(incident.writes_down.value(), 8s);
    }
}

Event at(int second, Kind kind, const char* member, const char* subject = "") {
    return {kind, WallTime(1ms + std::chrono::seconds(second)), true, member, subject};
}

TEST(Incidents, ACrashSoonAfterTheStartOfPatroniIsNoLostHost) {
    Events events;
    for (const auto& [second, kind] : {std::pair(0, Kind::patroni_start),
                                       {10, Kind::leads},
                                       {50, Kind::leads},
                                       {53, Kind::postgres_down},
                                       {54, Kind::interrupted},
                                       {55, Kind::ready},
                                       {56, Kind::leads}}) {
        events.push_back(
            {.kind = kind, .time = WallTime(std::chrono::seconds(second)), .member = "db1"});
    }
    EXPECT_EQ(find_incidents(events).incidents.at(0).cause, "postgres_crashed");
}

TEST(Incidents, AReplicaThatIsPromotedByHandIsNoFailover) {
    const auto incidents =
        find_incidents({at(0, Kind::leads, "db1"), at(50, Kind::promoting, "db3"),
                        at(51, Kind::ready, "db3"), at(55, Kind::demotes_without_lock, "db3"),
                        at(58, Kind::rewound, "db3"), at(99, Kind::leads, "db1")})
            .incidents;
    ASSERT_EQ(incidents.size(), 1);
    EXPECT_EQ(incidents[0].cause, "promoted_without_patroni");
    EXPECT_EQ(incidents[0].two_primaries, 4s);
}

TEST(Incidents, TheHistoryEndsAnOutageIfTheNewLeaderHasNoLog) {
    const auto incidents = find_incidents({at(0, Kind::leads, "db1"), at(5, Kind::shutdown, "db1"),
                                           at(99, Kind::streaming, "db1")},
                                          {{{1, {}, "", "1970-01-01T00:00:07.001+00:00", "db2"}}})
                               .incidents;
    ASSERT_EQ(incidents.size(), 1);
    EXPECT_EQ(incidents[0].new_leader, "db2");
    EXPECT_EQ(incidents[0].writes_down, 2s);
}

TEST(Incidents, HeartbeatsAroundAShortLossShowThatOthersHadTheDcs) {
    const Events events = {at(0, Kind::follows, "db2", "db1"), at(900, Kind::leads, "db1"),
                           at(910, Kind::demotes_without_dcs, "db1"), at(915, Kind::ready, "db1"),
                           at(2000, Kind::follows, "db2", "db1")};
    EXPECT_EQ(find_incidents(events).incidents.at(0).cause, "dcs_unreachable_from_leader");
}

TEST(Incidents, TheHistoryAddsOnlyWhatTheLogsLack) {
    const ClusterPast cluster{{{2, {}, "", "2026-12-26T06:37:04+00:00", "db1"},
                               {3, {}, "", "2026-12-26T06:38:18+00:00", "db2"}}};
    const auto incidents = find_incidents(events_of("05"), cluster).incidents;
    ASSERT_EQ(incidents.size(), 2);
    EXPECT_EQ(incidents[0].cause, "unknown");
    EXPECT_EQ(incidents[1].cause, "host_lost");
    const Incident alone = find_incidents({}, cluster).incidents.at(1);
    EXPECT_EQ(alone.old_leader, "db1");
    EXPECT_EQ(alone.new_leader, "db2");
    EXPECT_EQ(alone.writes_down, std::nullopt);
    EXPECT_THAT(alone.timeline, IsEmpty());
}

TEST(Incidents, TroubleWithTheDcsShowsTheGapAndTheEndpoints) {
    EXPECT_THAT(find_incidents(events_of("01"), {.ttl = 20s}).incidents.at(0).explanation,
                ::testing::AllOf(HasSubstr("13 s before its demotion; ttl is 20 s"),
                                 HasSubstr("db3.lab.test:2379")));
}

}  // namespace
}  // namespace patroni::postmortem
