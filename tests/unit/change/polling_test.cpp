// What a verification sends to members, with scripted I/O.
#include "change/member_polls.hpp"
#include "change/plan.hpp"
#include "change/read_schedule.hpp"
#include "change/verification.hpp"
#include "unit/change/clusters.hpp"

#include <gtest/gtest.h>

#include <deque>

namespace patroni::change {
namespace {

using patroni::testing::demo_cluster;
using std::chrono::milliseconds;
using std::chrono::seconds;

MemberStatus running(std::int64_t dcs_last_seen) {
    MemberStatus status;
    status.state = "running";
    status.role = Role::primary;
    status.dcs_last_seen = dcs_last_seen;
    return status;
}

/// Members without a DCS as the source. Every delay ends immediately.
class ScriptedMembers : public ::testing::Test {
protected:
    ScriptedMembers() {
        io.wait = [this](milliseconds, Callback<void()> done) {
            pending.push_back(std::move(done));
            return Operation();
        };
        io.read = [this](const std::string&, ClusterIo::OnClusters done) {
            ++reads;
            pending.emplace_back(
                [done = std::move(done)]() mutable { done(std::vector{demo_cluster()}); });
            return Operation();
        };
        io.get_status = [this](const Origin&, milliseconds,
                               Callback<void(Result<MemberStatus>)> done) {
            ++polls;
            pending.emplace_back([done = std::move(done)]() mutable { done(running(7)); });
            return Operation();
        };
    }

    void verify_for_some_rounds() {
        verify_plan(io, make_plan(demo_cluster(), SwitchLeader{}), {},
                    std::chrono::steady_clock::now() + std::chrono::hours(1),
                    [](const Result<Outcome>&) { FAIL() << "the leader has not changed"; });
        for (int step = 0; step < 200; ++step) {
            ASSERT_FALSE(pending.empty());
            auto next = std::move(pending.front());
            pending.pop_front();
            next();
        }
    }

    ClusterIo io;
    std::deque<Callback<void()>> pending;
    int reads = 0;
    int polls = 0;
};

TEST_F(ScriptedMembers, AreNotReadAgainWithoutANewContactWithTheDcs) {
    verify_for_some_rounds();
    EXPECT_EQ(reads, 1);
    EXPECT_GT(polls, 30);
}

TEST(ReadSchedule, NeedsAChangeOfAMemberThatHasItsDcs) {
    const ReadSchedule::Time start;
    ReadSchedule schedule;
    schedule.on_statuses({{"pg1", running(1)}});
    schedule.on_read(true, start);
    MemberStatus demoted = running(1);
    demoted.role = Role::replica;
    demoted.cluster_unlocked = true;
    schedule.on_statuses({{"pg1", demoted}});
    EXPECT_FALSE(schedule.is_due(start + seconds(600)));
    demoted.cluster_unlocked = false;
    schedule.on_statuses({{"pg1", demoted}});
    EXPECT_TRUE(schedule.is_due(start));
}

TEST(ReadSchedule, BacksOffAfterFailures) {
    const ReadSchedule::Time start;
    ReadSchedule schedule;
    schedule.on_statuses({{"pg1", running(0)}});
    for (const int delay : {10, 20, 40}) {
        schedule.on_read(false, start);
        EXPECT_FALSE(schedule.is_due(start + seconds(600)));
        schedule.on_statuses({{"pg1", running(delay)}});
        EXPECT_FALSE(schedule.is_due(start + seconds(delay - 1)));
        EXPECT_TRUE(schedule.is_due(start + seconds(delay)));
    }
}

}  // namespace
}  // namespace patroni::change
