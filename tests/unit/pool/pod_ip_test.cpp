// Connections to one server, opened with and without its IP address.
#include "routing/member_address.hpp"
#include "unit/pool/pool_fixture.hpp"

#include <patroni/pool_guard.hpp>

namespace patroni::testing::pool {
namespace {

using GuardOfAPod = PoolTest;

TEST(SameServer, OnlyTwoKnownIpAddressesCanDiffer) {
    const HostPort name{"demo-0.demo-pods", 5432};
    const HostPort pod{name.host, 5432, "127.0.0.7"};
    EXPECT_TRUE(routing::is_same_server(name, pod));
    EXPECT_TRUE(routing::is_same_server(pod, name));
    EXPECT_FALSE(routing::is_same_server(pod, HostPort{name.host, 5432, "127.0.0.8"}));
    EXPECT_FALSE(routing::is_same_server(name, HostPort{name.host, 5433}));
    EXPECT_FALSE(routing::is_same_server(name, std::nullopt));
}

TEST_F(GuardOfAPod, AWriteSessionOutlivesItsIpAddressAndIsCutInAFailover) {
    HostPort opened = monitor_->select().postgres;
    opened.ip = "127.0.0.1";
    std::atomic<std::uint64_t> cut = 0;
    PoolGuard guard(*monitor_, {});
    guard.on_clear([&](const PoolClear& clear) {
        if (clear.cut_in_use && clear.endpoint == opened) {
            cut = clear.generation;
        }
    });
    const auto generation = guard.generation(opened);
    ASSERT_TRUE(guard.is_current(opened, generation));
    EXPECT_TRUE(guard.is_current({opened.host, opened.port}, generation));
    sim_.promote("pg2");
    wait_until([&] { return cut >= generation; });
    EXPECT_FALSE(guard.is_current(opened, generation));
}

}  // namespace
}  // namespace patroni::testing::pool
