#pragma once

#include "simulator/http/reserved_port.hpp"
#include "unit/dcs/zookeeper_server.hpp"
#include "unit/faults/served_loop.hpp"

#include <patroni/seeds.hpp>

#include <cstddef>
#include <list>
#include <map>
#include <memory>
#include <optional>
#include <string>

namespace patroni::testing {

/// A fault on the connections of a server that does not use HTTP.
struct WireFault {
    enum class Kind {
        refuse,
        reset_on_accept,
        silent,   ///< Reads, but never responds.
        slow,     ///< Sends one byte every 50 ms.
        stall,    ///< Sends `bytes` bytes in total, then nothing.
        close,    ///< Sends `bytes` bytes, then closes the connection.
        reset,    ///< Sends `bytes` bytes, then resets the connection.
        garbage,  ///< Sends an invalid frame instead of the first response.
        endless,  ///< Sends an oversized frame instead of the first response after the handshake.
    };
    Kind kind = Kind::silent;
    std::size_t bytes = 0;
};

/// A ZooKeeper 3.8 with these nodes, on a loopback port with its own thread.
class FaultyZookeeper {
public:
    explicit FaultyZookeeper(const std::map<std::string, std::string>& nodes);
    ~FaultyZookeeper();
    FaultyZookeeper(const FaultyZookeeper&) = delete;
    FaultyZookeeper& operator=(const FaultyZookeeper&) = delete;

    Seeds seeds() const;
    /// Applies to new connections. Without a fault, a slow connection gets its normal speed too.
    void fault(std::optional<WireFault> fault);
    std::size_t connections();
    /// The maximum number of simultaneous connections.
    std::size_t open_at_most();
    /// Waits until all connections have ended. Returns false if one stays open.
    bool all_connections_ended();

private:
    class Link;

    void accept();

    ServedLoop loop_;
    ZookeeperTree tree_;
    std::optional<WireFault> fault_;
    std::optional<simulation::ReservedPort> port_;
    std::optional<boost::asio::ip::tcp::acceptor> acceptor_;
    std::list<std::weak_ptr<Link>> links_;
    std::size_t connections_ = 0;
    std::size_t open_at_most_ = 0;
};

}  // namespace patroni::testing
