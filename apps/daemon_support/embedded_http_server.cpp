#include "daemon_support/embedded_http_server.hpp"

#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core/basic_stream.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>

#include <chrono>
#include <list>
#include <optional>
#include <string>
#include <utility>

namespace patroni::daemon_support {
namespace {

namespace http = boost::beast::http;

constexpr std::uint32_t k_max_head_bytes = 16 * 1024;
constexpr std::uint64_t k_max_body_bytes = 64 * 1024;
/// For the first request: idle connections must not exclude others for long.
constexpr std::chrono::seconds k_first_timeout{5};
/// For the next request: Prometheus keeps its connection, and scrapes once a minute at least.
constexpr std::chrono::seconds k_idle_timeout{90};
constexpr std::chrono::seconds k_discard_timeout{1};
/// Buffered for a slow subscriber.
constexpr std::size_t k_max_unsent_bytes = 1024 * 1024;
constexpr std::string_view k_stream_type = "text/event-stream";

}  // namespace

struct HttpServer::Service {
    Handler handler;  ///< Empty after the server was destroyed.
    std::size_t max_connections = 0;
    std::size_t connections = 0;
    std::list<std::weak_ptr<Connection>> subscribers;
};

class HttpServer::Connection {
public:
    explicit Connection(std::shared_ptr<Service> service) : service_(std::move(service)) {
        ++service_->connections;
    }
    virtual ~Connection() { --service_->connections; }
    Connection(const Connection&) = delete;
    Connection& operator=(const Connection&) = delete;

    bool has_ended() const noexcept { return has_ended_; }
    virtual void end() = 0;
    virtual void send(const std::string& text) = 0;

protected:
    std::shared_ptr<Service> service_;
    bool has_ended_ = false;
};

namespace {

using PlainStream = boost::beast::basic_stream<boost::asio::generic::stream_protocol>;

}  // namespace

template <class Stream>
class HttpServer::ConnectionOver final
    : public Connection,
      public std::enable_shared_from_this<ConnectionOver<Stream>> {
public:
    template <class... Arguments>
    explicit ConnectionOver(std::shared_ptr<Service> service, Arguments&&... arguments)
        : Connection(std::move(service)), stream_(std::forward<Arguments>(arguments)...) {}

    void end() override { socket().cancel(); }
    void send(const std::string& text) override {
        unsent_ += text;
        if (unsent_.size() > k_max_unsent_bytes) {
            return socket().cancel();
        }
        if (sending_.empty()) {
            write_next();
        }
    }

    void handshake(std::shared_ptr<void> context) {
        context_ = std::move(context);
        socket().expires_after(k_first_timeout);
        stream_.async_handshake(boost::asio::ssl::stream_base::server,
                                [self = this->shared_from_this()](const auto& error) {
                                    if (!error) {
                                        self->read(k_first_timeout);
                                    }
                                });
    }

    void read(std::chrono::seconds limit) {
        parser_.emplace();
        parser_->header_limit(k_max_head_bytes);
        parser_->body_limit(k_max_body_bytes);
        socket().expires_after(limit);
        http::async_read(
            stream_, buffer_, *parser_,
            [self = this->shared_from_this()](const auto& error, std::size_t) {
                if (error == http::error::header_limit || error == http::error::body_limit) {
                    self->refuse_size(error == http::error::header_limit);
                } else if (!error && self->service_->handler) {
                    self->on_request(self->parser_->release());
                }
            });
    }

private:
    void refuse_size(bool is_head) {
        is_input_unread_ = true;
        reply(is_head ? respond(431, "the address and the headers exceed 16 KiB\n")
                      : respond(413, "the body exceeds 64 KiB\n"),
              http::verb::get, 11, false);
    }

    /// Closing with unread input would reset the connection, and the client would lose the reply.
    void discard_input() {
        buffer_.clear();
        stream_.async_read_some(buffer_.prepare(k_max_head_bytes),
                                [self = this->shared_from_this()](const auto& error, std::size_t) {
                                    if (!error) {
                                        self->discard_input();
                                    }
                                });
    }

    /// Without a length: the response ends with the connection.
    void begin_stream(const http_protocol::Response& response) {
        std::string head = "HTTP/1.1 200 OK\r\nConnection: close\r\n";
        for (const auto& [name, value] : response.headers) {
            head.append(name).append(": ").append(value).append("\r\n");
        }
        service_->subscribers.push_back(this->weak_from_this());
        socket().expires_never();
        send(head + "\r\n" + response.body);
        wait_for_end();
    }

    /// A subscriber sends nothing more, so a read notices the end of the connection.
    void wait_for_end() {
        stream_.async_read_some(buffer_.prepare(1),
                                [self = this->shared_from_this()](const auto& error, std::size_t) {
                                    if (error) {
                                        self->socket().cancel();
                                        self->has_ended_ = true;
                                    } else {
                                        self->wait_for_end();
                                    }
                                });
    }

    void write_next() {
        sending_ = std::exchange(unsent_, {});
        boost::asio::async_write(stream_, boost::asio::buffer(sending_),
                                 [self = this->shared_from_this()](const auto& error, std::size_t) {
                                     self->sending_.clear();
                                     if (error) {
                                         self->socket().cancel();
                                         self->has_ended_ = true;
                                     } else if (!self->unsent_.empty()) {
                                         self->write_next();
                                     }
                                 });
    }

    void on_request(http::request<http::string_body> request) {
        using http::verb;
        const auto method = request.method();
        const bool is_path = request.target().starts_with('/');
        const bool is_known = method == verb::post || method == verb::get || method == verb::head ||
                              method == verb::options;
        HttpExchange exchange{
            .request = {.method = method == verb::post ? "POST" : "GET",
                        .target = std::string(request.target()),
                        .headers = {},
                        .body = std::move(request.body())},
            .client_address = peer_address(socket().socket().native_handle()).host,
            .reply = [self = this->shared_from_this(), method, version = request.version(),
                      keep_alive = request.keep_alive()](http_protocol::Response response) {
                self->reply(std::move(response), method, version, keep_alive);
            }};
        for (const auto& field : request) {
            exchange.request.headers.emplace_back(std::string(field.name_string()),
                                                  std::string(field.value()));
        }
        if (!is_path || !is_known) {
            return exchange.reply(
                is_path ? respond(405, "expected the method GET, HEAD, OPTIONS or POST\n")
                        : respond(400, "expected a path that begins with a slash\n"));
        }
        service_->handler(std::move(exchange));
    }

    void reply(http_protocol::Response response, http::verb method, unsigned version,
               bool keep_alive) {
        if (response.header("Content-Type") == k_stream_type && method == http::verb::get) {
            return begin_stream(response);
        }
        response_ = {};
        response_.version(version);
        response_.result(static_cast<unsigned>(response.status));
        for (const auto& [name, value] : response.headers) {
            response_.set(name, value);
        }
        // Rejected clients and health checks must not occupy connections that others need.
        response_.keep_alive(keep_alive && response.status < 400 &&
                             response.header("Connection") != "close");
        response_.content_length(response.body.size());
        if (method != http::verb::head) {
            response_.body() = std::move(response.body);
        }
        socket().expires_after(k_idle_timeout);
        http::async_write(stream_, response_,
                          [self = this->shared_from_this()](const auto& error, std::size_t) {
                              if (!error && self->response_.keep_alive()) {
                                  self->read(k_idle_timeout);
                              } else if (!error && self->is_input_unread_) {
                                  self->socket().expires_after(k_discard_timeout);
                                  self->discard_input();
                              }
                          });
    }

    PlainStream& socket() { return boost::beast::get_lowest_layer(stream_); }

    std::shared_ptr<void> context_;  ///< TLS context; must outlive the stream.
    Stream stream_;
    boost::beast::flat_buffer buffer_{k_max_head_bytes + k_max_body_bytes};
    std::optional<http::request_parser<http::string_body>> parser_;
    http::response<http::string_body> response_;
    bool is_input_unread_ = false;
    std::string sending_;
    std::string unsent_;
};

HttpServer::HttpServer(Handler handler, std::size_t max_connections)
    : service_(std::make_shared<Service>()) {
    service_->handler = std::move(handler);
    service_->max_connections = max_connections;
}

HttpServer::~HttpServer() {
    service_->handler = nullptr;
}

void HttpServer::serve(Socket client) {
    if (service_->connections >= service_->max_connections) {
        return;
    }
    if (!tls_) {
        return std::make_shared<ConnectionOver<PlainStream>>(service_, std::move(client))
            ->read(k_first_timeout);
    }
    using TlsStream = boost::asio::ssl::stream<PlainStream>;
    const auto context = tls_->context();
    std::make_shared<ConnectionOver<TlsStream>>(service_, PlainStream(std::move(client)), *context)
        ->handshake(context);
}

void HttpServer::publish(const std::string& text) {
    std::erase_if(service_->subscribers, [&](const auto& subscriber) {
        const auto connection = subscriber.lock();
        if (connection && !connection->has_ended()) {
            connection->send(text);
            return false;
        }
        return true;
    });
}

void HttpServer::disconnect_subscribers() {
    for (const auto& subscriber : service_->subscribers) {
        if (const auto connection = subscriber.lock()) {
            connection->end();
        }
    }
}

std::size_t HttpServer::subscriber_count() const {
    return service_->subscribers.size();
}

http_protocol::Response respond(int status, std::string body, std::string type) {
    return {.status = status,
            .reason = {},
            .headers = {{"Content-Type", std::move(type)}, {"Cache-Control", "no-store"}},
            .body = std::move(body)};
}

}  // namespace patroni::daemon_support
