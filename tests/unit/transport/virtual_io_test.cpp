#include "base/wall_now.hpp"
#include "entry_points/runtime_impl.hpp"
#include "support/virtual_world.hpp"
#include "transport/spent_connection.hpp"

#include <gtest/gtest.h>

#include <optional>

namespace patroni::transport {
namespace {

using namespace std::chrono_literals;

class VirtualIoTest : public ::testing::Test {
protected:
    using Packets = patroni::testing::VirtualPort::Packets;

    VirtualIoTest() {
        call_.origin = Origin{false, {"pg1", 8008}};
        call_.spent = std::make_shared<SpentConnection>();
        port_.listen([](const auto& socket) {
            socket->on_change = [socket] {
                if (socket->received.ends_with("\r\n\r\n")) {
                    socket->send("HTTP/1.0 200 OK\r\n\r\nok");
                    socket->close();
                } else if (socket->has_hello) {
                    socket->send_hello();
                }
            };
        });
    }

    std::string fetch() {
        std::string outcome;
        http_.start(call_, [&, start = world_.now()](Result<http_protocol::Response> result) {
            outcome = result ? result->body : std::string(to_string(result.error().kind));
            outcome += " after " + std::to_string((world_.now() - start) / 1ms);
        });
        world_.run_for(1min);
        return outcome;
    }

    std::optional<bool> is_port_reached() {
        std::optional<bool> result;
        call_.spent->check_port(http_, [&](bool is_reached) { result = is_reached; });
        world_.run_for(1s);
        return result;
    }

    void drop_packets() {
        port_.firewall = [](int) { return Packets::drop; };
    }

    patroni::testing::VirtualWorld world_;
    patroni::testing::VirtualPort& port_ = world_.port({"pg1", 8008});
    HttpClient http_{impl_of(world_.add_client().runtime).context};
    Call call_;
};

TEST_F(VirtualIoTest, WaitsFollowTheVirtualClocks) {
    world_.set_wall(WallTime(5h));
    std::vector<WallTime> ends;
    http_.wait(1h, [&] { ends.push_back(wall_now()); });
    http_.wait(2h, [&] { ends.push_back(wall_now()); }).cancel();
    world_.run_for(3h);
    EXPECT_EQ(ends, (std::vector{WallTime(5h), WallTime(6h)}));
}

TEST_F(VirtualIoTest, ARequestTakesItsRoundTrips) {
    EXPECT_EQ(fetch(), "ok after 0");
    port_.latency = 5ms;
    EXPECT_EQ(fetch(), "ok after 20");
    call_.origin.tls = true;
    EXPECT_EQ(fetch(), "ok after 30");
}

TEST_F(VirtualIoTest, AClosedPortAndAnUnknownNameFailImmediately) {
    port_.close();
    EXPECT_EQ(fetch(), "connect_refused after 0");
    call_.origin.address.host = "pg9";
    EXPECT_EQ(fetch(), "resolve after 0");
}

TEST_F(VirtualIoTest, AFullQueueResetsASpentConnection) {
    fetch();
    port_.set_accepting(false);
    port_.backlog = 0;
    EXPECT_EQ(fetch(), "timeout after 1000");
    EXPECT_EQ(is_port_reached(), true);
}

TEST_F(VirtualIoTest, AFirewallDoesNotResetASpentConnection) {
    fetch();
    drop_packets();
    EXPECT_EQ(fetch(), "timeout after 1000");
    EXPECT_EQ(is_port_reached(), false);
}

TEST_F(VirtualIoTest, KeepaliveEndsAStreamFromADeadHost) {
    port_.listen([](const auto&) {});
    call_.sink = std::make_shared<BodySink>();
    world_.after(1s, [this] { drop_packets(); });
    EXPECT_EQ(fetch(), "reset after 15000");
}

}  // namespace
}  // namespace patroni::transport
