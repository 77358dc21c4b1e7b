#include "dcs_checks/quorum_rules.hpp"
#include "support/scripted_server.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using QuorumState = QuorumForecast::State;

/// The nodes e1, e2 and so on, on 10.0.0.1, 10.0.0.2 and so on.
std::vector<EtcdNode> nodes_with_health(const std::vector<std::optional<bool>>& healths) {
    std::vector<EtcdNode> nodes;
    for (const auto& health : healths) {
        const std::string number = std::to_string(nodes.size() + 1);
        nodes.push_back(
            {.name = "e" + number, .hosts = {"10.0.0." + number}, .is_healthy = health});
    }
    return nodes;
}

QuorumState state_without(const std::string& host, const std::vector<EtcdNode>& nodes) {
    HostAddresses addresses = {{"db2.example", {"10.0.0.2"}}, {"10.0.0.9", {"10.0.0.9"}}};
    for (const EtcdNode& node : nodes) {
        addresses[node.hosts.front()] = node.hosts;
    }
    return quorum_without_host(nodes, {host}, addresses).state;
}

TEST(QuorumRules, NeedAHealthyMajorityOnOtherHosts) {
    EXPECT_EQ(state_without("10.0.0.2", nodes_with_health({true, true, true})), QuorumState::kept);
    EXPECT_EQ(state_without("10.0.0.2", nodes_with_health({true, true, false})), QuorumState::lost);
    EXPECT_EQ(state_without("10.0.0.3", nodes_with_health({true, true, false})), QuorumState::kept);
    EXPECT_EQ(state_without("10.0.0.1", nodes_with_health({true})), QuorumState::lost);
    EXPECT_EQ(state_without("10.0.0.1", nodes_with_health({true, true})), QuorumState::lost);
    EXPECT_EQ(state_without("10.0.0.1", nodes_with_health({true, true, true, true, false})),
              QuorumState::kept);
    EXPECT_EQ(state_without("10.0.0.2", nodes_with_health({true, true, std::nullopt})),
              QuorumState::unknown);
    auto two_on_one_host = nodes_with_health({true, true, true});
    two_on_one_host[1].hosts = {"10.0.0.1"};
    EXPECT_EQ(state_without("10.0.0.1", two_on_one_host), QuorumState::lost);
}

TEST(QuorumRules, FindTheHostUnderAnotherName) {
    const auto nodes = nodes_with_health({true, true, false});
    EXPECT_EQ(state_without("db2.example", nodes), QuorumState::lost) << "by its address";
    EXPECT_EQ(state_without("e2.example", nodes), QuorumState::lost) << "by the name of the node";
    EXPECT_EQ(state_without("10.0.0.9", nodes), QuorumState::unknown);
    EXPECT_EQ(state_without("10.0.0.9", nodes_with_health({true, true, true})),
              QuorumState::unaffected);
    EXPECT_EQ(state_without("10.0.0.9", nodes_with_health({true})), QuorumState::unaffected);
    EXPECT_EQ(state_without("unresolved", nodes_with_health({true})), QuorumState::unknown);
}

TEST(QuorumRules, SkipLearnersAndLoopbackUrls) {
    const auto nodes = voting_nodes(R"({"members":[
        {"name":"a","peerURLs":["http://localhost:2380"],"clientURLs":["http://localhost:2379"]},
        {"peerURLs":["http://db2:2380"]},
        {"name":"c","peerURLs":["http://db3:2380"],"isLearner":true}]})",
                                    Origin{false, {"db1", 2379}});
    ASSERT_EQ(nodes.size(), 2);
    EXPECT_THAT(nodes[0].hosts, ElementsAre("db1"));
    EXPECT_EQ(nodes[1].name, "db2") << "it has never started, but counts for the majority";
}

/// Only the first of three nodes is configured. The peer URLs put them on different hosts.
class EtcdOfThree : public ::testing::Test {
protected:
    std::string respond(const SeenRequest& request) {
        if (request.target == "/health") {
            return is_full_ ? http_answer(503, R"({"health":"false"})")
                            : http_answer(200, R"({"health":"true"})");
        }
        if (is_full_ && request.target.ends_with("/alarm")) {
            return http_answer(200, R"({"alarms":[{"memberID":"7","alarm":"NOSPACE"}]})");
        }
        if (request.target.ends_with("/authenticate")) {
            ++logins_;
            return http_answer(200, R"({"token":"t"})");
        }
        if (needs_login_ && request.head.find("Authorization") == std::string::npos) {
            return http_answer(400, R"({"code":3,"message":"etcdserver: user name is empty"})");
        }
        const auto node = [](const std::string& number, const std::string& url) {
            return R"({"name":"e)" + number + R"(","peerURLs":["http://127.0.1.)" + number +
                   R"(:2380"],"clientURLs":["http://)" + url + R"("]})";
        };
        return http_answer(200, R"({"members":[)" + node("1", first_.text()) + "," +
                                    node("2", second_.text()) + "," +
                                    node("3", closed_port().text()) + "]}");
    }

    QuorumForecast forecast(Result<Seeds> seeds, const std::string& host) {
        seeds->user = "patroni";
        seeds->password = Secret("secret");
        return forecast_quorum(*seeds, {host}, {.timeout = std::chrono::seconds(60)});
    }

    std::atomic<bool> needs_login_ = false;
    std::atomic<bool> is_full_ = false;
    std::atomic<int> logins_ = 0;
    ScriptedServer second_{[this](const SeenRequest& request) { return respond(request); }};
    ScriptedServer first_{[this](const SeenRequest& request) { return respond(request); }};
};

TEST_F(EtcdOfThree, DoesNotTakeAnAlarmForALostQuorum) {
    is_full_ = true;
    for (const auto& seeds : {Seeds::etcd3(first_.text()), Seeds::etcd2(first_.text())}) {
        EXPECT_EQ(forecast(seeds, "127.0.1.3").state, QuorumForecast::State::unknown);
        EXPECT_EQ(forecast(seeds, "127.0.1.2").state, QuorumForecast::State::lost)
            << "the third node is down";
    }
}

TEST_F(EtcdOfThree, IsCheckedWithoutALogin) {
    for (const auto& seeds : {Seeds::etcd3(first_.text()), Seeds::etcd2(first_.text())}) {
        const auto lost = forecast(seeds, "127.0.1.2");
        EXPECT_EQ(lost.state, QuorumState::lost);
        EXPECT_THAT(lost.message, AllOf(HasSubstr("2 of 3"), HasSubstr("not responding: e3")));
        EXPECT_EQ(forecast(seeds, "127.0.1.3").state, QuorumState::kept);
    }
    EXPECT_EQ(logins_, 0);
}

/// All client URLs have the address of that name.
TEST_F(EtcdOfThree, ResolvesTheNameOfTheHost) {
    EXPECT_EQ(forecast(Seeds::etcd3(first_.text()), "localhost").state, QuorumState::lost);
}

TEST_F(EtcdOfThree, GetsOneLoginIfItRequiresOne) {
    needs_login_ = true;
    EXPECT_EQ(forecast(Seeds::etcd3(first_.text() + "," + second_.text()), "127.0.1.2").state,
              QuorumState::lost);
    EXPECT_EQ(logins_, 1);
}

TEST_F(EtcdOfThree, OtherSourcesAreUnknown) {
    EXPECT_EQ(forecast(Seeds::consul(first_.text()), "db1").state, QuorumState::unknown);
    EXPECT_EQ(forecast(Seeds::zookeeper(first_.text()), "db1").state, QuorumState::unknown);
    EXPECT_EQ(first_.requests().size(), 0);
    EXPECT_EQ(forecast(Seeds::etcd3(closed_port().text()), "db1").state, QuorumState::unknown);
}

}  // namespace
}  // namespace patroni::testing
