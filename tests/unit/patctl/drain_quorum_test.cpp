#include "codec/json.hpp"
#include "support/scripted_server.hpp"
#include "unit/patctl/command_line.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::Not;

/// Drains the replica on 127.0.0.1, which also has the only node of etcd. No member responds.
Printed drain_etcd_host(const std::string& leader_host, bool is_paused,
                        const char* option = "--yes") {
    const auto key = [](const std::string& name, const std::string& value) {
        return Value::object(
            {{"key", "/service/demo/" + name}, {"value", value}, {"modifiedIndex", 1}});
    };
    const auto member = [&](const std::string& name, const std::string& host) {
        return key("members/" + name, R"({"api_url":"http://)" + host + ":" +
                                          std::to_string(closed_port().port) + R"(/patroni"})");
    };
    const Value::Array keys = {key("leader", "pg1"),
                               key("config", is_paused ? R"({"pause":true})" : R"({"ttl":30})"),
                               member("pg1", leader_host), member("pg2", "127.0.0.1")};
    const ScriptedServer etcd([&](const SeenRequest& request) {
        if (request.target == "/v2/members") {
            return http_answer(
                200, R"({"members":[{"name":"e1","peerURLs":["http://127.0.0.1:2380"]}]})");
        }
        if (request.target == "/health") {
            return http_answer(200, R"({"health":"true"})");
        }
        const Value tree = Value::object({{"key", "/service"}, {"dir", true}, {"nodes", keys}});
        return http_answer(200, codec::to_json(Value::object({{"action", "get"}, {"node", tree}})));
    });
    return patctl({"drain", "pg2", "etcd://" + etcd.text(), "--dry-run", option});
}

TEST(DrainQuorum, IsRefusedIfItEndsWritesOnOtherHosts) {
    const auto printed = drain_etcd_host("127.0.0.2", false);
    EXPECT_EQ(printed.code, 1);
    EXPECT_THAT(printed.err, AllOf(HasSubstr("etcd has no quorum"), HasSubstr("--anyway")));
}

TEST(DrainQuorum, IsAWarningIfNoPrimaryIsDemotedOrTheUserInsists) {
    for (const Printed& printed :
         {drain_etcd_host("127.0.0.2", true), drain_etcd_host("127.0.0.1", false),
          drain_etcd_host("127.0.0.2", false, "--anyway")}) {
        EXPECT_THAT(printed.err, AllOf(HasSubstr("warning: while pg2 is down, etcd has no quorum"),
                                       Not(HasSubstr("--anyway"))));
    }
}

}  // namespace
}  // namespace patroni::testing
