#pragma once

#include <patroni/types/url.hpp>

#include <array>
#include <thread>

namespace patroni::testing::directories {

/// A loopback port that Docker publishes for one container after another. It refuses connections
/// in between, and stays reserved, so no other process can get it.
class Forwarder {
public:
    Forwarder();
    ~Forwarder();
    Forwarder(const Forwarder&) = delete;
    Forwarder& operator=(const Forwarder&) = delete;

    HostPort address() const { return {.host = "127.0.0.1", .port = port_}; }
    /// Forwards connections to this loopback port.
    void open(std::uint16_t target);
    /// Closes all connections, and refuses new ones.
    void close();

private:
    int reservation_;
    std::uint16_t port_ = 0;
    std::array<int, 2> stop_pipe_{};
    std::thread thread_;
};

}  // namespace patroni::testing::directories
