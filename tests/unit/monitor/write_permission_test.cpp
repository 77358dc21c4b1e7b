// What a commit may do after its program was frozen (R15).
#include "base/wall_now.hpp"
#include "codec/yaml.hpp"
#include "monitor/monitor_impl.hpp"
#include "unit/monitor/scripted_cluster.hpp"

#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>

#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class WritePermissionTest : public ::testing::Test {
protected:
    WritePermissionTest() {
        change(
            "{overview: {leader: pg1, timeline: 1}, answers: {"
            "pg1: {role: primary, timeline: 1, dcs_silence: 1s}, "
            "pg2: {role: replica, timeline: 1, dcs_silence: 1s}}}");
        monitor_.start_select({}, 5s, [](const Result<Selection>&) {});
        world_.run_for(5s);
        generation_ = guard_.generation(primary_);
    }

    void change(const std::string& phase) {
        members_.apply(codec::parse_yaml(phase, "").value().value);
    }
    /// Only the date shows it, as after the whole system was suspended.
    void freeze_for(std::chrono::seconds time) { world_.set_wall(wall_now() + time); }
    /// On the loop, the call does not wait for news.
    bool may_commit() {
        bool is_allowed = false;
        client_.run([&] { is_allowed = guard_.may_commit(primary_, generation_); });
        return is_allowed;
    }

    VirtualWorld world_;
    ScriptedMembers members_{world_};
    VirtualClient& client_ = world_.add_client();
    Monitor monitor_{client_.runtime, Seeds::api("http://pg1:8008,http://pg2:8008").value()};
    PoolGuard guard_{monitor_, Selector()};
    const HostPort primary_ = ScriptedMembers::postgres_of("pg1");
    std::uint64_t generation_ = 0;
};

TEST_F(WritePermissionTest, NeedsNoRequestWhileTheProgramRuns) {
    for (int second = 0; second < 100; ++second) {
        world_.run_for(1s);
        members_.requests.clear();
        ASSERT_TRUE(may_commit()) << second;
        EXPECT_TRUE(members_.requests.empty());
    }
}

TEST_F(WritePermissionTest, OutlastsAShortFreeze) {
    freeze_for(8s);
    EXPECT_TRUE(may_commit());
}

TEST_F(WritePermissionTest, ReturnsWhenTheSameLeaderHasResponded) {
    freeze_for(60s);
    EXPECT_FALSE(may_commit());
    EXPECT_FALSE(guard_.is_current(primary_, generation_)) << "for a statement in autocommit mode";
    world_.run_for(1500ms);
    EXPECT_TRUE(may_commit());
    EXPECT_TRUE(guard_.is_current(primary_, generation_));
}

TEST_F(WritePermissionTest, NeverReturnsForAFormerPrimary) {
    freeze_for(60s);
    change(
        "{overview: {leader: pg2, timeline: 2}, answers: {pg1: refused, "
        "pg2: {role: primary, timeline: 2, dcs_silence: 1s}}}");
    for (int step = 0; step < 600; ++step) {
        ASSERT_FALSE(may_commit()) << step;
        world_.run_for(100ms);
    }
    EXPECT_EQ(monitor_.topology()->writable, "pg2");
}

TEST_F(WritePermissionTest, IsNotPassedToAnotherProcessBeforeTheLeaderHasResponded) {
    const auto passed = [this] {
        std::chrono::milliseconds permission{-1};
        client_.run([&] {
            ClusterWatcher& watcher = impl_of(monitor_)->watcher();
            watcher.renew_write_permissions();
            permission = watcher.write_permission("", std::nullopt);
        });
        return permission;
    };
    world_.port({"pg1", 8008}).latency = 100ms;
    freeze_for(60s);
    EXPECT_EQ(passed(), 0s);
    world_.run_for(1500ms);
    EXPECT_EQ(passed(), 10s);
}

}  // namespace
}  // namespace patroni::testing
