#pragma once

#include "http_protocol/tunnel.hpp"
#include "transport/deadline.hpp"
#include "transport/resolver.hpp"
#include "transport/stream.hpp"
#include "transport/tls_context.hpp"
#include "transport/virtual_io.hpp"

#include <patroni/types/url.hpp>

#include <boost/asio/io_context.hpp>

#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace patroni::transport {

/// Opens a connection: resolves the name, tries its addresses in order, and performs the TLS
/// handshake. With a proxy, first to the proxy and then through it. Each step is a phase of the
/// caller's Deadline.
class Connector : public std::enable_shared_from_this<Connector> {
public:
    struct Environment {
        boost::asio::io_context& context;
        std::shared_ptr<Resolver> resolver;
        Deadline& deadline;  ///< Must live until `done` or cancel().
        std::chrono::milliseconds step_limit;
        Callback<void(std::string_view)> trace;  ///< May be empty.
    };

    /// `tls`: nullptr if neither host nor proxy uses TLS.
    Connector(Environment environment, Origin origin, std::shared_ptr<TlsContext> tls);

    /// `done` is called once, possibly from within start(). Errors: resolve connect_refused
    /// unreachable timeout reset tls limit, without an endpoint.
    void start(Callback<void(Result<std::unique_ptr<Stream>>)> done);
    void cancel();
    /// Called when the Deadline has expired. Tries the next address, or fails with `timeout`.
    void on_deadline();

    std::function<void()> on_reached;        ///< Called when TCP is connected. May be empty.
    std::chrono::milliseconds tcp_limit{0};  ///< See `Deadlines::tcp`.
    std::chrono::milliseconds name_limit{0};
    bool sends_one_segment = false;  ///< Over the whole life of the connection.

private:
    using Socket = boost::asio::ip::tcp::socket;
    enum class Phase { idle, resolving, connecting, handshake, proxy_negotiation, ended };

    void on_resolved(Result<Endpoints> endpoints);
    void connect_next();
    void connect_virtually(VirtualIo& io);
    void on_connected(std::error_code code);
    void address_failed(Error error);
    void on_tcp_ready();
    void start_tls(const HostPort& peer);
    void begin_handshake();
    void continue_handshake();
    void on_proxy_ready();
    void negotiate_with_proxy();
    void on_host_ready();
    void wait(Io direction, void (Connector::*next)());
    void on_handshake_failure(const IoResult& result);
    void finish(Result<std::unique_ptr<Stream>> result);
    ErrorStep step() const noexcept;
    void fail(ErrorKind kind, std::string message, std::error_code code = {});
    std::string address_text() const;
    void trace(std::string_view step, std::string_view detail = {});
    const HostPort& next_peer() const;

    Environment environment_;
    Origin origin_;
    std::shared_ptr<TlsContext> tls_;
    Callback<void(Result<std::unique_ptr<Stream>>)> done_;
    Phase phase_ = Phase::idle;
    Operation pending_;  ///< The name lookup, or the attempt to connect in a simulation.
    Endpoints endpoints_;
    std::size_t next_ = 0;  ///< Index of the next address.
    std::optional<Socket> socket_;
    std::unique_ptr<Stream> stream_;
    bool is_at_proxy_;  ///< The current step concerns the proxy.
    std::optional<http_protocol::Tunnel> tunnel_;
    std::optional<Error> best_error_;  ///< Of the addresses that failed.
};

}  // namespace patroni::transport
