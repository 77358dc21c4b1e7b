#pragma once

#include "daemon_support/listener.hpp"
#include "daemon_support/tls_identity.hpp"
#include "http_protocol/http_message.hpp"

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace patroni::daemon_support {

struct HttpExchange {
    http_protocol::Request request;
    std::string client_address;  ///< Empty for a unix socket.
    /// Must be called once, now or later, on the thread of the loop.
    std::function<void(http_protocol::Response)> reply;
};

/// The HTTP server of a long-running program. The handler gets GET and POST; HEAD and OPTIONS count
/// as GET, because health checks use them. Slow clients and large requests are disconnected.
///
///     HttpServer server([](HttpExchange exchange) { exchange.reply(respond(200, "hello\n")); });
///     listener.set_handler([&](Descriptor client) {
///         server.serve(socket_of(context, std::move(client)));
///     });
///
/// A response of the type text/event-stream subscribes the client to `publish`.
class HttpServer {
public:
    using Handler = std::function<void(HttpExchange)>;

    /// Connections above `max_connections` are closed.
    explicit HttpServer(Handler handler, std::size_t max_connections = 100);
    ~HttpServer();  ///< The handler is not called after this.
    HttpServer(const HttpServer&) = delete;
    HttpServer& operator=(const HttpServer&) = delete;

    void serve(Socket client);
    void use_tls(std::unique_ptr<TlsIdentity> identity) { tls_ = std::move(identity); }

    /// Sends a text to all subscribers. Those that read too slowly are disconnected.
    void publish(const std::string& text);
    std::size_t subscriber_count() const;
    /// Browsers reconnect on their own.
    void disconnect_subscribers();

private:
    struct Service;
    class Connection;
    template <class Stream>
    class ConnectionOver;
    std::shared_ptr<Service> service_;
    std::unique_ptr<TlsIdentity> tls_;
};

http_protocol::Response respond(int status, std::string body,
                                std::string type = "text/plain; charset=utf-8");

}  // namespace patroni::daemon_support
