#include <patroni/client.hpp>
#include <patroni/runtime.hpp>
#include <patroni/simulator.hpp>
#include <patroni/types/problem_kind.hpp>

#include <gtest/gtest.h>

#include <chrono>
#include <optional>
#include <utility>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

/// The source is late after 60 % of the timeout.
class StatusWithASlowSource : public ::testing::Test {
protected:
    StatusWithASlowSource() {
        sim.add_cluster({});
        sim.require_etcd_login("patroni", "secret");
        seeds = Seeds::from_url("etcd3://patroni:secret@" + sim.etcd().text()).value();
        Client earlier(seeds);
        earlier.status(30s);
        known = earlier.known();
    }

    StatusReport status_with_late_login(Known members) {
        sim.etcd_login_time(1s);
        Runtime runtime;
        Client client(runtime, seeds, {.known = std::move(members)});
        std::optional<Result<StatusReport>> report;
        client.start_status(10s, [&](Result<StatusReport> result) {
            report = std::move(result);
            runtime.stop();
        });
        runtime.run_for(6200ms);
        sim.advance(1s);
        if (!report) {
            runtime.run();
        }
        return report.value().value();
    }

    Simulator sim;
    Seeds seeds;
    Known known;
};

TEST_F(StatusWithASlowSource, WaitsForItWithoutKnownMembers) {
    EXPECT_EQ(status_with_late_login({}).clusters.at(0).lock_holder, "pg1");
}

TEST_F(StatusWithASlowSource, QueriesTheKnownMembersOnceAndThenUsesItsKeys) {
    sim.add_member("pg4");
    const std::size_t before = sim.traffic("pg2").requests;
    const StatusReport report = status_with_late_login(known);
    EXPECT_FALSE(report.is_remembered);
    EXPECT_FALSE(report.clusters.at(0).has_problem(problem_kind::store_silent));
    EXPECT_EQ(report.clusters.at(0).members.size(), 4U);
    EXPECT_EQ(sim.traffic("pg2").requests - before, 1U);
}

TEST_F(StatusWithASlowSource, LeavesTheMembersTheirTimeIfItNeverResponds) {
    sim.fault_etcd(Fault::silent());
    sim.fault("pg1", Fault::slow(530, 600ms));
    const StatusReport report = Client(seeds, {.known = known}).status(10s);
    EXPECT_TRUE(report.is_remembered);
    EXPECT_EQ(report.clusters.at(0).primary, "pg1");
}

}  // namespace
}  // namespace patroni::testing
