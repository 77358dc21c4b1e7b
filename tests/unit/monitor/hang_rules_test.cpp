#include "monitor/hang_rules.hpp"

#include "monitor/read_servers.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

class ProbesOfAReadServer : public ::testing::Test {
protected:
    ProbesOfAReadServer() { facts_.used_at = now_; }

    /// Returns the number of probes. `use_interval`: how often the pool checks a connection.
    int run(std::chrono::seconds time, PortResponse response,
            std::chrono::seconds use_interval = 0s) {
        int probes = 0;
        for (const auto end = now_ + time; now_ < end; now_ += 1s) {
            if (use_interval != 0s && now_ - facts_.used_at >= use_interval) {
                facts_.used_at = now_;
            }
            if (rules_.is_due(facts_, now_)) {
                request_ = rules_.on_probe(now_);
                EXPECT_FALSE(rules_.is_due(facts_, now_ + 1h)) << "one probe at a time";
                rules_.on_response(response, facts_.key, now_);
                ++probes;
            }
        }
        return probes;
    }

    HangRules rules_;
    HangRules::Facts facts_{.key = KeyState::renewed};
    HangRules::Time now_ = HangRules::Time() + 1h;
    PortRequest request_ = PortRequest::gss;
};

TEST_F(ProbesOfAReadServer, AnIdlePoolWithADcsSendsNone) {
    EXPECT_EQ(run(10s, PortResponse::responded), 2);
    EXPECT_EQ(run(1h, PortResponse::responded), 0);
}

TEST_F(ProbesOfAReadServer, ABusyPoolWithADcsSendsOnlyTheFirst) {
    EXPECT_EQ(run(1h, PortResponse::responded, 1s), 1);
}

TEST_F(ProbesOfAReadServer, APoolThatPausesSendsOneInTenSecondsAtMost) {
    EXPECT_LE(run(1000s, PortResponse::responded, 4s), 102);
}

TEST_F(ProbesOfAReadServer, WithoutADcsAClusterGetsOneInTwoSecondsAtMost) {
    facts_.key = KeyState::unknown;
    EXPECT_EQ(run(100s, PortResponse::responded), 20);
    facts_.servers = 10;
    EXPECT_EQ(run(100s, PortResponse::responded), 5);
}

TEST_F(ProbesOfAReadServer, AStuckPoolFindsAHangAlthoughTheKeyIsRenewed) {
    run(60s, PortResponse::responded, 1s);
    run(7s, PortResponse::unanswered);
    EXPECT_FALSE(rules_.is_hung());
    run(1s, PortResponse::unanswered);
    EXPECT_TRUE(rules_.is_hung());
    run(10s, PortResponse::unknown);
    EXPECT_TRUE(rules_.is_hung()) << "a local error shows nothing";
    run(3s, PortResponse::responded);
    EXPECT_FALSE(rules_.is_hung());
}

TEST_F(ProbesOfAReadServer, AHangIsFoundInAPodWithoutAReadinessProbe) {
    facts_.key = KeyState::pod_ready;
    run(10s, PortResponse::responded);
    EXPECT_EQ(run(300s, PortResponse::responded), 10);
    run(35s, PortResponse::unanswered);
    EXPECT_TRUE(rules_.is_hung());
}

TEST_F(ProbesOfAReadServer, AReportedErrorCausesOne) {
    run(60s, PortResponse::responded);
    facts_.failed_at = now_;
    EXPECT_EQ(run(60s, PortResponse::responded), 1);
}

TEST_F(ProbesOfAReadServer, OneLateResponseIsNoHang) {
    run(5s, PortResponse::unanswered);
    EXPECT_FALSE(rules_.is_hung());
    run(1s, PortResponse::responded);
    EXPECT_FALSE(rules_.is_hung());
}

TEST_F(ProbesOfAReadServer, AHostThatIsPoweredOffIsHung) {
    run(1s, PortResponse::responded);
    run(10s, PortResponse::host_silent);
    EXPECT_TRUE(rules_.is_hung());
}

TEST_F(ProbesOfAReadServer, APortThatWasNeverReachableIsHungOnlyWithoutItsMember) {
    facts_.key = KeyState::unknown;
    run(60s, PortResponse::host_silent);
    EXPECT_FALSE(rules_.is_hung());
    facts_.key = KeyState::missing;
    run(12s, PortResponse::host_silent);
    EXPECT_TRUE(rules_.is_hung());
}

TEST_F(ProbesOfAReadServer, AStoppedServerGetsNoneUntilItIsUsed) {
    facts_.key = KeyState::unknown;
    now_ += 1s;
    EXPECT_EQ(run(1h, PortResponse::refused), 1);
    facts_.used_at = now_;
    EXPECT_EQ(run(1s, PortResponse::responded), 1);
}

TEST_F(ProbesOfAReadServer, AServerThatLogsThemGetsTheOtherRequestAndThenFewer) {
    facts_.key = KeyState::unknown;
    run(1s, PortResponse::logged);
    EXPECT_EQ(run(50s, PortResponse::responded), 10);
    EXPECT_EQ(request_, PortRequest::tls);
    EXPECT_EQ(run(600s, PortResponse::logged), 10);
}

TEST(KeyOfAReadServer, IsRenewedOnlyForARunningMemberInADcs) {
    const HostPort address{"127.0.0.1", 5432};
    Topology cluster;
    EXPECT_EQ(key_state_of(cluster, address, true), KeyState::missing);
    TopologyMember& member = cluster.members.emplace_back();
    member.role = Role::replica;
    member.state = "streaming";
    member.postgres = address;
    EXPECT_EQ(key_state_of(cluster, address, true), KeyState::renewed);
    EXPECT_EQ(key_state_of(cluster, address, false), KeyState::unknown);
    member.role = Role::standby_leader;
    EXPECT_EQ(key_state_of(cluster, address, true), KeyState::unknown) << "without the lock";
    member.holds_lock = true;
    EXPECT_EQ(key_state_of(cluster, address, true), KeyState::renewed);
    cluster.store_lost = true;
    EXPECT_EQ(key_state_of(cluster, address, true), KeyState::unknown);
}

TEST(KeyOfAReadServer, InKubernetesThePodTakesItsPlace) {
    const HostPort address{"127.0.0.1", 5432};
    Topology cluster;
    TopologyMember& member = cluster.members.emplace_back();
    member.name = "pg2";
    member.role = Role::replica;
    member.state = "streaming";
    member.postgres = address;
    const auto state_with = [&](const std::string& fault) {
        Cluster stored;
        stored.members.emplace_back().name = "pg2";
        stored.members.back().pod.emplace().fault = fault;
        routing::PodEvidence pods;
        pods.on_cluster(stored);
        return key_state_of(cluster, address, true, pods);
    };
    EXPECT_EQ(state_with(""), KeyState::pod_ready);
    for (const char* fault : {"NotReady", "NodeNotReady", "Terminating"}) {
        EXPECT_EQ(state_with(fault), KeyState::unknown) << fault;
    }
}

TEST(ServersOfAReadPool, AMemberThatHasLeftIsStaleOnceAndForgottenLater) {
    const HostPort address{"127.0.0.1", 5432};
    const ReadServers::Time start;
    ReadServers servers;
    servers.on_opened(address, address, 1, start);
    servers.forget_former({}, start + 4min);
    EXPECT_EQ(servers.servers().size(), 1U) << "it can still hang during a statement";
    servers.forget_former({}, start + 6min);
    EXPECT_EQ(servers.servers().size(), 0U);
}

}  // namespace
}  // namespace patroni::testing
