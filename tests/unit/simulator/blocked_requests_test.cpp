// What takes long on real servers: blocked REST threads, password checks and dead replication
// connections.
#include "base/base64.hpp"
#include "raw_exchange.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>
#include <string>
#include <thread>

namespace patroni::test {
namespace {

using namespace std::chrono_literals;
using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

/// Waits for the servers without moving the simulated time.
void await_servers(const std::function<bool()>& condition) {
    const auto deadline = std::chrono::steady_clock::now() + 60s;
    while (!condition()) {
        ASSERT_LT(std::chrono::steady_clock::now(), deadline);
        std::this_thread::sleep_for(1ms);
    }
}

std::string request_text(const std::string& line, const std::string& body = "") {
    return line + " HTTP/1.0\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}

class BlockedRequests : public ::testing::Test {
protected:
    /// Returns when the member has read the request.
    void send(const RawConnection& connection, const char* member, const std::string& request) {
        const std::size_t before = sim_.traffic(member).requests;
        connection.send(request);
        await_servers([&] { return sim_.traffic(member).requests > before; });
    }

    /// Sends requests from clients that leave before the response.
    void abandon(const char* member, const std::string& request, int count = 5) {
        for (int i = 0; i < count; ++i) {
            send(RawConnection(sim_.api(member)), member, request);
        }
        await_servers([&] { return sim_.traffic(member).open == 0; });
    }

    int status_of(const char* member, const char* target) const {
        return ask(sim_.api(member), "GET", target).status;
    }
    std::string document_of(const char* member) const {
        return ask(sim_.api(member), "GET", "/patroni").body;
    }

    /// `GET /liveness` gets no response before `release`, and gets one afterwards.
    void expect_no_free_thread(const char* member, const std::function<void()>& release) {
        RawConnection probe(sim_.api(member));
        probe.send(request_text("GET /liveness"));
        EXPECT_EQ(probe.read_all(30ms), "");
        release();
        EXPECT_THAT(probe.read_all(), StartsWith("HTTP/1.0 200"));
    }

    Simulator sim_;
};

TEST_F(BlockedRequests, KeepTheirThreadsForTheRetryTimeoutWithoutTheDcs) {
    sim_.add_cluster({});
    sim_.partition("pg2");
    sim_.advance(25s);
    for (const std::string path : {"/cluster", "/config", "/history"}) {
        SCOPED_TRACE(path);
        abandon("pg2", request_text("GET " + path), 4);
        EXPECT_EQ(status_of("pg2", "/patroni"), 200);
        abandon("pg2", request_text("GET " + path), 1);
        sim_.advance(9s);
        expect_no_free_thread("pg2", [&] { sim_.advance(1s); });
    }
}

TEST_F(BlockedRequests, HaveNoLimitInOlderVersions) {
    sim_.add_cluster({.patroni_version = "4.1.0"});
    sim_.partition("pg2");
    abandon("pg2", request_text("GET /cluster"), 20);
    EXPECT_EQ(status_of("pg2", "/liveness"), 200);
}

TEST_F(BlockedRequests, RunFromTheQueueAfterTheClientHasLeft) {
    sim_.add_cluster({});
    sim_.partition("pg2");
    abandon("pg2", request_text("GET /cluster"));
    for (int i = 0; i < 5; ++i) {
        RawConnection(sim_.api("pg2")).send(request_text("GET /cluster"));
    }
    sim_.advance(10s);
    await_servers([&] { return sim_.traffic("pg2").requests == 10; });
    expect_no_free_thread("pg2", [&] { sim_.advance(10s); });
}

TEST_F(BlockedRequests, EndWithPatroni) {
    sim_.add_cluster({});
    sim_.partition("pg2");
    abandon("pg2", request_text("GET /cluster"));
    sim_.kill("pg2");
    sim_.start("pg2");
    EXPECT_EQ(status_of("pg2", "/liveness"), 200);
    sim_.advance(5s);
    sim_.partition("pg2");
    abandon("pg2", request_text("GET /cluster"));
    sim_.advance(5s);  // The requests of the killed process do not free these threads.
    expect_no_free_thread("pg2", [&] { sim_.advance(5s); });
}

TEST_F(BlockedRequests, IncludeASwitchoverUntilItHasAResult) {
    sim_.add_cluster({});
    sim_.hang("pg1");
    abandon("pg2", request_text("POST /switchover", R"({"leader": "pg1", "candidate": "pg3"})"));
    sim_.advance(19s);
    expect_no_free_thread("pg2", [&] { sim_.advance(1s); });
}

TEST_F(BlockedRequests, FreeTheirThreadsIfARestartIsCancelled) {
    sim_.add_cluster({});
    for (int i = 0; i < 5; ++i) {
        abandon("pg2", request_text("POST /restart"), 1);
        EXPECT_EQ(ask(sim_.api("pg2"), "POST", "/reinitialize", "", R"({"force": true})").status,
                  200);
        sim_.advance(20s);
    }
    EXPECT_EQ(status_of("pg2", "/liveness"), 200);
}

TEST_F(BlockedRequests, ExcludeAMemberFromASwitchover) {
    sim_.add_cluster({});
    sim_.partition("pg2");
    abandon("pg2", request_text("GET /cluster"));
    sim_.heal("pg2");
    const std::string body = R"({"leader": "pg1", "candidate": "pg2"})";
    EXPECT_THAT(ask(sim_.api("pg1"), "POST", "/switchover", "", body).body,
                HasSubstr("no good candidates"));
}

/// The primary sends `POST /failsafe` every 10 s. The next time is 5 s after the set-up.
class FailsafeThreads : public BlockedRequests {
protected:
    void SetUp() override {
        sim_.add_cluster({.automatic_failover = true});
        sim_.put(SimulatedStore::etcd3, "/service/batman/config", R"({"failsafe_mode": true})");
        sim_.advance(5s);
        sim_.etcd_quorum(false);
        sim_.advance(30s);
    }

    bool is_primary() const {
        return document_of("pg1").find(R"("role": "primary")") != std::string::npos;
    }
};

TEST_F(FailsafeThreads, OneFreeThreadIsEnough) {
    abandon("pg2", request_text("GET /cluster"), 4);
    sim_.advance(60s);
    EXPECT_TRUE(is_primary());
}

TEST_F(FailsafeThreads, ThePrimaryIsDemotedWithoutOne) {
    abandon("pg2", request_text("GET /cluster"));
    sim_.advance(60s);
    EXPECT_FALSE(is_primary());
}

TEST_F(FailsafeThreads, ThePrimaryWaitsTwoSecondsForOne) {
    sim_.advance(6s);
    abandon("pg2", request_text("GET /cluster"));  // They end 1 s after the POST.
    sim_.advance(60s);
    EXPECT_TRUE(is_primary());
}

TEST_F(FailsafeThreads, EarlierRequestsAreServedFirst) {
    sim_.advance(6s);
    abandon("pg2", request_text("GET /cluster"));
    for (int i = 0; i < 5; ++i) {
        RawConnection(sim_.api("pg2")).send(request_text("GET /cluster"));
    }
    await_servers([&] { return sim_.traffic("pg2").open == 5; });
    sim_.advance(60s);
    EXPECT_FALSE(is_primary());
}

TEST_F(FailsafeThreads, AHungReplicaAgreesUntilItsThreadsAreBlocked) {
    sim_.hang_postgres("pg2");
    sim_.advance(60s);
    EXPECT_TRUE(is_primary());
    abandon("pg2", request_text("GET /patroni"));
    sim_.advance(20s);
    EXPECT_FALSE(is_primary());
}

using HungPostgres = BlockedRequests;

TEST_F(HungPostgres, BlocksRequestsWithoutALimit) {
    sim_.add_cluster({});
    sim_.maintenance();  // `GET /liveness` then ignores the blocked HA loop.
    for (const char* line : {"GET /patroni", "GET /metrics", "GET /replica", "GET /readiness",
                             "HEAD /liveness", "OPTIONS /", "DELETE /restart"}) {
        SCOPED_TRACE(line);
        sim_.hang_postgres("pg2");
        abandon("pg2", request_text(line));
        sim_.advance(10min);
        expect_no_free_thread("pg2", [&] { sim_.hang_postgres("pg2", false); });
    }
}

TEST_F(HungPostgres, DoesNotBlockRequestsWithoutAQuery) {
    sim_.add_cluster({});
    sim_.hang_postgres("pg1");
    for (const char* path : {"/liveness", "/readiness", "/cluster", "/config", "/history"}) {
        EXPECT_EQ(status_of("pg1", path), 200) << path;
    }
    EXPECT_EQ(status_of("pg1", "/failsafe"), 502);
}

TEST_F(HungPostgres, RespondsWhenItContinuesOrCrashes) {
    sim_.add_cluster({});
    for (const bool crashes : {false, true}) {
        sim_.hang_postgres("pg2");
        RawConnection client(sim_.api("pg2"));
        send(client, "pg2", request_text("GET /patroni"));
        crashes ? sim_.crash_postgres("pg2") : sim_.hang_postgres("pg2", false);
        EXPECT_THAT(client.read_all(), HasSubstr(crashes ? "unknown" : "running"));
    }
    EXPECT_THROW(sim_.hang_postgres("pg2"), std::logic_error);
}

TEST_F(HungPostgres, EndsWithAKill) {
    sim_.add_cluster({});
    sim_.hang_postgres("pg2");
    abandon("pg2", request_text("GET /patroni"));
    sim_.kill("pg2");
    sim_.start("pg2");
    EXPECT_THAT(document_of("pg2"), HasSubstr("streaming"));
}

TEST_F(HungPostgres, CausesAFailoverAndRejoinsAsAReplica) {
    sim_.add_cluster({.automatic_failover = true});
    sim_.hang_postgres("pg1");
    sim_.advance(45s);
    EXPECT_EQ(sim_.leader(), "pg2");
    EXPECT_EQ(status_of("pg1", "/liveness"), 503);
    sim_.hang_postgres("pg1", false);
    sim_.advance(10s);
    EXPECT_EQ(status_of("pg1", "/replica"), 200);
}

TEST_F(HungPostgres, IsNotDemotedByAPromotion) {
    sim_.add_cluster({});
    sim_.hang_postgres("pg1");
    EXPECT_THROW(sim_.write(1), std::logic_error);
    sim_.promote("pg2");
    sim_.hang_postgres("pg1", false);
    EXPECT_THAT(document_of("pg1"), HasSubstr(R"("role": "primary")"));
}

TEST_F(HungPostgres, LosesItsReplicationConnectionAfterAMinute) {
    sim_.add_cluster({});
    sim_.hang_postgres("pg2");
    sim_.advance(59s);
    EXPECT_THAT(document_of("pg1"), HasSubstr("pg2"));
    sim_.advance(1s);
    EXPECT_THAT(document_of("pg1"), Not(HasSubstr("pg2")));
}

using DeadReplication = BlockedRequests;

TEST_F(DeadReplication, IsReportedAsStreamingForAMinute) {
    sim_.add_cluster({.members = {"pg1", "pg2"}});
    const auto overview = [&] { return ask(sim_.api("pg1"), "GET", "/cluster").body; };
    sim_.advance(5s);
    sim_.stall_replication("pg2");
    sim_.write(1000);
    sim_.advance(59s);
    sim_.stall_replication("pg2");  // This does not restart the timeout.
    EXPECT_THAT((std::vector{document_of("pg1"), document_of("pg2"), overview()}),
                ::testing::Each(HasSubstr("streaming")));
    sim_.advance(1s);
    EXPECT_THAT((std::vector{document_of("pg1"), document_of("pg2"), overview()}),
                ::testing::Each(Not(HasSubstr("streaming"))));
    EXPECT_THAT(overview(), HasSubstr(R"("lag": 1000)"));
    sim_.stall_replication("pg2", false);
    EXPECT_THAT(overview(), ::testing::AllOf(HasSubstr("streaming"), HasSubstr(R"("lag": 0)")));
}

TEST_F(DeadReplication, FollowsTheConfiguredTimeout) {
    sim_.add_cluster({});
    const auto configure = [&](const std::string& value) {
        ask(sim_.api("pg1"), "PATCH", "/config", "",
            R"({"postgresql": {"parameters": {"wal_receiver_timeout": )" + value + "}}}");
    };
    configure(R"("5s")");
    sim_.stall_replication("pg2");
    sim_.advance(5s);
    EXPECT_THAT(document_of("pg2"), Not(HasSubstr("streaming")));
    configure("0");
    sim_.stall_replication("pg3");
    sim_.advance(10min);
    EXPECT_THAT(document_of("pg3"), HasSubstr("streaming"));
}

class SlowLogins : public ::testing::Test {
protected:
    void SetUp() override { sim_.require_etcd_login("patroni", "pw"); }

    static std::string login(const std::string& user = "patroni",
                             const std::string& password = "pw") {
        return request_text("POST /v3/auth/authenticate",
                            R"({"name": ")" + user + R"(", "password": ")" + password + "\"}");
    }

    void send(const RawConnection& connection, const std::string& request) {
        const std::size_t before = sim_.etcd_traffic().requests;
        connection.send(request);
        await_servers([&] { return sim_.etcd_traffic().requests > before; });
    }

    int status_after(const std::string& request, std::chrono::milliseconds time) {
        RawConnection client(sim_.etcd());
        send(client, request);
        if (time > 0ms) {
            sim_.advance(time - 1ms);
            EXPECT_EQ(client.read_all(30ms), "");
            sim_.advance(1ms);
        }
        return parse_answer(client.read_all()).status;
    }

    Simulator sim_;
};

TEST_F(SlowLogins, TakeNoManualTimeByDefault) {
    EXPECT_EQ(status_after(login(), 0ms), 200);
}

TEST_F(SlowLogins, QueueBehindClientsThatHaveLeft) {
    sim_.etcd_login_time(90ms);
    for (int i = 0; i < 9; ++i) {
        send(RawConnection(sim_.etcd()), login());
    }
    EXPECT_EQ(ask(sim_.etcd(), "GET", "/version").status, 200);
    EXPECT_EQ(status_after(login(), 900ms), 200);
    EXPECT_EQ(status_after(login(), 90ms), 200);
}

TEST_F(SlowLogins, CheckAWrongPasswordButNotAnUnknownUser) {
    sim_.etcd_login_time(90ms);
    EXPECT_EQ(status_after(login("patroni", "wrong"), 90ms), 400);
    EXPECT_EQ(status_after(login("unknown"), 0ms), 400);
}

TEST_F(SlowLogins, AffectEveryRequestOfEtcd2) {
    sim_.etcd_login_time(90ms);
    sim_.put(SimulatedStore::etcd2, "/a", "1");
    const std::string line = "GET /v2/keys/a HTTP/1.0\r\n";
    const std::string request =
        line + "Authorization: Basic " + encode_base64("patroni:pw") + "\r\n\r\n";
    EXPECT_EQ(status_after(request, 90ms), 200);
    EXPECT_EQ(status_after(request, 90ms), 200);
    EXPECT_EQ(status_after(line + "\r\n", 0ms), 401);
}

TEST_F(SlowLogins, AreTheDefaultWithRealTime) {
    sim_.run_real_time(1e-6);  // In effect, only `advance` moves the time.
    RawConnection client(sim_.etcd());
    send(client, login());
    sim_.advance(80ms);
    EXPECT_EQ(client.read_all(30ms), "");
    sim_.advance(10ms);
    EXPECT_EQ(parse_answer(client.read_all()).status, 200);
}

TEST_F(SlowLogins, DoNotOutlastRealTimeByDefault) {
    sim_.run_real_time(1e-6);
    RawConnection client(sim_.etcd());
    send(client, login());
    sim_.stop_time();
    EXPECT_EQ(parse_answer(client.read_all()).status, 200);
}

}  // namespace
}  // namespace patroni::test
