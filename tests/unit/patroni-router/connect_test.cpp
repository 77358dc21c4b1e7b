#include "patroni-router/connect.hpp"

#include "base/stall_detector.hpp"
#include "daemon_support/listener.hpp"
#include "support/event_loop.hpp"
#include "virtual_clock/real_time.hpp"

#include <boost/asio/post.hpp>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cerrno>
#include <linux/filter.h>
#include <string>
#include <sys/socket.h>
#include <thread>
#include <vector>

namespace patroni::testing {
namespace {

using boost::asio::ip::tcp;

/// Resolves every name to these addresses; without any, it never responds.
class OneHost final : public transport::Resolver {
public:
    OneHost(boost::asio::io_context& context, transport::Endpoints addresses)
        : context_(context), addresses_(std::move(addresses)) {}
    Operation resolve(std::string, std::uint16_t,
                      Callback<void(Result<transport::Endpoints>)> done) override {
        if (!addresses_.empty()) {
            boost::asio::post(context_, [addresses = addresses_, done = std::move(done)]() mutable {
                done(std::move(addresses));
            });
        }
        return {};
    }
    Operation find_services(std::string,
                            Callback<void(Result<transport::ServiceRecords>)>) override {
        return {};
    }

private:
    boost::asio::io_context& context_;
    transport::Endpoints addresses_;
};

class Connect : public ::testing::Test {
protected:
    /// Opens a port that accepts no clients.
    tcp::endpoint listen(int backlog) {
        auto& server = servers_.emplace_back(loop_.context, tcp::v4());
        server.bind({boost::asio::ip::address_v4::loopback(), 0});
        server.listen(backlog);
        return server.local_endpoint();
    }
    tcp::endpoint closed_port() {
        const auto address = listen(1);
        servers_.pop_back();
        return address;
    }
    /// The kernel does not respond to clients beyond the backlog.
    tcp::endpoint unresponsive_port() {
        const auto address = listen(0);
        for (int i = 0; i < 3; ++i) {
            const auto& client =
                clients_.emplace_back(::socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK, 0));
            const int result =
                ::connect(client.number(), address.data(), static_cast<socklen_t>(address.size()));
            EXPECT_TRUE(result == 0 || errno == EINPROGRESS);
        }
        return address;
    }

    Result<Descriptor> connect(const HostPort& server, transport::Endpoints addresses = {}) {
        std::optional<Result<Descriptor>> got;
        router::TcpSettings settings;
        settings.connect = std::chrono::milliseconds(200);
        router::connect(poller_, std::make_shared<OneHost>(loop_.context, std::move(addresses)),
                        server, settings, [&](auto result) { got.emplace(std::move(result)); });
        EXPECT_FALSE(got) << "never from within the call";
        while (!got && loop_.context.run_one_for(std::chrono::seconds(10)) != 0) {
        }
        return got ? *std::move(got) : Error{.message = "no callback"};
    }
    static HostPort at(const tcp::endpoint& address) {
        return {address.address().to_string(), address.port()};
    }
    static std::uint16_t peer_of(const Descriptor& socket) {
        return daemon_support::peer_address(socket.number()).port;
    }

    EventLoop loop_;
    router::Poller poller_{loop_.context};
    std::vector<tcp::acceptor> servers_;
    std::vector<Descriptor> clients_;
};

TEST_F(Connect, ReturnsASocket) {
    const auto server = listen(5);
    const auto socket = connect(at(server));
    ASSERT_TRUE(socket) << socket.error().message;
    EXPECT_EQ(peer_of(*socket), server.port());
}

TEST_F(Connect, ReturnsTheError) {
    EXPECT_EQ(connect(at(closed_port())).error().kind, ErrorKind::connect_refused);
    EXPECT_EQ(connect(at(unresponsive_port())).error().kind, ErrorKind::timeout);
    EXPECT_EQ(connect({"255.255.255.255", 5432}).error().kind, ErrorKind::unreachable);
}

TEST_F(Connect, TriesEachAddress) {
    const auto server = listen(5);
    const auto socket = connect({"pg1", 5432}, {closed_port(), unresponsive_port(), server});
    ASSERT_TRUE(socket) << socket.error().message;
    EXPECT_EQ(peer_of(*socket), server.port());
    EXPECT_EQ(connect({"pg1", 5432}, {unresponsive_port(), closed_port()}).error().kind,
              ErrorKind::connect_refused);
}

TEST_F(Connect, LimitsTheTimeOfNameResolution) {
    const auto error = connect({"pg1", 5432}).error();
    EXPECT_EQ(error.kind, ErrorKind::timeout);
    EXPECT_EQ(error.message, "the host name pg1 was not resolved in time");
}

/// Returns true if the detector reports a stall within this time.
bool is_stalled(const Descriptor& socket, std::chrono::milliseconds time) {
    const RealTime real_time;  // The kernel retransmits with its own timers.
    StallDetector detector;
    const auto end = std::chrono::steady_clock::now() + time;
    while (std::chrono::steady_clock::now() < end) {
        if (detector.is_stalled(socket.number(), std::chrono::milliseconds(1500))) {
            return true;
        }
        std::this_thread::sleep_for(std::chrono::milliseconds(20));
    }
    return false;
}

TEST_F(Connect, AServerThatReadsNothingIsNotStalled) {
    const auto socket = connect(at(listen(5)));
    ASSERT_TRUE(socket) << socket.error().message;
    const std::string data(1 << 20, 'x');
    while (::send(socket->number(), data.data(), data.size(), MSG_NOSIGNAL) > 0) {
    }
    EXPECT_FALSE(is_stalled(*socket, std::chrono::seconds(4)));
}

TEST_F(Connect, AServerThatAcknowledgesNothingIsStalled) {
    const auto socket = connect(at(listen(5)));
    ASSERT_TRUE(socket) << socket.error().message;
    auto server = servers_.back().accept();
    sock_filter drop_all{.code = BPF_RET | BPF_K, .jt = 0, .jf = 0, .k = 0};
    const sock_fprog filter{.len = 1, .filter = &drop_all};
    const int receiver = server.native_handle();
    if (::setsockopt(receiver, SOL_SOCKET, SO_ATTACH_FILTER, &filter, sizeof filter) != 0) {
        ASSERT_EQ(errno, EPERM);
        GTEST_SKIP() << "only root can filter a TCP socket with this kernel";
    }
    ::send(socket->number(), "x", 1, MSG_NOSIGNAL);
    EXPECT_TRUE(is_stalled(*socket, std::chrono::seconds(5)));
}

}  // namespace
}  // namespace patroni::testing
