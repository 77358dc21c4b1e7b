#include "patroni-router/relay.hpp"

#include <boost/asio/io_context.hpp>
#include <gtest/gtest.h>

#include <array>
#include <sys/socket.h>

namespace patroni::router {
namespace {

using namespace std::chrono_literals;

struct RelayedSocket {
    RelayedSocket() {
        std::array<int, 2> ends{};
        EXPECT_EQ(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()), 0);
        outer = Descriptor(ends[0]);
        inner = Descriptor(ends[1]);
    }

    std::string received() const {
        std::array<char, 100> buffer{};
        const auto size = ::recv(outer.number(), buffer.data(), buffer.size(), 0);
        return {buffer.data(), size > 0 ? static_cast<std::size_t>(size) : 0};
    }

    Descriptor outer;
    Descriptor inner;
};

TEST(RelayGate, HoldsOnlyTheDataOfTheClient) {
    boost::asio::io_context context;
    Poller poller(context);
    Relay relay(poller);
    RelayedSocket client;
    RelayedSocket server;
    poller.watch(client.inner.number(), {});
    poller.watch(server.inner.number(), {});
    Relay::Bytes bytes;
    const auto pair =
        relay.start(std::move(client.inner), std::move(server.inner), bytes, "", [](Relay::End) {});
    bool is_open = false;
    pair->set_gate([&] { return is_open; });

    ASSERT_EQ(::send(client.outer.number(), "COMMIT", 6, 0), 6);
    ASSERT_EQ(::send(server.outer.number(), "row", 3, 0), 3);
    context.run_for(1s);
    EXPECT_EQ(server.received(), "");
    EXPECT_EQ(client.received(), "row");

    is_open = true;
    context.run_for(1s);
    EXPECT_EQ(server.received(), "COMMIT");
}

}  // namespace
}  // namespace patroni::router
