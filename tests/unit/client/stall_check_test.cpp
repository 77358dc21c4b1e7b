// What counts as progress of a synchronous standby that lacks WAL.
#include "support/idle_clock.hpp"
#include "support/scripted_server.hpp"

#include <patroni/client.hpp>

#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <optional>
#include <string>

namespace patroni::testing {
namespace {

/// The primary is at position 5000. Its standby reports 4000 once, and `later` after that.
/// With nullopt, its Patroni can no longer query PostgreSQL.
std::optional<bool> is_stalled_at(std::optional<int> later) {
    const ScriptedServer primary([](const SeenRequest& request) {
        if (request.target != "/patroni") {
            return python_answer(503, "{}");
        }
        return python_answer(
            200, R"({"state": "running", "role": "primary", "xlog": {"location": 5000}, )"
                 R"("replication": [{"application_name": "pg2", "state": "streaming", )"
                 R"("sync_state": "sync"}], )"
                 R"("patroni": {"version": "4.1.5", "scope": "demo", "name": "pg1"}})");
    });
    std::atomic<bool> has_responded = false;
    const ScriptedServer standby([&](const SeenRequest& request) {
        if (request.target != "/patroni") {
            return python_answer(503, "{}");
        }
        const std::optional<int> position = has_responded.exchange(true) ? later : 4000;
        if (!position) {
            return python_answer(200, R"({"state": "unknown", "role": "replica"})");
        }
        return python_answer(
            200, R"({"state": "running", "role": "replica", "replication_state": "streaming", )"
                 R"("xlog": {"received_location": )" +
                     std::to_string(*position) +
                     R"(}, "patroni": {"version": "4.1.5", "scope": "demo", "name": "pg2"}})");
    });
    Client client(Seeds::members(primary.text() + "," + standby.text()).value());
    const IdleClock clock;
    return client.status(std::chrono::seconds(60)).clusters.at(0).find("pg2")->is_stalled;
}

TEST(StallCheck, TakesALaterPositionForProgress) {
    EXPECT_EQ(is_stalled_at(4500), false);
    EXPECT_EQ(is_stalled_at(4000), true);
}

// After a restart, a standby reports 0 and then the start of its WAL segment.
// Found by tests/chaos, seed 4152032.
TEST(StallCheck, DoesNotTakeARestartForProgress) {
    EXPECT_EQ(is_stalled_at(0), true);
    EXPECT_EQ(is_stalled_at(3000), true);
}

TEST(StallCheck, ConcludesNothingFromAResponseWithoutPositions) {
    EXPECT_EQ(is_stalled_at(std::nullopt), std::nullopt);
}

}  // namespace
}  // namespace patroni::testing
