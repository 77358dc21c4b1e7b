#include <patroni/client.hpp>
#include <patroni/doctor.hpp>
#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <chrono>

namespace patroni::testing {
namespace {

TEST(DoctorWithLittleTime, DoesNotCallADcsSilentThatHasResponded) {
    Simulator sim{{.time = SimulatedTime::real}};
    sim.add_cluster({.scope = "demo"});
    sim.require_etcd_login("patroni", "secret");
    Seeds seeds = Seeds::etcd3(sim.etcd().text(), "demo").value();
    seeds.user = "patroni";
    seeds.password = Secret("secret");
    Client earlier(seeds);
    earlier.status();
    // The simulator checks one password at a time, so the login of the status takes twice this.
    // The check of the endpoints has enough time even if its login is the second one.
    sim.etcd_login_time(std::chrono::milliseconds(2300));

    for (const Known& known : {earlier.known(), Known()}) {
        const DoctorReport report =
            run_doctor(seeds, {.client = {.known = known}, .timeout = std::chrono::seconds(5)});
        ASSERT_TRUE(report.is_store_read());
        EXPECT_EQ(report.scope.message, "");
        EXPECT_EQ(report.scope.found, true);
    }
}

}  // namespace
}  // namespace patroni::testing
