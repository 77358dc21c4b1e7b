// tests/simulation has clusters that are deleted and created again.
#include "unit/pool/pool_fixture.hpp"

namespace patroni::testing::pool {
namespace {

TEST_F(PoolTest, OnlyANewPoolUsesAClusterAfterItWasForgotten) {
    sim_.register_in_etcd("pg");
    const std::string etcd = sim_.etcd().text();
    for (const std::string& source : {"etcd3://" + etcd, "registrator+etcd://" + etcd + "/pg-8008",
                                      "http://" + sim_.api("pg2").text()}) {
        SCOPED_TRACE(source);
        monitor_.emplace(source);
        auto writes = make_pool();
        auto reads =
            make_pool({.selector = {.target = Selector::Target::replica, .scope = "batman"}});
        fill(writes, 2);
        fill(reads, 2);
        monitor_->forget_cluster("batman");
        EXPECT_EQ(database_.open, 0);
        EXPECT_EQ(make_pool().acquire()->endpoint, sim_.postgres("pg1"));
        EXPECT_EQ(error_of([&] { writes.acquire(); }).kind, ErrorKind::not_found);
        EXPECT_EQ(error_of([&] { reads.acquire(); }).kind, ErrorKind::not_found);
    }
}

TEST_F(PoolTest, ForgetEndsTheWaitOfItsOwnClusterOnly) {
    auto own = make_pool();
    fill(own, 1);
    auto other = make_pool({.selector = {.scope = "robin"}, .timeout = std::chrono::hours(1)});
    auto waiting =
        std::async(std::launch::async, [&] { return error_of([&] { other.acquire(); }); });
    wait_until([&] { return other.statistics().waiting == 1; });
    monitor_->forget_cluster("robin");
    EXPECT_EQ(waiting.get().kind, ErrorKind::not_found);
    own.acquire();
    EXPECT_EQ(database_.opened, 1);
}

}  // namespace
}  // namespace patroni::testing::pool
