// The library's clients do not use up the threads of simulated members during an outage.
#include <patroni/client.hpp>
#include <patroni/member.hpp>
#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gtest/gtest.h>

#include <deque>
#include <functional>
#include <string>
#include <thread>

namespace patroni::test {
namespace {

using namespace std::chrono_literals;

/// A cluster in failsafe mode. Its time stands still while the clients work, so their blocked
/// requests add up on a machine of any speed.
class ClientsInAnOutage : public ::testing::Test {
protected:
    void SetUp() override {
        sim_.add_cluster({.automatic_failover = true});
        sim_.put(SimulatedStore::etcd3, "/service/batman/config",
                 R"({"loop_wait": 2, "failsafe_mode": true})");
        sim_.advance(5s);
        Client client(dcs());
        client.status(60s);
        known_ = client.known();
    }

    Seeds dcs() const { return Seeds::etcd3(sim_.etcd().text(), "batman").value(); }
    std::string url(const char* member) const { return "http://" + sim_.api(member).text(); }

    void lose_dcs() {
        sim_.etcd_quorum(false);
        sim_.advance(25s);
        sim_.fault_etcd(Fault::refuse());
        sim_.cut_etcd_watches();
    }

    /// Calls `work` until the member has read this many more requests.
    void until_requests(const char* member, std::size_t count,
                        const std::function<void()>& work) const {
        const std::size_t wanted = sim_.traffic(member).requests + count;
        const auto deadline = std::chrono::steady_clock::now() + 60s;
        while (sim_.traffic(member).requests < wanted) {
            ASSERT_LT(std::chrono::steady_clock::now(), deadline);
            work();
            std::this_thread::sleep_for(1ms);
        }
    }

    bool primary_survives() {
        sim_.advance(30s);
        return Member(url("pg1")).call(GetStatus{}).data.role == Role::primary;
    }

    Simulator sim_;
    Known known_;
};

TEST_F(ClientsInAnOutage, RepeatedClusterRequestsDemoteThePrimary) {
    lose_dcs();
    Member member(url("pg2"));
    until_requests("pg2", 5,
                   [&] { EXPECT_THROW(member.call(GetCluster{}, {.timeout = 20ms}), Failure); });
    EXPECT_FALSE(primary_survives());
}

TEST_F(ClientsInAnOutage, TwentyRunningMonitorsLeaveThePrimaryInPlace) {
    std::deque<Monitor> monitors;
    for (int i = 0; i < 20; ++i) {
        monitors.emplace_back(dcs()).select({}, 60s);
    }
    lose_dcs();
    until_requests("pg1", 20, [] {});
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        EXPECT_NO_THROW(Member(url(member)).call(CheckLiveness{}, {.timeout = 60s})) << member;
    }
    EXPECT_TRUE(primary_survives());
}

TEST_F(ClientsInAnOutage, TwentyStartingMonitorsLeaveThePrimaryInPlace) {
    lose_dcs();
    std::deque<Monitor> monitors;
    for (int i = 0; i < 20; ++i) {
        monitors.emplace_back(i % 2 == 0 ? dcs() : Seeds::api(url("pg2")).value(),
                              MonitorOptions{.known = known_});
    }
    for (Monitor& monitor : monitors) {
        ASSERT_EQ(monitor.select({}, 60s).postgres, sim_.postgres("pg1"));
    }
    EXPECT_TRUE(primary_survives());
}

TEST_F(ClientsInAnOutage, ARepeatedStatusLeavesThePrimaryInPlace) {
    Client client{url("pg2")};
    client.status(60s);
    lose_dcs();
    until_requests("pg2", 20, [&] { client.status(60s); });
    EXPECT_TRUE(primary_survives());
}

TEST_F(ClientsInAnOutage, ARepeatedStatusLeavesAHungReplicaAThread) {
    Client client{url("pg1")};
    client.status(60s);
    lose_dcs();
    sim_.hang_postgres("pg2");
    until_requests("pg1", 8, [&] { client.status(100ms); });
    EXPECT_TRUE(primary_survives());
}

}  // namespace
}  // namespace patroni::test
