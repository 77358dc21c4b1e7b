// What counts as progress of a standby that lacks WAL.
#include "status/progress_check.hpp"

#include "observe/member_notes.hpp"
#include "support/scripted_server.hpp"

#include <patroni/client.hpp>

#include <boost/asio/io_context.hpp>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

constexpr std::uint64_t k_primary_location = 3 * 1024 * 1024;

std::string member_with(const std::string& fields, const std::string& name) {
    return python_answer(200, "{" + fields + R"(, "patroni": {"version": "4.1.5", )" +
                                  R"("scope": "demo", "name": ")" + name + R"("}})");
}

std::string standby_at(int position, const std::string& state = "running") {
    return R"("state": ")" + state + R"(", "role": "replica", "replication_state": "streaming", )" +
           R"("xlog": {"received_location": )" + std::to_string(position) + "}";
}

/// The standby reports position 4000 once, and the fields `later` after that.
std::optional<bool> is_stalled_with(const std::string& later) {
    const ScriptedServer primary([](const SeenRequest& request) {
        if (request.target != "/patroni") {
            return python_answer(503, "{}");
        }
        return member_with(R"("state": "running", "role": "primary", "xlog": {"location": 5000}, )"
                           R"("replication": [{"application_name": "pg2", "state": "streaming", )"
                           R"("sync_state": "sync"}])",
                           "pg1");
    });
    std::atomic<bool> has_responded = false;
    const ScriptedServer standby([&](const SeenRequest& request) {
        if (request.target != "/patroni") {
            return python_answer(503, "{}");
        }
        return member_with(has_responded.exchange(true) ? later : standby_at(4000), "pg2");
    });
    Client client(Seeds::members(primary.text() + "," + standby.text()).value());
    return observe::notes_of(client.status(60s).clusters.at(0).member("pg2")).is_stalled;
}

TEST(StallCheck, TakesALaterPositionForProgress) {
    EXPECT_EQ(is_stalled_with(standby_at(4500)), false);
    EXPECT_EQ(is_stalled_with(standby_at(4000)), true);
}

// After a restart, a standby reports 0 and then the start of its WAL segment.
TEST(StallCheck, DoesNotTakeARestartForProgress) {
    EXPECT_EQ(is_stalled_with(standby_at(0)), true);
    EXPECT_EQ(is_stalled_with(standby_at(3000)), true);
}

TEST(StallCheck, ConcludesNothingFromAResponseWithoutPositions) {
    EXPECT_EQ(is_stalled_with(R"("state": "unknown", "role": "replica")"), std::nullopt);
    EXPECT_EQ(
        is_stalled_with(R"("state": "running", "role": "primary", "xlog": {"location": 5000})"),
        std::nullopt);
}

TEST(StallCheck, SeesProgressWhileARestartIsPending) {
    EXPECT_EQ(is_stalled_with(standby_at(4500, "restarting")), false);
}

TEST(StallCheck, LeavesTheHandshakeOfAStandbyAllOfItsTime) {
    const ScriptedServer busy([](const SeenRequest&) { return std::nullopt; });
    std::vector<RosterEntry> members(1);
    members[0].api = Origin{true, busy.address()};
    std::vector<observe::Observation> observations(1);
    boost::asio::io_context context;
    transport::HttpClient http(context);
    const auto deadline = std::chrono::steady_clock::now() + 500ms;

    SamplesByAddress samples;
    observations[0].notes.is_stalled.reset();
    const auto dispatcher = std::make_shared<requests::Dispatcher>(http);
    check_progress(*dispatcher, {.deadlines = {.total = deadline, .connect = 100ms}}, members,
                   observations, samples, {ProgressQuestion()}, [] {});
    context.run();

    EXPECT_GE(std::chrono::steady_clock::now(), deadline - 10ms);
    EXPECT_EQ(observations[0].notes.is_stalled, std::nullopt);
}

/// Patroni 0.90 reports no timeline. The replica is at 6000, and its primary first at 5000.
bool is_healthy_ahead_of_primary(int second_position) {
    const auto old_member = [](const std::string& fields) {
        return python_answer(200, "{" + fields + R"(, "state": "running", )" +
                                      R"("patroni": {"version": "0.90", "scope": "demo"}})");
    };
    std::atomic<int> position = 5000;
    const ScriptedServer primary([&](const SeenRequest&) {
        return old_member(R"("role": "master", "xlog": {"location": )" +
                          std::to_string(position.exchange(second_position)) + "}");
    });
    const ScriptedServer replica([&](const SeenRequest&) {
        return old_member(R"("role": "replica", "xlog": {"replayed_location": 6000})");
    });
    Client client(Seeds::members(primary.text() + "," + replica.text()).value());
    return client.status(60s).clusters.at(0).verdict == Verdict::ok;
}

TEST(ReplicaAhead, HasDivergedUnlessThePrimaryHasOnlyRespondedFirst) {
    EXPECT_TRUE(is_healthy_ahead_of_primary(6000));
    EXPECT_FALSE(is_healthy_ahead_of_primary(5100));
}

/// Without a DCS, the limit is read after the first samples. The replica is 700 kB behind, and
/// advances by `step` with each request.
bool is_healthy_with_small_limit(int step) {
    const ScriptedServer primary([](const SeenRequest& request) {
        if (request.target == "/config") {
            return python_answer(200, R"({"maximum_lag_on_failover": 262144})");
        }
        if (request.target == "/cluster") {
            return python_answer(200,
                                 R"({"members": [{"name": "pg1", "role": "leader"}, )"
                                 R"({"name": "pg2", "role": "replica", "state": "streaming"}]})");
        }
        if (request.target == "/history") {
            return python_answer(200, "[]");
        }
        return member_with(R"("state": "running", "role": "primary", "xlog": {"location": 800000})",
                           "pg1");
    });
    std::atomic<int> position = 100'000;
    const ScriptedServer replica([&](const SeenRequest&) {
        return member_with(standby_at(position.fetch_add(step)), "pg2");
    });
    Client client(Seeds::members(primary.text() + "," + replica.text()).value());
    return !client.status(60s).clusters.at(0).find("pg2")->has_reason(problem_kind::lagging);
}

TEST(SmallLagLimit, IsNoProblemForAReplicaThatKeepsPace) {
    EXPECT_TRUE(is_healthy_with_small_limit(400'000));
    EXPECT_FALSE(is_healthy_with_small_limit(1000));
}

/// The synchronous standby has received all WAL, which ends with a full page.
class ReplayCheck : public ::testing::Test {
protected:
    ReplayCheck() {
        census_.members[1].api = Origin();
        primary().location = Lsn(k_primary_location);
        primary().replication.resize(1);
        primary().replication[0].application_name = "pg2";
        primary().replication[0].sync_state = "sync";
        standby().name = "pg2";
        standby().replication_state = "streaming";
        standby().received_location = Lsn(k_primary_location);
    }

    MemberStatus& primary() { return *observations_[0].answer; }
    MemberStatus& standby() { return *observations_[1].answer; }
    void lag_by(std::uint64_t bytes) {
        standby().replayed_location = Lsn(k_primary_location - bytes);
    }
    /// By the clock of the primary.
    void replay_commit(std::chrono::milliseconds age) {
        standby().replayed_timestamp.emplace().time = observations_[1].at - age;
    }
    bool is_needed() {
        SamplesByAddress samples;
        return !sample_replicas(census_, observations_, samples, {}).empty();
    }

private:
    Census census_{{.members = std::vector<RosterEntry>(2)}};
    std::vector<observe::Observation> observations_{{.answer = MemberStatus()},
                                                    {.answer = MemberStatus()}};
};

TEST_F(ReplayCheck, IsNotNeededForAnIncompleteRecord) {
    lag_by(100);
    EXPECT_FALSE(is_needed());
}

TEST_F(ReplayCheck, IsNeededForAPausedReplay) {
    lag_by(100);
    standby().replay_paused = true;
    EXPECT_TRUE(is_needed());
}

TEST_F(ReplayCheck, IsNeededAfterASwitchOfTheSegment) {
    lag_by(k_primary_location - 100);
    EXPECT_TRUE(is_needed());
}

TEST_F(ReplayCheck, JudgesACommitByTheClockOfThePrimary) {
    lag_by(k_primary_location - 100);
    primary().clock_lag = -10s;
    replay_commit(-9900ms);
    EXPECT_FALSE(is_needed());
    replay_commit(0s);
    EXPECT_TRUE(is_needed());
}

TEST_F(ReplayCheck, ToleratesAClockThatIsSlightlyAhead) {
    lag_by(k_primary_location - 100);
    replay_commit(-1900ms);
    EXPECT_FALSE(is_needed());
    replay_commit(-1h);
    EXPECT_TRUE(is_needed());
}

}  // namespace
}  // namespace patroni::testing
