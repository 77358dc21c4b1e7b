#include <patroni/doctor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

namespace patroni::testing {
namespace {

TEST(DoctorWithLittleTime, FindsAReplicaThatReceivesNothing) {
    Simulator sim;
    sim.add_cluster({.scope = "demo"});
    sim.stall_replication("pg3");
    sim.write(1000);
    // One round has less than the second that a stall takes.
    const DoctorReport report = run_doctor(Seeds::etcd3(sim.etcd().text(), "demo").value(),
                                           {.timeout = std::chrono::milliseconds(1600)});
    EXPECT_THAT(report.members, ::testing::Contains(::testing::Field(&DoctorReport::Member::error,
                                                                     problem_kind::not_streaming)));
}

}  // namespace
}  // namespace patroni::testing
