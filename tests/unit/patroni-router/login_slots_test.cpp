// The setting `connects`.
#include "patroni-router/login_watch.hpp"
#include "unit/patroni-router/router_with_postgres.hpp"
#include "unit/patroni-router/scripted_postgres.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <future>
#include <memory>
#include <stdexcept>
#include <string>
#include <utility>

namespace patroni::testing {
namespace {

const std::string k_password_request = "R\0\0\0\x08\0\0\0\3"s;
const std::string k_password_message = "p\0\0\0\6x\0"s;
const std::string k_logged_in = k_authentication_ok + k_ready_for_query;

/// The test plays both the clients and their servers.
class RouterWithOneSlot : public RouterWithPostgres {
protected:
    using Clock = std::chrono::steady_clock;

    RouterWithOneSlot() {
        max_logins_ = 1;
        reload();
        began_at_ = Clock::now();
    }

    /// Returns the next connection that begins with these bytes. Health checks send none.
    std::future<BlockingSocket> next_server(const std::string& greeting) {
        const auto promise = std::make_shared<std::promise<BlockingSocket>>();
        postgres_.set_scripts({hand_over(postgres_, greeting, promise)});
        return promise->get_future();
    }

    /// The script can still run while this fixture is destroyed.
    static ScriptedPostgres::Script hand_over(
        ScriptedPostgres& postgres, const std::string& greeting,
        const std::shared_ptr<std::promise<BlockingSocket>>& to) {
        return [&postgres, greeting, to](BlockingSocket& socket) {
            if (socket.receive(greeting.size()) == greeting) {
                to->set_value(std::move(socket));
            } else {
                postgres.set_scripts({hand_over(postgres, greeting, to)});
            }
        };
    }

    static BlockingSocket accepted(std::future<BlockingSocket>& server) {
        if (server.wait_for(std::chrono::seconds(20)) != std::future_status::ready) {
            throw std::runtime_error("the router has not connected");
        }
        return server.get();
    }

    /// Sends a first packet, and returns the connection on which it arrives.
    BlockingSocket connect(const BlockingSocket& client, const std::string& greeting) {
        auto server = next_server(greeting);
        client.send(greeting);
        return accepted(server);
    }

    static void pass(const BlockingSocket& from, const BlockingSocket& to,
                     const std::string& data) {
        from.send(data);
        EXPECT_EQ(to.receive(data.size()), data);
    }

    /// Starts the login of `second_`.
    std::future<BlockingSocket> queue_second() {
        auto server = next_server(k_startup_message);
        second_.send(k_startup_message);
        return server;
    }

    bool is_within(std::chrono::seconds limit) const { return Clock::now() - began_at_ < limit; }

    static void expect_waiting(const std::future<BlockingSocket>& server) {
        EXPECT_EQ(server.wait_for(std::chrono::milliseconds(200)), std::future_status::timeout);
    }

    BlockingSocket first_{port_};
    BlockingSocket second_{port_};
    Clock::time_point began_at_;
};

TEST_F(RouterWithOneSlot, ALoginKeepsItsSlotUntilItEnds) {
    const BlockingSocket server = connect(first_, k_startup_message);
    auto next = queue_second();
    pass(server, first_, k_password_request);
    expect_waiting(next);
    pass(first_, server, k_password_message);
    pass(server, first_, k_authentication_ok);
    expect_waiting(next);
    pass(server, first_, k_ready_for_query);
    accepted(next);
}

TEST_F(RouterWithOneSlot, ALoginKeepsItsSlotAfterRefusedEncryption) {
    const BlockingSocket server = connect(first_, k_ssl_request);
    pass(server, first_, "N");
    auto next = queue_second();
    expect_waiting(next);
}

TEST_F(RouterWithOneSlot, ALoginKeepsItsSlotInTls) {
    const BlockingSocket server = connect(first_, k_ssl_request);
    pass(server, first_, "S");
    auto next = queue_second();
    expect_waiting(next);
}

TEST_F(RouterWithOneSlot, AStalledClientLosesItsSlotButNotItsConnection) {
    const BlockingSocket server = connect(first_, k_startup_message);
    pass(server, first_, k_password_request);
    const BlockingSocket other = connect(second_, k_startup_message);
    pass(first_, server, k_password_message);
    pass(server, first_, k_logged_in);
}

TEST_F(RouterWithOneSlot, AStalledServerLosesTheSlot) {
    const BlockingSocket server = connect(first_, k_startup_message);
    pass(server, first_, k_authentication_ok);
    connect(second_, k_startup_message);
}

TEST_F(RouterWithOneSlot, ALateStartupMessageWaitsForAnotherSlot) {
    const BlockingSocket server = connect(first_, k_ssl_request);
    pass(server, first_, "N");
    const BlockingSocket other = connect(second_, k_startup_message);
    auto next = next_server(k_startup_message);
    first_.send(k_startup_message);
    ASSERT_EQ(server.receive(1), "") << "the message has passed without a slot";
    other.send(k_logged_in);
    pass(accepted(next), first_, k_logged_in);
}

TEST_F(RouterWithOneSlot, AClientKeepsItsPlaceAfterItsWait) {
    const BlockingSocket server = connect(first_, k_startup_message);
    auto next = queue_second();
    EXPECT_EQ(next.wait_for(std::chrono::seconds(2)), std::future_status::timeout);
    server.send(k_logged_in);
    pass(accepted(next), second_, k_logged_in);
}

TEST_F(RouterWithOneSlot, ACancelRequestAfterRefusedEncryptionNeedsNoSlot) {
    began_at_ = Clock::now();
    const BlockingSocket server = connect(first_, k_startup_message);
    connect(second_, k_ssl_request).send("N");
    EXPECT_EQ(second_.receive(1), "N");
    connect(second_, k_cancel_request);
    EXPECT_TRUE(is_within(router::k_login_limit)) << "the request has waited for the slot";
}

TEST_F(RouterWithOneSlot, AWaitingClientKeepsItsEncryption) {
    const BlockingSocket server = connect(first_, k_startup_message);
    const BlockingSocket probe = connect(second_, k_ssl_request);
    auto next = next_server(k_ssl_request);
    probe.send("S");
    server.send(k_logged_in);
    pass(accepted(next), second_, "S");
}

}  // namespace
}  // namespace patroni::testing
