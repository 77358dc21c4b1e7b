#include "simulator/http/http_server.hpp"

#include "simulator/http/http_connection.hpp"
#include "simulator/http/reserved_port.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>

#include <algorithm>
#include <utility>

namespace patroni::simulation {

namespace asio = boost::asio;
using asio::ip::tcp;

class HttpServer::Impl : public std::enable_shared_from_this<Impl> {
public:
    Impl(asio::io_context& context, DeferredHandler handler)
        : context_(context), reserved_(context), listener_(context) {
        service_->handler = std::move(handler);
    }

    void update_listener() {
        const bool open = wanted_ && !service_->has_fault(Fault::Kind::refuse);
        if (open && !listener_.is_open()) {
            listener_ = bound_acceptor(context_, reserved_.address().port);
            listener_.listen();
            accept();
        } else if (!open) {
            boost::system::error_code ignored;
            listener_.close(ignored);
        }
    }

    void close() {
        wanted_ = false;
        update_listener();
        const auto connections = service_->connections;  // each removes itself from the set
        for (const auto& connection : connections) {
            connection->reset();
        }
        const auto handling = service_->handling;
        for (const auto& connection : handling) {
            connection->end_handler();
        }
    }

    void resume() {
        const auto connections = service_->connections;  // answering may remove some
        for (const auto& connection : connections) {
            connection->resume();
        }
    }

    void accept() {
        listener_.async_accept(
            [self = shared_from_this()](boost::system::error_code error, tcp::socket socket) {
                // A connection accepted just before `close` must not reach the handler, whose
                // cluster may no longer exist.
                if (!self->listener_.is_open()) {
                    return;
                }
                if (error) {
                    // Out of descriptors, or aborted by the client: continue.
                    if (error != asio::error::operation_aborted) {
                        self->accept();
                    }
                    return;
                }
                socket.set_option(tcp::no_delay(true), error);
                self->serve(std::move(socket));
                self->accept();
            });
    }

    /// A connection waits for a free worker. It is counted as open immediately, as it is for the
    /// client.
    void serve(tcp::socket socket) {
        auto connection = std::make_shared<HttpConnection>(std::move(socket), service_);
        service_->connections.insert(connection);
        SimulatedTraffic& traffic = service_->traffic;
        ++traffic.connections;
        traffic.open_at_most = std::max(traffic.open_at_most, ++traffic.open);
        if (service_->has_fault(Fault::Kind::reset_on_accept)) {
            service_->spend_fault();
            connection->reset();
        } else {
            service_->waiting.push_back(connection);
            service_->start_waiting();
        }
    }

    asio::io_context& context_;
    ReservedPort reserved_;
    tcp::acceptor listener_;
    bool wanted_ = false;
    std::shared_ptr<HttpService> service_ = std::make_shared<HttpService>();
};

HttpServer::HttpServer(asio::io_context& context, Handler handler)
    : HttpServer(context, [handler = std::move(handler)](const HttpRequest& request,
                                                         const HttpResponder& responder) {
          responder.reply(handler(request));
      }) {}

HttpServer::HttpServer(asio::io_context& context, DeferredHandler handler)
    : impl_(std::make_shared<Impl>(context, std::move(handler))) {}

HttpServer::~HttpServer() {
    impl_->close();
}

const HostPort& HttpServer::address() const {
    return impl_->reserved_.address();
}

void HttpServer::listen(bool on) {
    if (!on) {
        impl_->close();
    } else {
        impl_->wanted_ = true;
        impl_->update_listener();
    }
}

void HttpServer::hold(bool on) {
    impl_->service_->held = on;
    impl_->resume();
}

void HttpServer::fault(std::optional<Fault> fault) {
    impl_->service_->fault = std::move(fault);
    impl_->update_listener();
    impl_->resume();
}

void HttpServer::tls(std::shared_ptr<asio::ssl::context> context) {
    impl_->service_->tls = std::move(context);
}

void HttpServer::workers(std::size_t count) {
    impl_->service_->workers = count;
    impl_->service_->start_waiting();
}

bool HttpServer::is_blocked() const {
    const HttpService& service = *impl_->service_;
    return service.workers != 0 && service.handling.size() >= service.workers;
}

std::size_t HttpServer::queue_place() const {
    const HttpService& service = *impl_->service_;
    return is_blocked() ? service.handled + service.waiting.size() + 1 : 0;
}

bool HttpServer::has_reached(std::size_t place) const {
    return impl_->service_->handled >= place;
}

const SimulatedTraffic& HttpServer::traffic() const {
    return impl_->service_->traffic;
}

}  // namespace patroni::simulation
