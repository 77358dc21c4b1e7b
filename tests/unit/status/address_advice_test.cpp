#include "published_ports.hpp"
#include "support/failure_of.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>

#include <gmock/gmock.h>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Not;

using AddressAdvice = PublishedPorts;

TEST_F(AddressAdvice, IsInAStatus) {
    for (const Seeds& seeds :
         {etcd(), Seeds::api(url("pg1")).value(), Seeds::api(url("pg2")).value()}) {
        EXPECT_THAT(Client(seeds).status(30s).problems.at(0).message, HasSubstr("--address"));
    }
}

TEST_F(AddressAdvice, IsInTheTimeoutOfASelection) {
    for (const Seeds& seeds : {etcd(), Seeds::api(url("pg2")).value()}) {
        EXPECT_THAT(failure_of([&] { Monitor(seeds).select({}, 2s); }).message,
                    HasSubstr("--address"));
    }
}

TEST_F(AddressAdvice, IsInTheResultOfAChange) {
    Maintenance maintenance(etcd());
    EXPECT_THAT(maintenance.run(ReloadMembers{}).outcome.value().message, HasSubstr("--address"));
    const ReloadMembers reload_one{.which = {.names = {"pg2"}}};
    EXPECT_THAT(failure_of([&] { std::ignore = maintenance.run(reload_one); }).message,
                HasSubstr("--address"));
}

TEST(AddressAdviceForADeadLeader, IsNotGiven) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg1");
    const Seeds seeds = Seeds::etcd3(sim.etcd().text(), "batman").value();
    EXPECT_TRUE(Client(seeds).status(30s).problems.empty());
    EXPECT_THAT(failure_of([&] { Monitor(seeds).select({}, 1s); }).message,
                Not(HasSubstr("--address")));
}

}  // namespace
}  // namespace patroni::testing
