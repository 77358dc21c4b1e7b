// Two members publish one PostgreSQL address. The other one's name sorts before the primary's.
#include "routing/selection.hpp"
#include "unit/pool/pool_fixture.hpp"

#include <patroni/pool_guard.hpp>

namespace patroni::testing::pool {
namespace {

class GuardOfASharedAddress : public PoolTest {
protected:
    void add_member_at_primary(const std::string& role, const std::string& api) {
        sim_.put(SimulatedStore::etcd3, "/service/batman/members/pg0",
                 R"({"state":"running","role":")" + role + R"(","conn_url":"postgres://)" +
                     primary_.postgres.text() + R"(/postgres","api_url":"http://)" + api +
                     R"(/patroni"})");
        wait_until([&] { return monitor_->topology()->find("pg0") != nullptr; });
    }

    const Selection primary_ = monitor_->select();
};

TEST(MemberAt, PrefersTheWritableMemberThenTheLockHolderThenOneThatIsNotGone) {
    const HostPort address{"127.0.0.1", 5432};
    Topology cluster;
    EXPECT_EQ(routing::member_at(cluster, address), nullptr);
    cluster.members.resize(5);
    cluster.members[0].role = Role::gone;
    cluster.members[2].holds_lock = true;
    cluster.members[3].writable = true;
    for (std::size_t index = 0; index < cluster.members.size(); ++index) {
        cluster.members[index].postgres = address;
        EXPECT_EQ(routing::member_at(cluster, address),
                  &cluster.members[std::min<std::size_t>(index, 3)]);
    }
}

TEST_F(GuardOfASharedAddress, AReplicaStopsNoWrites) {
    const PoolGuard guard(*monitor_, {});
    const auto earlier = guard.generation(primary_.postgres);
    add_member_at_primary("replica", "127.0.0.2:1");
    EXPECT_TRUE(guard.is_current(primary_.postgres, earlier));
    EXPECT_EQ(guard.generation(primary_.postgres), earlier);
}

TEST_F(GuardOfASharedAddress, AReplicaDoesNotHideAFailover) {
    std::promise<PoolClear> cleared;
    PoolGuard guard(*monitor_, {});
    const auto generation = guard.generation(primary_.postgres);
    add_member_at_primary("replica", "127.0.0.2:1");
    guard.on_clear([&](const PoolClear& clear) { cleared.set_value(clear); });
    sim_.promote("pg2");
    EXPECT_EQ(cleared.get_future().get().generation, generation);
}

TEST_F(GuardOfASharedAddress, ARenamedPrimaryGetsNewConnections) {
    const PoolGuard guard(*monitor_, {});
    const auto earlier = guard.generation(primary_.postgres);
    sim_.put(SimulatedStore::etcd3, "/service/batman/leader", "pg0");
    add_member_at_primary("primary", "127.0.0.1:1");
    monitor_->select({.names = {"pg0"}});
    EXPECT_FALSE(guard.is_current(primary_.postgres, earlier));
    EXPECT_TRUE(guard.is_current(primary_.postgres, guard.generation(primary_.postgres)));
}

}  // namespace
}  // namespace patroni::testing::pool
