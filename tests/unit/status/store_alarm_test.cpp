
#include "base/base64.hpp"
#include "support/scripted_server.hpp"

#include <patroni/client.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>
#include <patroni/types/problem_kind.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <mutex>
#include <optional>
#include <string>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;

/// The responses are those of etcd 3.4.
class StatusWithAnAlarm : public ::testing::Test {
protected:
    StatusWithAnAlarm() {
        sim_.add_cluster({.scope = "one", .members = {"a1", "a2"}});
        sim_.add_cluster({.scope = "two", .members = {"b1", "b2"}});
        const std::scoped_lock lock(mutex_);
        for (const auto& member :
             Client(Seeds::etcd3(sim_.etcd().text()).value()).discover(30s).members) {
            const std::string path = "/service/" + *member.scope;
            if (member.name->ends_with('1')) {
                add_key(path + "/leader", *member.name);
            }
            add_key(path + "/members/" + *member.name,
                    R"({"state":"running","api_url":")" + member.api->text() + R"(/patroni"})");
        }
    }

    void add_key(const std::string& key, const std::string& value) {
        keys_ += std::string(keys_.empty() ? "" : ",") + R"({"key":")" + encode_base64(key) +
                 R"(","value":")" + encode_base64(value) + R"("})";
    }

    std::optional<std::string> respond(const SeenRequest& request) {
        const std::scoped_lock lock(mutex_);
        if (request.target.ends_with("/alarm")) {
            return alarms_;
        }
        return http_answer(200, R"({"header":{"revision":"5"},"kvs":[)" + keys_ + "]}");
    }

    /// nullopt: no response.
    void respond_with(std::optional<std::string> response) {
        const std::scoped_lock lock(mutex_);
        alarms_ = std::move(response);
    }

    void raise(const std::string& name) {
        respond_with(http_answer(200, R"({"alarms":[{"memberID":"7","alarm":")" + name + "\"}]}"));
    }

    std::ptrdiff_t alarm_requests() const {
        return std::ranges::count_if(etcd_.targets(),
                                     [](const auto& one) { return one.ends_with("/alarm"); });
    }

    ClusterStatus status() { return client_.status(30s).clusters.at(0); }

    Simulator sim_;
    std::mutex mutex_;
    std::string keys_;
    std::optional<std::string> alarms_ = http_answer(200, "{}");
    ScriptedServer etcd_{[this](const SeenRequest& request) { return respond(request); }};
    Client client_{Seeds::etcd3(etcd_.text()).value()};
};

TEST_F(StatusWithAnAlarm, HasNoFailoverInAnyClusterAfterOneRequest) {
    raise("NOSPACE");
    const StatusReport report = client_.status(30s);
    EXPECT_EQ(alarm_requests(), 1);
    ASSERT_EQ(report.clusters.size(), 2U);
    for (const ClusterStatus& cluster : report.clusters) {
        EXPECT_EQ(cluster.verdict, Verdict::degraded);
        ASSERT_EQ(cluster.problems.size(), 1U);
        EXPECT_EQ(cluster.problems[0].kind, problem_kind::store_unwritable);
        EXPECT_THAT(cluster.problems[0].message, HasSubstr("NOSPACE"));
        EXPECT_EQ(cluster.succession, "no failover until the DCS accepts writes again");
        EXPECT_EQ(cluster.heir(), nullptr);
        EXPECT_FALSE(cluster.takes_switchover);
        EXPECT_TRUE(cluster.accepts_writes());
    }
}

TEST_F(StatusWithAnAlarm, IsInTheFleetAfterOneRequest) {
    raise("NOSPACE");
    const Fleet fleet = Store(Seeds::etcd3(etcd_.text()).value()).fleet(30s);
    EXPECT_EQ(alarm_requests(), 1);
    EXPECT_THAT(fleet.problems.at(0).message, HasSubstr("NOSPACE"));
    ASSERT_EQ(fleet.clusters.size(), 2U);
    for (const FleetCluster& cluster : fleet.clusters) {
        EXPECT_THAT(cluster.reasons, ::testing::Contains(problem_kind::store_unwritable));
    }
}

TEST_F(StatusWithAnAlarm, NamesCorruptData) {
    raise("CORRUPT");
    EXPECT_THAT(status().problems.at(0).message, HasSubstr("CORRUPT"));
}

TEST_F(StatusWithAnAlarm, KeepsItUntilEtcdReportsItsEnd) {
    raise("NOSPACE");
    ASSERT_TRUE(status().has_problem(problem_kind::store_unwritable));
    respond_with(std::nullopt);
    EXPECT_TRUE(status().has_problem(problem_kind::store_unwritable));
    respond_with(http_answer(200, "{}"));
    const ClusterStatus recovered = status();
    EXPECT_EQ(recovered.verdict, Verdict::ok);
    EXPECT_NE(recovered.heir(), nullptr);
}

TEST_F(StatusWithAnAlarm, KeepsItsVerdictAndDoesNotRepeatTheRequestIfItIsUnknown) {
    const std::optional<std::string> responses[] = {
        std::nullopt,
        http_answer(404, "404 page not found"),
        http_answer(403, R"({"code":7,"message":"etcdserver: permission denied"})"),
        http_answer(502, "Bad Gateway"),
        http_answer(200, "<html>"),
    };
    for (const auto& response : responses) {
        SCOPED_TRACE(response.value_or("no response"));
        respond_with(response);
        const auto before = alarm_requests();
        EXPECT_EQ(status().verdict, Verdict::ok);
        EXPECT_EQ(alarm_requests() - before, 1);
    }
}

TEST_F(StatusWithAnAlarm, NamesTheGapOnlyAfterATimeout) {
    respond_with(std::nullopt);
    const StatusReport report = client_.status(30s);
    EXPECT_EQ(report.clusters.at(0).verdict, Verdict::ok);
    ASSERT_EQ(report.problems.size(), 1U);
    EXPECT_EQ(report.problems[0].kind, "alarms_unread");
    EXPECT_THAT(report.problems[0].where, HasSubstr(etcd_.text()));
    for (const int code : {200, 403, 404, 502}) {
        respond_with(http_answer(code, "{}"));
        EXPECT_TRUE(client_.status(30s).problems.empty()) << code;
    }
}

}  // namespace
}  // namespace patroni::testing
