#include "transport/spent_connection.hpp"

#include "unit/transport/client_test.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <optional>

namespace patroni::transport::test {
namespace {

class CheckOfAPort : public ClientTest {
protected:
    std::shared_ptr<SpentConnection> fetch_from(const LoopbackServer& server) {
        auto spent = std::make_shared<SpentConnection>();
        Call call = call_to(server.port());
        call.spent = spent;
        EXPECT_TRUE(fetch(call));
        return spent;
    }

    std::optional<bool> is_reached(SpentConnection& spent) {
        std::optional<bool> result;
        spent.check_port(*client_, [&](bool is_reached) { result = is_reached; });
        run();
        return result;
    }
};

TEST_F(CheckOfAPort, GetsAResetWithoutHelpOfTheServer) {
    LoopbackServer server([](Peer& peer) {
        peer.read_request();
        peer.send(k_json_answer);
    });
    const auto spent = fetch_from(server);
    server.join();
    EXPECT_EQ(is_reached(*spent), true);
    EXPECT_EQ(server.connections(), 1);
    EXPECT_TRUE(spent->is_empty());
    EXPECT_EQ(is_reached(*spent), false) << "it has no second connection";
}

TEST_F(CheckOfAPort, FailsIfTheByteVanishes) {
    LoopbackServer server([](Peer& peer) {
        peer.read_request();
        peer.send(k_json_answer);
        peer.shut_down_sending();
        peer.wait_for_close();
    });
    EXPECT_EQ(is_reached(*fetch_from(server)), false);
}

TEST_F(CheckOfAPort, UsesThePreviousConnectionIfTheLastOneIsStillOpen) {
    LoopbackServer before([](Peer& peer) {
        peer.read_request();
        peer.send(k_json_answer);
    });
    LoopbackServer hung([](Peer& peer) {
        peer.read_request();
        peer.send(k_json_answer);
        peer.shut_down_sending();
        peer.wait_for_close();
    });
    const auto previous = fetch_from(before);
    before.join();
    const auto spent = fetch_from(hung);
    spent->add_previous(*previous);
    EXPECT_EQ(is_reached(*spent), true);
}

}  // namespace
}  // namespace patroni::transport::test
