#pragma once

#include "simulator/http/http_request.hpp"
#include "simulator/http/http_responder.hpp"

#include <patroni/simulator.hpp>
#include <patroni/types/url.hpp>

#include <cstddef>
#include <functional>
#include <memory>
#include <optional>

namespace boost::asio {
class io_context;
namespace ssl {
class context;
}
}  // namespace boost::asio

namespace patroni::simulation {

/// An HTTP server on a loopback port, with optional faults. TLS, faults and workers are invisible
/// to the handler.
///
///     HttpServer server(context, answer);  // HttpReply answer(const HttpRequest& request)
///     server.listen(true);
///     server.fault(Fault::truncate(10));   // sends ten bytes of each response
///
/// The port stays reserved while the server is not listening, and connections are refused. Use it
/// on the thread of the io_context only.
class HttpServer {
public:
    using Handler = std::function<HttpReply(const HttpRequest&)>;
    /// Answers with the responder, immediately or later.
    using DeferredHandler = std::function<void(const HttpRequest&, HttpResponder)>;

    HttpServer(boost::asio::io_context& context, Handler handler);
    HttpServer(boost::asio::io_context& context, DeferredHandler handler);
    ~HttpServer();  ///< Closes all connections. The handler is not called again.
    HttpServer(const HttpServer&) = delete;
    HttpServer& operator=(const HttpServer&) = delete;

    const HostPort& address() const;
    /// False closes the listener and resets all connections.
    void listen(bool on);
    /// While on, connections are accepted and read, but requests and responses are held.
    void hold(bool on);
    /// Sets the current fault. nullopt removes it and answers the requests that `Fault::silent`
    /// held.
    void fault(std::optional<Fault> fault);
    /// For new connections. nullptr: plain TCP.
    void tls(std::shared_ptr<boost::asio::ssl::context> context);
    /// The number of connections served at the same time. Others are accepted and wait. 0:
    /// unlimited.
    void workers(std::size_t count);
    /// True if all workers are in handlers that have not responded. Workers that wait for a client
    /// do not count: that takes real time, which is unrelated to the simulated time.
    bool is_blocked() const;
    /// Returns the place in the queue that a new request would get, for `has_reached`.
    std::size_t queue_place() const;
    /// True if a request at that place would have a worker by now.
    bool has_reached(std::size_t place) const;
    const SimulatedTraffic& traffic() const;

private:
    class Impl;
    std::shared_ptr<Impl> impl_;
};

}  // namespace patroni::simulation
