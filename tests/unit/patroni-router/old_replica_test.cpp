// A port for reads, while the data of its replica becomes old.
#include "daemon_support/unix_request.hpp"
#include "unit/patroni-router/router_with_postgres.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <chrono>
#include <cmath>
#include <future>
#include <optional>
#include <string>
#include <thread>

namespace patroni::testing {
namespace {

using ::testing::ContainsRegex;
using ::testing::HasSubstr;

/// Only pg2 gets reads.
class RouterWithOneReplica : public RouterWithPostgres {
protected:
    RouterWithOneReplica() {
        sim_.tags("pg3", Value::object({{"noloadbalance", true}}));
        sim_.run_real_time();
        target_ = Selector::Target::replica;
        reload();
        postgres_.set_scripts(
            std::vector<ScriptedPostgres::Script>(1000, [this](BlockingSocket& socket) {
                if (socket.receive(k_ssl_request.size()) ==
                    k_startup_message.substr(0, k_ssl_request.size())) {
                    socket.send(k_authentication_ok);
                    postgres_.keep(socket);
                }
            }));
        write_for(25);
    }

    void write_for(int seconds) {
        for (int i = 0; i < seconds; ++i) {
            sim_.write(1000);
            std::this_thread::sleep_for(std::chrono::seconds(1));
        }
    }

    void open_session() {
        client_.emplace(port_);
        client_->send(k_startup_message);
        ASSERT_EQ(client_->receive(k_authentication_ok.size()), k_authentication_ok);
    }

    std::string why() {
        return daemon_support::send_unix_request(
                   settings().control,
                   "GET /why/primary HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n",
                   std::chrono::seconds(30))
            .value();
    }

    std::string terminations() {
        const std::lock_guard lock(log_mutex_);
        std::string lines;
        for (const std::string& line : log_) {
            lines += line.find("terminated") != std::string::npos ? line + "\n" : "";
        }
        return lines;
    }

    std::optional<BlockingSocket> client_;
};

TEST_F(RouterWithOneReplica, KeepsSessionsWhileOnlyTheReplayIsLate) {
    EXPECT_THAT(why(), ContainsRegex("pg2  matches; data age [^\n]* s at its last sample\n"));
    open_session();
    sim_.pause_replay("pg2");
    write_for(120);
    EXPECT_THAT(why(), HasSubstr("routes to pg1"));
    EXPECT_THAT(why(), ContainsRegex("pg2  has stopped its replay; data age "));
    EXPECT_EQ(terminations(), "");
}

TEST_F(RouterWithOneReplica, EndsSessionsOnAnOldReplicaWithoutAStream) {
    open_session();
    sim_.stall_replication("pg2");
    write_for(50);
    EXPECT_EQ(terminations(), "");
    write_for(90);
    EXPECT_THAT(terminations(), HasSubstr("it has stopped replicating, and is "));
    EXPECT_EQ(client_->receive(1), "");
}

TEST_F(RouterWithOneReplica, KeepsSessionsWithoutAStreamIfTheAgeIsAllowed) {
    max_lag_seconds_ = 3600;
    reload();
    open_session();
    sim_.stall_replication("pg2");
    write_for(140);
    EXPECT_EQ(terminations(), "");
}

TEST_F(RouterWithOneReplica, TakesItsLimitAtAReload) {
    sim_.pause_replay("pg2");
    write_for(25);
    EXPECT_THAT(why(), HasSubstr("routes to pg2"));
    max_lag_seconds_ = 5;
    reload();
    write_for(3);
    EXPECT_THAT(why(), HasSubstr("routes to pg1"));
    EXPECT_THAT(why(), ContainsRegex("pg2  is [^\n;]* s behind\n"));
    max_lag_seconds_ = INFINITY;
    reload();
    write_for(70);
    EXPECT_THAT(why(), HasSubstr("routes to pg2"));
}

TEST_F(RouterWithOneReplica, EndsSessionsBehindAFrozenPooler) {
    open_session();
    std::promise<void> thaw;
    postgres_.set_scripts(
        {[thawed = thaw.get_future().share()](BlockingSocket&) { thawed.wait(); }});
    write_for(20);
    const std::string problem =
        "the pooler at 127.0.0.1:" + std::to_string(postgres_.port()) + " is not responding";
    EXPECT_THAT(terminations(), HasSubstr(problem));
    EXPECT_THAT(why(), HasSubstr("has no target")) << "all members have this pooler";
    thaw.set_value();
    write_for(10);
    EXPECT_THAT(why(), HasSubstr("routes to pg2"));
}

}  // namespace
}  // namespace patroni::testing
