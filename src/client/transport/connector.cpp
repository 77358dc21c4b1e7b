#include "transport/connector.hpp"

#include "base/host.hpp"
#include "base/system.hpp"
#include "transport/network_error.hpp"
#include "transport/tls_error.hpp"
#include "transport/tls_stream.hpp"

#include <array>
#include <cerrno>
#include <sstream>
#include <sys/socket.h>
#include <utility>

namespace patroni::transport {
namespace {

std::string in_ms(std::chrono::milliseconds limit) {
    return " in " + std::to_string(limit.count()) + " ms";
}

/// Unlike Asio's `open`, it sets close-on-exec. Otherwise a program that the application starts
/// would keep the connection open.
boost::system::error_code open_socket(boost::asio::ip::tcp::socket& socket,
                                      const boost::asio::ip::tcp& protocol) {
    Descriptor descriptor = open_stream_socket(protocol.family());
    if (descriptor.number() < 0) {
        return {errno, boost::system::system_category()};
    }
    boost::system::error_code ec;
    socket.assign(protocol, descriptor.number(), ec);
    if (!ec) {
        descriptor.release();
    }
    return ec;
}

/// A connection to a proxy always has a socket.
boost::asio::ip::tcp::socket take_socket(Stream& to_proxy) {
    return std::move(static_cast<SocketStream&>(to_proxy).socket());
}

}  // namespace

Connector::Connector(Environment environment, Origin origin, std::shared_ptr<TlsContext> tls)
    : environment_(std::move(environment)),
      origin_(std::move(origin)),
      tls_(std::move(tls)),
      is_at_proxy_(origin_.way != nullptr) {}

const HostPort& Connector::next_peer() const {
    return is_at_proxy_ ? origin_.way->address : origin_.address;
}

void Connector::start(Callback<void(Result<std::unique_ptr<Stream>>)> done) {
    done_ = std::move(done);
    const HostPort& address = next_peer();
    const std::string& host = is_at_proxy_ ? address.host : ip_or_host(origin_);
    if (const auto endpoint = numeric_endpoint(host, address.port)) {
        endpoints_ = {*endpoint};
        connect_next();
        return;
    }
    phase_ = Phase::resolving;
    environment_.deadline.begin_phase(name_limit.count() > 0 ? name_limit
                                                             : environment_.step_limit);
    trace("resolve ", address.host);
    pending_ = environment_.resolver->resolve(
        address.host, address.port, [self = shared_from_this()](Result<Endpoints> endpoints) {
            self->on_resolved(std::move(endpoints));
        });
}

void Connector::on_resolved(Result<Endpoints> endpoints) {
    if (phase_ != Phase::resolving) {
        return;
    }
    if (!endpoints) {
        finish(std::move(endpoints).error());
        return;
    }
    endpoints_ = *std::move(endpoints);
    connect_next();
}

void Connector::connect_next() {
    const auto& endpoint = endpoints_[next_++];
    phase_ = Phase::connecting;
    environment_.deadline.begin_phase(tcp_limit.count() > 0 ? tcp_limit : environment_.step_limit);
    if (environment_.trace) {
        trace("connect to ", address_text());
    }

    if (VirtualIo* io = VirtualIo::current()) {
        return connect_virtually(*io);
    }
    boost::system::error_code ec =
        open_socket(socket_.emplace(environment_.context), endpoint.protocol());
    if (ec) {
        address_failed(connect_error(ec, address_text()));
        return;
    }
    // Otherwise a request in two segments, and resuming a TLS 1.2 session, would wait 40 ms for a
    // delayed ACK.
    if (!sends_one_segment) {
        socket_->set_option(boost::asio::ip::tcp::no_delay(true), ec);
    }
    // The callback of an attempt that timed out still comes.
    socket_->async_connect(endpoint, [self = shared_from_this(), attempt = next_](auto result) {
        if (self->phase_ == Phase::connecting && self->next_ == attempt) {
            self->on_connected(result);
        }
    });
}

void Connector::connect_virtually(VirtualIo& io) {
    pending_.cancel();
    auto done = [this, self = shared_from_this()](std::error_code code,
                                                  std::unique_ptr<Stream> stream) {
        if (code) {
            return address_failed(connect_error(code, address_text()));
        }
        if (on_reached) {
            on_reached();
        }
        stream_ = std::move(stream);
        origin_.tls ? begin_handshake() : finish(std::move(stream_));
    };
    pending_ = io.connect(environment_.context, endpoints_[next_ - 1], std::move(done));
}

void Connector::on_connected(std::error_code code) {
    if (code) {
        address_failed(connect_error(code, address_text()));
    } else {
        on_tcp_ready();
    }
}

void Connector::address_failed(Error error) {
    trace("failed: ", error.message);
    socket_.reset();
    // "Unreachable" is the least useful error: often the host just has no IPv6.
    if (!best_error_ || error.kind != ErrorKind::unreachable) {
        best_error_ = std::move(error);
    }
    if (next_ < endpoints_.size() && !environment_.deadline.is_total_over()) {
        connect_next();
    } else {
        finish(*std::move(best_error_));
    }
}

void Connector::on_tcp_ready() {
    if (on_reached) {
        on_reached();
    }
    if (!is_at_proxy_) {
        on_host_ready();
    } else if (origin_.way->scheme == "https") {
        start_tls(origin_.way->address);
    } else {
        on_proxy_ready();
    }
}

void Connector::start_tls(const HostPort& peer) {
    auto below = std::exchange(stream_, nullptr);
    Socket socket = below ? take_socket(*below) : *std::move(socket_);
    stream_ = std::make_unique<TlsStream>(std::move(socket), tls_, peer, std::move(below));
    begin_handshake();
}

void Connector::begin_handshake() {
    phase_ = Phase::handshake;
    environment_.deadline.begin_phase(environment_.step_limit);
    continue_handshake();
}

void Connector::on_proxy_ready() {
    if (http_protocol::uses_forward_proxy(origin_)) {
        return on_host_ready();
    }
    auto tunnel = http_protocol::Tunnel::create(origin_);
    if (!tunnel) {
        return finish(std::move(tunnel).error());
    }
    trace("ask the proxy to connect to ", origin_.address.text());
    tunnel_ = *std::move(tunnel);
    phase_ = Phase::proxy_negotiation;
    // The proxy also resolves the name and tries its addresses.
    environment_.deadline.begin_phase(3 * environment_.step_limit);
    if (!stream_) {
        stream_ = std::make_unique<PlainStream>(*std::move(socket_));
    }
    negotiate_with_proxy();
}

void Connector::negotiate_with_proxy() {
    std::array<char, 4096> buffer{};
    for (;;) {
        const bool is_writing = !tunnel_->unsent().empty();
        const IoResult result = is_writing ? stream_->write_some(tunnel_->unsent())
                                           : stream_->read_some(buffer.data(), buffer.size());
        if (result.state == Io::want_read || result.state == Io::want_write) {
            return wait(result.state, &Connector::negotiate_with_proxy);
        }
        if (result.state != Io::done) {
            return fail(ErrorKind::reset, "it closed the connection without a response",
                        result.code);
        }
        if (is_writing) {
            tunnel_->sent(result.bytes);
            continue;
        }
        const auto is_open = tunnel_->receive({buffer.data(), result.bytes});
        if (!is_open) {
            return finish(is_open.error());
        }
        if (*is_open) {
            return on_host_ready();
        }
    }
}

void Connector::on_host_ready() {
    is_at_proxy_ = false;
    if (!origin_.tls) {
        if (!stream_) {
            stream_ = std::make_unique<PlainStream>(*std::move(socket_));
        }
        return finish(std::move(stream_));
    }
    if (stream_ && !stream_->may_hold_bytes()) {
        socket_ = take_socket(*stream_);
        stream_.reset();
    }
    start_tls(origin_.address);
}

void Connector::wait(Io direction, void (Connector::*next)()) {
    stream_->wait(direction, [self = shared_from_this(), phase = phase_, next] {
        if (self->phase_ == phase) {
            ((*self).*next)();
        }
    });
}

void Connector::continue_handshake() {
    const IoResult result = stream_->handshake();
    switch (result.state) {
        case Io::done:
            trace("TLS established");
            is_at_proxy_ ? on_proxy_ready() : finish(std::move(stream_));
            return;
        case Io::want_read:
        case Io::want_write:
            wait(result.state, &Connector::continue_handshake);
            return;
        case Io::eof:
        case Io::truncated:
        case Io::failed:
            on_handshake_failure(result);
            return;
    }
}

/// A server that uses plain HTTP closes the connection here.
void Connector::on_handshake_failure(const IoResult& result) {
    if (result.state != Io::failed) {
        finish(Error{.kind = ErrorKind::tls,
                     .message = "the server closed the connection during the TLS handshake: does "
                                "the port speak https?",
                     .tls_cause = TlsCause::not_tls});
    } else if (result.code.category() == tls_category()) {
        finish(stream_->tls_failure());
    } else {
        fail(ErrorKind::reset,
             "the connection was lost during the TLS handshake (" + result.code.message() + ")",
             result.code);
    }
}

void Connector::on_deadline() {
    const auto limit = environment_.deadline.phase_limit();
    switch (phase_) {
        case Phase::resolving:
            fail(ErrorKind::timeout,
                 "the host name " + next_peer().host + " was not resolved" + in_ms(limit));
            return;
        case Phase::connecting: {
            address_failed(
                Error{.kind = ErrorKind::timeout, .message = "no connection" + in_ms(limit)});
            return;
        }
        case Phase::handshake:
            finish(Error{.kind = ErrorKind::timeout,
                         .message = "no TLS handshake" + in_ms(limit) +
                                    ": the server is hung or busy, or does not use https",
                         .tls_cause = TlsCause::not_tls});
            return;
        case Phase::proxy_negotiation:
            fail(ErrorKind::timeout, "no response" + in_ms(limit) +
                                         " to the request for a connection to " +
                                         origin_.address.text());
            return;
        case Phase::idle:
        case Phase::ended:
            return;
    }
}

ErrorStep Connector::step() const noexcept {
    if (phase_ == Phase::resolving) {
        return ErrorStep::name;
    }
    return phase_ == Phase::handshake ? ErrorStep::tls : ErrorStep::tcp;
}

void Connector::fail(ErrorKind kind, std::string message, std::error_code code) {
    finish(Error{.kind = kind, .code = code, .message = std::move(message)});
}

/// The caller may start something else, or destroy this object, within `done`.
void Connector::finish(Result<std::unique_ptr<Stream>> result) {
    if (!result) {
        result.error().step = step();
    }
    if (!result && is_at_proxy_) {
        result.error().message.insert(0, "the proxy " + origin_.way->text() + ": ");
    }
    auto done = std::move(done_);
    cancel();
    if (done) {
        done(std::move(result));
    }
}

void Connector::cancel() {
    phase_ = Phase::ended;
    done_ = {};
    std::exchange(pending_, {}).cancel();
    socket_.reset();
    stream_.reset();
}

void Connector::trace(std::string_view step, std::string_view detail) {
    if (environment_.trace) {
        environment_.trace(std::string(step).append(detail));
    }
}

std::string Connector::address_text() const {
    std::ostringstream text;
    text << endpoints_[next_ - 1];
    return text.str();
}

}  // namespace patroni::transport
