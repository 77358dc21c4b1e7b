#pragma once

#include "simulator/http/reserved_port.hpp"

#include <memory>

namespace patroni::simulation {

/// The port of a simulated PostgreSQL. It declines the first request of each connection, as a
/// server without TLS does, and then closes the connection.
class PostgresPort {
public:
    enum class State {
        stopped,  ///< Connections are refused.
        running,
        hung,  ///< Connections wait in the queue of the kernel.
    };

    explicit PostgresPort(boost::asio::io_context& context);
    ~PostgresPort();
    PostgresPort(const PostgresPort&) = delete;
    PostgresPort& operator=(const PostgresPort&) = delete;

    const HostPort& address() const { return reserved_.address(); }
    void set(State state);

private:
    class Listener;

    boost::asio::io_context& context_;
    ReservedPort reserved_;
    std::shared_ptr<Listener> listener_;
};

}  // namespace patroni::simulation
