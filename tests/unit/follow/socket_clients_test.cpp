#include "follow/socket_clients.hpp"

#include "support/event_loop.hpp"

#include <patroni/simulator.hpp>

#include <gmock/gmock.h>

#include <array>
#include <deque>
#include <sys/socket.h>

namespace follow {
namespace {

using patroni::Descriptor;
using testing::HasSubstr;

class SharedSocket : public patroni::testing::TestWithRuntime {
protected:
    struct Peer {
        Descriptor socket;
        std::string received = {};
        bool has_ended = false;
    };

    SharedSocket() {
        sim_.add_cluster({.scope = "demo"});
        patctl::ResolvedSource source;
        source.seeds = patroni::Seeds::etcd3(sim_.etcd().text(), "demo").value();
        clients_.emplace(followed_.emplace(runtime_, source, patroni::MonitorOptions()));
    }
    Peer connect() {
        std::array<int, 2> ends{};
        EXPECT_EQ(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()), 0);
        clients_->add(Descriptor(ends[0]));
        return {Descriptor(ends[1])};
    }
    static void send(const Peer& peer, std::string_view text) {
        ::send(peer.socket.number(), text.data(), text.size(), MSG_NOSIGNAL);
    }
    static void receive(Peer& peer) {
        std::array<char, 4096> some{};
        ssize_t size = 0;
        while ((size = recv(peer.socket.number(), some.data(), some.size(), 0)) > 0) {
            peer.received.append(some.data(), static_cast<std::size_t>(size));
        }
        peer.has_ended = size == 0;
    }
    bool receives(Peer& peer, const std::string& text) {
        return run_until([&] {
            receive(peer);
            return peer.received.find(text) != std::string::npos;
        });
    }

    patroni::Simulator sim_;
    std::optional<Followed> followed_;
    std::optional<SocketClients> clients_;
};

TEST_F(SharedSocket, ServesManyClientsWithOneWatch) {
    std::deque<Peer> peers;
    ASSERT_TRUE(receives(peers.emplace_back(connect()), R"("event":"current")"));
    const auto connections = sim_.etcd_traffic().connections;
    for (int i = 0; i < 30; ++i) {
        ASSERT_TRUE(receives(peers.emplace_back(connect()), R"("event":"current")"));
    }
    EXPECT_LE(sim_.etcd_traffic().connections, connections + 2) << "the watch has probes";
    sim_.promote("pg2");
    for (Peer& peer : peers) {
        EXPECT_TRUE(receives(peer, R"("writable":"pg2")"));
    }
}

TEST_F(SharedSocket, AnswersTheLastQuestionAndRefusesChanges) {
    Peer peer = connect();
    send(peer, R"({"id":1,"ask":"execute","command":["pause"]})"
               "\n\n"
               R"({"id":2,"ask":"select"})");
    shutdown(peer.socket.number(), SHUT_WR);
    ASSERT_TRUE(run_until([&] {
        receive(peer);
        return peer.has_ended;
    }));
    EXPECT_THAT(peer.received, HasSubstr("changes are not supported on a shared socket"));
    EXPECT_THAT(peer.received, HasSubstr(R"("generation":1)"));
}

TEST_F(SharedSocket, LimitsTheOpenStatusQuestionsOfAClient) {
    Peer peer = connect();
    std::string questions;
    for (int id = 0; id <= 100; ++id) {
        questions += R"({"id":)" + std::to_string(id) + R"(,"ask":"status"})" + "\n";
    }
    send(peer, questions);
    EXPECT_TRUE(receives(peer, "too many status, history and config questions are open"));
}

TEST_F(SharedSocket, RemovesAClientThatLeavesWithOpenQuestions) {
    Peer peer = connect();
    send(peer, R"({"id":1,"ask":"select","names":["pg9"]})"
               "\n"
               R"({"id":2,"ask":"status"})"
               "\n");
    ASSERT_TRUE(receives(peer, "alive"));
    peer.socket.close();
    EXPECT_TRUE(run_until([&] { return clients_->size() == 0; }));
    Peer next = connect();
    EXPECT_TRUE(receives(next, R"("event":"current")"));
}

TEST_F(SharedSocket, RemovesAClientWithAnEndlessLine) {
    const Peer peer = connect();
    EXPECT_TRUE(run_until([&] {
        send(peer, std::string(100'000, 'x'));
        return clients_->size() == 0;
    }));
}

TEST_F(SharedSocket, RemovesAClientThatDoesNotRead) {
    const Peer peer = connect();
    const std::string question = R"({"id":")" + std::string(50'000, 'x') + "\"}\n";
    EXPECT_TRUE(run_until([&] {
        send(peer, question);  // Each error repeats the id.
        return clients_->size() == 0;
    }));
}

}  // namespace
}  // namespace follow
