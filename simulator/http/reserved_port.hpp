#pragma once

#include <patroni/types/url.hpp>

#include <boost/asio/ip/tcp.hpp>

#include <cstdint>

namespace boost::asio {
class io_context;
}

namespace patroni::simulation {

/// Returns an acceptor bound to a loopback port (0: any) that is not listening yet.
boost::asio::ip::tcp::acceptor bound_acceptor(boost::asio::io_context& context, std::uint16_t port);

/// Reserves a loopback port. Connections are refused, as by a stopped server, unless an acceptor is
/// bound to it as well.
class ReservedPort {
public:
    explicit ReservedPort(boost::asio::io_context& context);

    const HostPort& address() const { return address_; }

private:
    boost::asio::ip::tcp::acceptor holder_;
    HostPort address_;
};

}  // namespace patroni::simulation
