// A driver that connects to a pooler on a port of its own.
#include "unit/patroni-router/scripted_postgres.hpp"
#include "unit/pool/pool_fixture.hpp"

#include <cstdint>
#include <vector>

namespace patroni::testing::pool {
namespace {

struct DriverWithPort : FakeDriver {
    std::uint16_t port() const { return pooler; }

    std::uint16_t pooler = 0;
};

TEST_F(PoolTest, AReadEndsIfThePortOfTheDriverIsHung) {
    ScriptedPostgres pooler;
    pooler.set_scripts(std::vector<ScriptedPostgres::Script>(
        100, [&](BlockingSocket& socket) { pooler.keep(socket); }));
    Pool reads(
        *monitor_, DriverWithPort{{&database_}, pooler.port()},
        {.selector = {.target = Selector::Target::replica}, .timeout = std::chrono::seconds(20)});
    const Error error =
        error_of([&] { reads.transaction([](Transaction& read) { read.hang(); }); });
    EXPECT_THAT(error.message,
                HasSubstr("the pooler at 127.0.0.1:" + std::to_string(pooler.port())));
}

}  // namespace
}  // namespace patroni::testing::pool
