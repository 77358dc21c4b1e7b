#include "advice/status_document.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <sstream>

namespace patroni::testing {
namespace {

TEST(StatusAsJson, IsTheDocumentOfPatctl) {
    Simulator sim;
    sim.add_cluster({});
    sim.kill("pg3");
    const StatusReport report =
        Client(Seeds::etcd3(sim.etcd().text()).value()).status(std::chrono::seconds(60));
    const Value document = Value::parse(to_json(report)).value();
    EXPECT_EQ(document, advice::status_document(report));
    const Value cluster = Value::parse(to_json(report.cluster("batman"))).value();
    EXPECT_EQ(*document.find("clusters"), Value(Value::Array{cluster}));
    EXPECT_EQ(*cluster.find("accepts_writes"), Value(true));
}

TEST(LineOfAMember, HasItsRoleHealthAndLag) {
    MemberHealth member;
    member.name = "pg2";
    member.role = Role::sync_standby;
    member.healthy = true;
    member.lag_bytes = 0;
    EXPECT_EQ((std::ostringstream() << member).str(), "pg2: sync standby, healthy, lag 0");
    member.healthy = false;
    member.reasons = {problem_kind::not_streaming};
    member.lag_bytes.reset();
    EXPECT_EQ(to_line(member), "pg2: sync standby, unhealthy (not_streaming)");
    member.name = "pg\x1b[2J";
    EXPECT_FALSE(to_line(member).contains('\x1b'));
}

}  // namespace
}  // namespace patroni::testing
