// A router with a simulated cluster. PostgreSQL follows a script, and fails at each step of a
// login.
#include "daemon_support/unix_request.hpp"
#include "unit/patroni-router/router_with_postgres.hpp"
#include "unit/patroni-router/scripted_postgres.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <deque>
#include <future>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

namespace patroni::testing {
namespace {

using namespace std::string_literals;
using ::testing::AllOf;
using ::testing::AnyOf;
using ::testing::Each;
using ::testing::HasSubstr;
using ::testing::Not;

void accept_login(BlockingSocket& socket) {
    socket.receive(k_startup_message.size());
    socket.send(k_authentication_ok);
    socket.receive(1);
}

TEST_F(RouterWithPostgres, FindsAnotherServerDuringAShutdown) {
    postgres_.set_scripts(
        {[](BlockingSocket& socket) { socket.close(); },  // As a postmaster that stops.
         [](BlockingSocket& socket) {
             socket.receive(k_startup_message.size());
         },  // Its backend stops.
         [](BlockingSocket& socket) {
             socket.send(k_cannot_connect_now);
             socket.receive(99);
         },  // "the database system is starting up"
         accept_login});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    EXPECT_EQ(client.receive(k_authentication_ok.size()), k_authentication_ok);
    EXPECT_EQ(postgres_.remaining_scripts(), 0U);
}

TEST_F(RouterWithPostgres, SendsNoAnsweredRequestToTheNextServer) {
    postgres_.set_scripts({[](BlockingSocket& socket) {
                               socket.receive(k_ssl_request.size());
                               socket.send("N");
                               socket.receive(k_startup_message.size());
                               socket.send(k_cannot_connect_now);
                               socket.receive(99);
                           },
                           accept_login});
    BlockingSocket client(port_);
    client.send(k_ssl_request);
    EXPECT_EQ(client.receive(1), "N");
    client.send(k_startup_message);
    EXPECT_EQ(client.receive(k_authentication_ok.size()), k_authentication_ok);
}

TEST_F(RouterWithPostgres, RefusesClientsIfServersKeepClosingConnections) {
    const auto hang_up = [](BlockingSocket& socket) { socket.receive(k_startup_message.size()); };
    postgres_.set_scripts({hang_up, hang_up, hang_up, accept_login});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    EXPECT_THAT(client.receive(999), HasSubstr("pg1 closes connections without a response"));
}

TEST_F(RouterWithPostgres, SilentClientsDoNotDelayOthers) {
    const auto no_encryption = [&](BlockingSocket& socket) {
        socket.receive(k_ssl_request.size());
        socket.send("N");
        postgres_.keep(socket);
    };
    std::vector<ScriptedPostgres::Script> scenes(40, no_encryption);
    scenes.emplace_back(accept_login);
    postgres_.set_scripts(scenes);
    std::vector<BlockingSocket> silent;
    for (int i = 0; i < 40; ++i) {
        silent.emplace_back(port_).send(k_ssl_request);
        EXPECT_EQ(silent.back().receive(1), "N");
    }
    BlockingSocket client(port_);
    client.send(k_startup_message);
    EXPECT_EQ(client.receive(k_authentication_ok.size()), k_authentication_ok);
}

TEST_F(RouterWithPostgres, AReloadEndsNoSession) {
    postgres_.set_scripts({[](BlockingSocket& socket) {
                               socket.receive(k_startup_message.size());
                               socket.send(k_authentication_ok);
                               socket.send(socket.receive(4));
                           },
                           accept_login});
    BlockingSocket before(port_);
    before.send(k_startup_message);
    before.receive(k_authentication_ok.size());
    reload();
    before.send("echo");
    EXPECT_EQ(before.receive(4), "echo");
    BlockingSocket after(port_);
    after.send(k_startup_message);
    EXPECT_EQ(after.receive(k_authentication_ok.size()), k_authentication_ok);
}

TEST_F(RouterWithPostgres, ASessionEndsAfterALeaderChange) {
    postgres_.set_scripts({[&](BlockingSocket& socket) {
        socket.receive(k_startup_message.size());
        socket.send(k_authentication_ok);
        postgres_.keep(socket);
    }});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    client.receive(k_authentication_ok.size());
    reload();  // Also for sessions from before a reload.
    sim_.promote("pg2");
    const auto begin = std::chrono::steady_clock::now();
    EXPECT_EQ(client.receive(1), "");
    EXPECT_LT(std::chrono::steady_clock::now() - begin, std::chrono::seconds(5));
}

TEST_F(RouterWithPostgres, AClientThatHalfClosesGetsItsResult) {
    postgres_.set_scripts({[](BlockingSocket& socket) {
        socket.receive(k_startup_message.size());
        socket.send(k_authentication_ok);
        EXPECT_EQ(socket.receive(100), "question");
        socket.send("answer");
    }});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    client.receive(k_authentication_ok.size());
    client.send("question");
    client.half_close();
    EXPECT_EQ(client.receive(100), "answer");
}

TEST_F(RouterWithPostgres, ClosesTheSessionWhenTheClientTerminatesIt) {
    postgres_.set_scripts({[](BlockingSocket& socket) {
        socket.receive(k_startup_message.size());
        socket.send(k_authentication_ok + k_ready_for_query);
        EXPECT_EQ(socket.receive(100), k_terminate);
    }});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    client.receive((k_authentication_ok + k_ready_for_query).size());
    client.send(k_terminate);
    EXPECT_EQ(client.receive(1), "") << "it does not wait for the server";
}

TEST_F(RouterWithPostgres, WaitsForAResultAfterTerminate) {
    postgres_.set_scripts({[](BlockingSocket& socket) {
        socket.receive(k_startup_message.size());
        socket.send(k_authentication_ok + k_ready_for_query);
        EXPECT_EQ(socket.receive(13), "question" + k_terminate);
        socket.send("answer");
    }});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    client.receive((k_authentication_ok + k_ready_for_query).size());
    client.send("question");
    client.send(k_terminate);
    EXPECT_EQ(client.receive(100), "answer");
}

TEST_F(RouterWithPostgres, AConnectionResetEndsTheSession) {
    postgres_.set_scripts({[](BlockingSocket& socket) {
        socket.receive(k_startup_message.size());
        socket.send(k_authentication_ok);
        socket.receive(1);
        socket.reset();
    }});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    client.receive(k_authentication_ok.size());
    client.send("?");
    EXPECT_EQ(client.receive(1), "");
}

TEST_F(RouterWithPostgres, DoesNotBufferWhatTheClientDoesNotRead) {
    const auto sent = std::make_shared<std::atomic<std::size_t>>(0);
    postgres_.set_scripts({[sent](BlockingSocket& socket) {
        socket.receive(k_startup_message.size());
        socket.send(k_authentication_ok);
        socket.receive(1);
        // More than all buffers of the kernel.
        const std::string piece(1 << 20, 'x');
        for (int i = 0; i < 64; ++i, *sent += piece.size()) {
            socket.send(piece);
        }
    }});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    client.receive(k_authentication_ok.size());
    client.send("?");
    std::size_t before = 0;
    do {  // Until all buffers are full.
        before = *sent;
        std::this_thread::sleep_for(std::chrono::milliseconds(200));
    } while (before == 0 || *sent != before);
    EXPECT_LT(*sent, std::size_t{40} << 20) << "the router must not buffer it";
    EXPECT_EQ(client.receive(std::size_t{64} << 20).size(), std::size_t{64} << 20);
}

TEST_F(RouterWithPostgres, ASessionOnAHungReplicaIsTerminated) {
    target_ = Selector::Target::replica;
    reload();
    // A health check can take a script too.
    postgres_.set_scripts(std::vector<ScriptedPostgres::Script>(5, [&](BlockingSocket& socket) {
        socket.receive(k_startup_message.size());
        socket.send(k_authentication_ok);
        postgres_.keep(socket);
    }));
    BlockingSocket client(port_);
    client.send(k_startup_message);
    ASSERT_EQ(client.receive(k_authentication_ok.size()), k_authentication_ok);
    sim_.hang_postgres("pg2");
    sim_.hang_postgres("pg3");
    const auto is_terminated = [this] {
        const std::lock_guard lock(log_mutex_);
        return std::ranges::any_of(log_, [](const std::string& line) {
            return line.find("terminated 1 session") != std::string::npos &&
                   line.ends_with("is not responding");
        });
    };
    for (int i = 0; i < 12'000 && !is_terminated(); ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    EXPECT_TRUE(is_terminated());
    EXPECT_EQ(client.receive(1), "");
}

TEST_F(RouterWithPostgres, ACancelRequestReachesServersWithSessions) {
    std::promise<std::string> received;
    postgres_.set_scripts({[&](BlockingSocket& socket) {
                               socket.receive(k_startup_message.size());
                               socket.send(k_authentication_ok);
                               postgres_.keep(socket);
                           },
                           [&](BlockingSocket& socket) {
                               received.set_value(socket.receive(k_cancel_request.size()));
                           }});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    client.receive(k_authentication_ok.size());
    BlockingSocket canceller(port_);
    canceller.send(k_cancel_request);
    EXPECT_EQ(canceller.receive(1), "") << "no answer, as from PostgreSQL";
    EXPECT_EQ(received.get_future().get(), k_cancel_request);
}

/// libpq 17 also asks for encryption before it cancels.
TEST_F(RouterWithPostgres, ACancelRequestCanFollowRefusedEncryption) {
    std::promise<std::string> received;
    const auto no_encryption = [&](BlockingSocket& socket) {
        socket.receive(k_ssl_request.size());
        socket.send("N");
        EXPECT_EQ(socket.receive(1), "") << "the request goes to all servers with sessions";
    };
    postgres_.set_scripts({[&](BlockingSocket& socket) {
                               socket.receive(k_startup_message.size());
                               socket.send(k_authentication_ok);
                               postgres_.keep(socket);
                           },
                           no_encryption,
                           [&](BlockingSocket& socket) {
                               received.set_value(socket.receive(k_cancel_request.size()));
                           },
                           no_encryption});
    BlockingSocket client(port_);
    client.send(k_startup_message);
    client.receive(k_authentication_ok.size());
    for (const std::string& last : {k_cancel_request, "garbage!garbage!"s}) {
        BlockingSocket other(port_);
        other.send(k_ssl_request);
        EXPECT_EQ(other.receive(1), "N");
        other.send(last);
        EXPECT_EQ(other.receive(1), "");
    }
    EXPECT_EQ(received.get_future().get(), k_cancel_request);
    const std::lock_guard lock(log_mutex_);
    EXPECT_THAT(log_, Each(Not(AnyOf(HasSubstr("clients wait"), HasSubstr("without a response")))));
}

TEST_F(RouterWithPostgres, LogsWhichSourceCannotBeRead) {
    sim_.fault_etcd(Fault::empty_reply());
    sim_.cut_etcd_watches();
    const auto is_logged = [this] {
        const std::lock_guard lock(log_mutex_);
        return std::ranges::any_of(log_, [this](const std::string& line) {
            return line.starts_with(
                "batman: the DCS cannot be read, so the members are queried instead: http://" +
                sim_.etcd().text());
        });
    };
    for (int i = 0; i < 1000 && !is_logged(); ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    EXPECT_TRUE(is_logged());
}

/// The leader has another address, for which there is no event.
class RouterOfAMovedLeader : public RouterWithPostgres {
protected:
    RouterOfAMovedLeader() {
        EXPECT_EQ(log_count(), 1);
        sim_.put(SimulatedStore::etcd3, "/service/batman/members/pg1",
                 R"({"role": "primary", "state": "running", "conn_url": "postgres://127.0.0.1:1/",)"
                 R"( "api_url": "http://)" +
                     sim_.api("pg1").text() + R"(/patroni"})");
    }

    std::ptrdiff_t log_count() {
        const std::lock_guard lock(log_mutex_);
        return std::ranges::count_if(log_, [](const std::string& line) {
            return line.starts_with("batman/primary now routes to pg1");
        });
    }
};

TEST_F(RouterOfAMovedLeader, LogsTheNewAddress) {
    for (int i = 0; i < 1000 && log_count() == 1; ++i) {
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    EXPECT_EQ(log_count(), 2);
}

TEST_F(RouterOfAMovedLeader, ShowsTheNewAddressInItsStatus) {
    for (int i = 0; i < 200 && log_count() == 1; ++i) {
        EXPECT_TRUE(daemon_support::send_unix_request(settings().control,
                                                      "GET /status HTTP/1.1\r\nHost: localhost\r\n"
                                                      "Connection: close\r\n\r\n",
                                                      std::chrono::seconds(5)));
        std::this_thread::sleep_for(std::chrono::milliseconds(10));
    }
    EXPECT_EQ(log_count(), 2);
}

TEST_F(RouterWithPostgres, RefusesClientsWithAReason) {
    for (const char* member : {"pg1", "pg2", "pg3"}) {
        sim_.kill(member);
    }
    sim_.expire();
    BlockingSocket client(port_);
    client.send(k_ssl_request);
    EXPECT_EQ(client.receive(1), "N");
    client.send(k_startup_message);
    EXPECT_THAT(client.receive(9999), AllOf(HasSubstr("C57P03"), HasSubstr("batman")));
}

TEST_F(RouterWithPostgres, LetsAllClientsWaitWhileThereIsAServer) {
    max_logins_ = 1;
    reload();
    postgres_.set_scripts({accept_login, accept_login, accept_login, accept_login});
    std::deque<BlockingSocket> clients;
    for (int i = 0; i < 4; ++i) {
        clients.emplace_back(port_).send(k_startup_message);
    }
    for (; !clients.empty(); clients.pop_front()) {
        EXPECT_EQ(clients.front().receive(k_authentication_ok.size()), k_authentication_ok);
    }
}

TEST_F(RouterWithPostgres, RefusesClientsBeyondTheLimit) {
    max_sessions_ = 1;
    reload();
    postgres_.set_scripts({accept_login});
    BlockingSocket first(port_);
    first.send(k_startup_message);
    EXPECT_EQ(first.receive(k_authentication_ok.size()), k_authentication_ok);
    BlockingSocket second(port_);
    second.send(k_startup_message);
    EXPECT_THAT(second.receive(9999),
                AllOf(HasSubstr("C57P03"), HasSubstr("too many clients are connected")));
}

}  // namespace
}  // namespace patroni::testing
