// The generations of a PoolGuard with default options, which pools compare with each other.
#include <patroni/monitor.hpp>
#include <patroni/pool_guard.hpp>
#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <future>

namespace patroni::testing {
namespace {

class SharedGeneration : public ::testing::Test {
protected:
    SharedGeneration() {
        sim_.add_cluster({});
        monitor_.emplace(Seeds::etcd3(sim_.etcd().text(), "batman").value());
    }

    Selection promote(const std::string& member) {
        sim_.promote(member);
        return monitor_->select({.names = {member}});
    }

    Simulator sim_;
    std::optional<Monitor> monitor_;
};

TEST_F(SharedGeneration, IsThatOfTheMemberWhileNothingChanges) {
    PoolGuard guard(*monitor_, {});
    const Selection primary = monitor_->select();
    EXPECT_TRUE(guard.is_current(primary.postgres, primary.member.generation));
    EXPECT_EQ(guard.generation(primary.postgres), primary.member.generation);
    EXPECT_EQ(guard.generation(primary.postgres), primary.member.generation);
    EXPECT_FALSE(guard.is_current(primary.postgres, primary.member.generation + 1));
    EXPECT_FALSE(guard.is_current(primary.postgres, 0));
}

TEST_F(SharedGeneration, FollowsTheMemberThroughSwitchovers) {
    PoolGuard early(*monitor_, {});
    const Selection first = monitor_->select();
    promote("pg2");
    promote("pg1");
    promote("pg2");
    const Selection third = promote("pg1");
    ASSERT_EQ(third.member.generation, first.member.generation + 2);
    PoolGuard late(*monitor_, {});
    for (const PoolGuard* guard : {&early, &late}) {
        EXPECT_TRUE(guard->is_current(third.postgres, third.member.generation));
        EXPECT_EQ(guard->generation(third.postgres), third.member.generation);
        EXPECT_FALSE(guard->is_current(third.postgres, third.member.generation - 1));
    }
}

TEST_F(SharedGeneration, IsNamedByAClearEvenIfTheGuardNeverReturnedIt) {
    std::promise<PoolClear> cleared;
    PoolGuard guard(*monitor_, {});
    const Selection primary = monitor_->select();
    guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });
    promote("pg2");
    EXPECT_EQ(cleared.get_future().get().generation, primary.member.generation);
}

TEST_F(SharedGeneration, IncreasesOnceAfterErrorsOfSeveralConnections) {
    for (const auto target : {Selector::Target::primary, Selector::Target::replica}) {
        for (const char* sqlstate : {"", "57P01", "57P05"}) {
            std::promise<PoolClear> cleared;
            PoolGuard guard(*monitor_, {.target = target});
            guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });
            const HostPort server = monitor_->select({.target = target}).postgres;
            const auto old = guard.generation(server);
            guard.report_error(server, old, sqlstate);
            guard.report_error(server, old, sqlstate);
            EXPECT_EQ(cleared.get_future().get().generation, old) << sqlstate;
            EXPECT_FALSE(guard.is_current(server, old)) << sqlstate;
            EXPECT_TRUE(guard.is_current(server, old + 1)) << sqlstate;
        }
    }
}

}  // namespace
}  // namespace patroni::testing
