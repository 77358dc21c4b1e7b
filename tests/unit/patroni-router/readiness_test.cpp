// The pages /ready and /ready/PORT of a router without clients.
#include "daemon_support/unix_request.hpp"
#include "patroni-router/router.hpp"
#include "unit/patroni-router/router_with_postgres.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <string>
#include <thread>
#include <unistd.h>

namespace patroni::testing {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::StartsWith;

const std::string k_ready = "HTTP/1.1 200";
const std::string k_not_ready = "HTTP/1.1 503";

class RouterReadiness : public ::testing::Test {
protected:
    RouterReadiness() {
        sim_.add_cluster({});
        settings_.status = std::nullopt;
        settings_.limits.sessions = 100;
        settings_.control =
            ::testing::TempDir() + "readiness-" + std::to_string(::getpid()) + "/control";
        add_cluster("batman");
    }
    ~RouterReadiness() override {
        runtime_.stop();
        if (thread_.joinable()) {
            thread_.join();
        }
    }

    void add_cluster(const std::string& scope) {
        auto ports = router::default_ports(scope);
        for (router::PortSettings& port : ports) {
            port.listen.clear();
            port.scope = scope;
        }
        settings_.clusters.push_back({.name = scope,
                                      .seeds = Seeds::etcd3(sim_.etcd().text(), scope).value(),
                                      .monitor = {},
                                      .ports = ports,
                                      .source = {}});
    }

    /// The members work, but this router cannot connect to their PostgreSQL.
    void block_postgres() {
        for (const char* member : {"pg1", "pg2", "pg3"}) {
            sim_.put(SimulatedStore::etcd3, "/service/batman/members/"s + member,
                     R"({"role": ")"s + (member == "pg1"s ? "primary" : "replica") +
                         R"(", "state": "running", "conn_url": "postgres://127.0.0.1:)" +
                         std::to_string(closed_port_) + R"(/", "api_url": "http://)" +
                         sim_.api(member).text() + R"(/patroni"})");
        }
    }

    void kill_all_members() {
        for (const char* member : {"pg1", "pg2", "pg3"}) {
            sim_.kill(member);
        }
        sim_.expire();
    }

    void start() {
        ASSERT_TRUE(router_.start());
        thread_ = std::thread([this] { router_.run(); });
    }

    std::string request(const std::string& line) const {
        const auto response = daemon_support::send_unix_request(
            settings_.control,
            line + " HTTP/1.1\r\nHost: localhost\r\nContent-Length: 0\r\nConnection: close\r\n\r\n",
            std::chrono::seconds(30));
        return response ? *response : to_line(response.error());
    }

    /// Repeats the request until the response contains `text`, and returns the last response.
    std::string await(const std::string& line, const std::string& text) const {
        std::string response = request(line);
        for (int i = 0; i < 3000 && response.find(text) == std::string::npos; ++i) {
            std::this_thread::sleep_for(std::chrono::milliseconds(10));
            response = request(line);
        }
        return response;
    }

    Simulator sim_;
    Descriptor reservation_ = open_stream_socket(AF_INET);
    std::uint16_t closed_port_ = reserve_port(reservation_);
    router::RouterSettings settings_;
    Runtime runtime_;
    router::Router router_{runtime_, [this] { return Result<router::RouterSettings>(settings_); },
                           [](const std::string&) {}};
    std::thread thread_;
};

TEST_F(RouterReadiness, NeedsNoSecondRequest) {
    start();
    ASSERT_THAT(await("GET /why/primary", "routes to pg1"), HasSubstr("routes to pg1"));
    EXPECT_THAT(request("GET /ready/primary"), AllOf(StartsWith(k_ready), HasSubstr("to pg1")));
    EXPECT_THAT(request("GET /ready"), StartsWith(k_ready));
    EXPECT_THAT(request("GET /ready/nosuch"), StartsWith("HTTP/1.1 404"));
}

TEST_F(RouterReadiness, NeedsAConnectionToPostgres) {
    block_postgres();
    start();
    ASSERT_THAT(await("GET /why/primary", "routes to pg1"), HasSubstr("routes to pg1"));
    const std::string address = "127.0.0.1:" + std::to_string(closed_port_);
    for (const char* line : {"GET /ready", "GET /ready/primary"}) {
        EXPECT_THAT(request(line),
                    AllOf(StartsWith(k_not_ready), HasSubstr("pg1"), HasSubstr(address)));
    }
    EXPECT_THAT(request("GET /live"), StartsWith(k_ready));

    ASSERT_EQ(::listen(reservation_.number(), 100), 0);
    EXPECT_THAT(request("GET /ready"), StartsWith(k_ready));
    EXPECT_THAT(await("GET /ready/primary", k_ready), StartsWith(k_ready));
}

TEST_F(RouterReadiness, NeedsNoRestApi) {
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        sim_.fault(member, Fault::silent());
    }
    start();
    EXPECT_THAT(await("GET /ready", k_ready), StartsWith(k_ready));
}

TEST_F(RouterReadiness, NeedsNoPrimaryAtTheStart) {
    sim_.kill("pg1");
    settings_.clusters[0].ports.pop_back();  // No port routes to a replica.
    start();
    EXPECT_THAT(await("GET /ready", k_ready), StartsWith(k_ready));
    EXPECT_THAT(request("GET /ready/primary"), StartsWith(k_not_ready));
}

TEST_F(RouterReadiness, NeedsAKnownMember) {
    sim_.fault_etcd(Fault::empty_reply());
    start();
    EXPECT_THAT(request("GET /ready"), AllOf(StartsWith(k_not_ready), HasSubstr("batman/primary")));
}

TEST_F(RouterReadiness, IgnoresTheMembersOfAnotherCluster) {
    for (router::PortSettings& port : settings_.clusters[0].ports) {
        port.scope = "robin";
    }
    start();
    EXPECT_THAT(await("GET /ready", "no cluster"),
                AllOf(StartsWith(k_not_ready), HasSubstr("no cluster")));
}

TEST_F(RouterReadiness, NeedsOnlyOneOfSeveralClusters) {
    add_cluster("absent");
    start();
    EXPECT_THAT(await("GET /ready", k_ready), StartsWith(k_ready));
    EXPECT_THAT(request("GET /ready/absent/primary"), StartsWith(k_not_ready));
}

TEST_F(RouterReadiness, SurvivesAnOutageAndAReload) {
    start();
    ASSERT_THAT(await("GET /ready/primary", k_ready), StartsWith(k_ready));
    kill_all_members();
    EXPECT_THAT(await("GET /ready/primary", k_not_ready), StartsWith(k_not_ready));
    EXPECT_THAT(request("GET /ready"), StartsWith(k_ready));

    runtime_.post([this] {
        settings_.clusters.clear();
        add_cluster("absent");
    });
    ASSERT_THAT(request("POST /reload"), HasSubstr("was reloaded"));
    EXPECT_THAT(request("GET /ready"), StartsWith(k_ready));
}

TEST_F(RouterReadiness, OfAPortEndsWhileADeadPrimaryHasTheLock) {
    start();
    ASSERT_THAT(await("GET /ready/primary", k_ready), StartsWith(k_ready));
    sim_.kill("pg1");
    EXPECT_THAT(request("GET /ready/primary"), StartsWith(k_not_ready));
}

}  // namespace
}  // namespace patroni::testing
