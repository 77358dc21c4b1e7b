#include "patroni-router/client_session.hpp"

#include "base/text.hpp"
#include "daemon_support/listener.hpp"
#include "patroni-router/port.hpp"

#include <algorithm>
#include <array>
#include <sys/socket.h>
#include <utility>

namespace patroni::router {
namespace {

using std::chrono::steady_clock;

constexpr std::chrono::seconds k_first_packet_limit{10};
/// Before another server is tried. Some are slow because they look up the names of clients.
constexpr std::chrono::seconds k_response_limit{5};
constexpr int k_max_closed = 3;
/// For the client to close its connection after the server.
constexpr std::chrono::seconds k_close_limit{5};

/// A greeting fits into the buffer of a new connection. The next read notices errors.
void send_all(const Descriptor& socket, std::string_view bytes) {
    ::send(socket.number(), bytes.data(), bytes.size(), MSG_NOSIGNAL);
}

}  // namespace

ClientSession::ClientSession(Port& port, Descriptor client)
    : port_(port), client_socket_(std::move(client)) {}

void ClientSession::start() {
    login_ = std::make_unique<Login>(port_.context());
    wait_for_request();
    port_.relay().poller().watch(client_socket_.number(), weak_from_this());
}

void ClientSession::on_event(int descriptor, std::uint32_t) {
    if (descriptor == client_socket_.number()) {
        read_client();
    } else if (descriptor == server_socket_.number()) {
        read_server();
    }
}

// ---------------------------------------------------------------- the client's request

void ClientSession::wait_for_request() {
    phase_ = Phase::first_packet;
    login_->timer.start(k_first_packet_limit, [this] { close(); });
}

void ClientSession::read_client() {
    std::array<char, 4096> buffer;
    while (phase_ != Phase::relaying && phase_ != Phase::ended) {
        const auto size = ::recv(client_socket_.number(), buffer.data(), buffer.size(), 0);
        if (size < 0 && would_block()) {
            return;
        }
        if (size <= 0) {
            return close();
        }
        on_client_data({buffer.data(), static_cast<std::size_t>(size)});
    }
}

void ClientSession::on_client_data(std::string_view bytes) {
    if (!login_->greeting.on_client_data(bytes)) {
        return close();
    }
    if (phase_ == Phase::responding) {
        send_all(server_socket_, bytes);
        if (watch_) {
            watch_->on_client_data(bytes);
        }
        start_response_timer();
    } else if (phase_ == Phase::refusing) {
        send_refusal();
    } else if (phase_ == Phase::first_packet) {
        on_request();
    }
}

void ClientSession::on_request() {
    switch (login_->greeting.request().kind) {
        case FirstPacket::Kind::incomplete:
            break;
        case FirstPacket::Kind::unknown:
            close();
            break;
        case FirstPacket::Kind::cancel:
            cancel_query();
            break;
        case FirstPacket::Kind::encryption_request:
        case FirstPacket::Kind::startup:
        case FirstPacket::Kind::tls:
            if (server_socket_.number() >= 0 && take_free_slot()) {
                return send_greeting();
            }
            request_server();
    }
}

void ClientSession::request_server() {
    drop_server();
    login_->requested_at = steady_clock::now();
    login_->deadline = login_->requested_at + port_.settings().wait;
    const FirstPacket asked = login_->greeting.request();
    if (asked.kind != FirstPacket::Kind::encryption_request || port_.logins().has_free_slot()) {
        return enqueue_login();
    }
    const std::string request = login_->greeting.client_data().substr(0, asked.size);
    if (!port_.encryption().may_be_refused(request)) {
        return enqueue_login();
    }
    phase_ = Phase::waiting;
    login_->timer.stop();
    port_.encryption().ask(request, [weak = weak_from_this()](bool is_refused) {
        if (const auto self = weak.lock(); self && self->phase_ == Phase::waiting) {
            self->on_encryption_probed(is_refused);
        }
    });
}

void ClientSession::on_encryption_probed(bool is_refused) {
    if (!is_refused) {
        return enqueue_login();
    }
    refuse_encryption();
    wait_for_request();
    on_request();
}

void ClientSession::refuse_encryption() {
    login_->greeting.restart();
    login_->greeting.on_server_data("N");
    send_all(client_socket_, login_->greeting.release_response());
}

/// The client's connection must not end before the servers have the request, or the client's next
/// statement could be cancelled.
void ClientSession::cancel_query() {
    drop_server();
    phase_ = Phase::cancelling;
    port_.cancel_query(
        login_->greeting.client_data(),
        std::shared_ptr<void>(nullptr, [self = shared_from_this()](void*) { self->close(); }));
}

// ---------------------------------------------------------------- the server's response

void ClientSession::send_greeting() {
    phase_ = Phase::responding;
    login_->greeting.restart();
    send_all(server_socket_, login_->greeting.client_data());
    watch_login();
    start_response_timer();
}

void ClientSession::watch_login() {
    if (!has_slot_) {
        return;
    }
    const auto on_end = [this](LoginWatch::End end) {
        if (end == LoginWatch::End::finished) {
            port_.logins().on_finished();
            port_.servers().on_login_ended(*server_, watch_->reader().is_server_full());
        }
        release_slot();
    };
    watch_ = std::make_unique<LoginWatch>(port_.context(), login_->greeting.client_data(), on_end);
}

void ClientSession::start_response_timer() {
    login_->timer.start(k_response_limit, [this] {
        release_slot();
        if (port_.servers().on_no_response(*server_)) {
            return retry("it does not respond");
        }
        login_->timer.start(std::max(login_->deadline, steady_clock::now()), [this] {
            refuse("no_answer", shown_word(server_->member) + " does not respond");
        });
    });
}

void ClientSession::read_server() {
    std::array<char, 16384> buffer;
    while ((phase_ == Phase::responding || phase_ == Phase::first_packet) &&
           server_socket_.number() >= 0) {
        const auto size = ::recv(server_socket_.number(), buffer.data(), buffer.size(), 0);
        if (size < 0 && would_block()) {
            return;
        }
        size > 0 ? on_server_data({buffer.data(), static_cast<std::size_t>(size)})
                 : on_server_closed();
    }
}

void ClientSession::on_server_data(std::string_view bytes) {
    if (watch_) {
        watch_->on_server_data(bytes);
    }
    Greeting& greeting = login_->greeting;
    switch (greeting.on_server_data(bytes)) {
        case Greeting::Verdict::incomplete:
            break;
        case Greeting::Verdict::unavailable:
            port_.servers().on_refused(*server_, "57P03");
            return retry("it is starting up or shutting down");
        case Greeting::Verdict::full:
            return on_server_full();
        case Greeting::Verdict::unencrypted:
            send_all(client_socket_, greeting.release_response());
            if (greeting.client_data().empty()) {
                wait_for_request();
            } else {
                watch_login();  // The server already has the next request.
            }
            break;
        case Greeting::Verdict::decided:
            start_relay();
    }
}

/// The monitor selects a full member again only if there is no other. The client then gets its
/// error.
void ClientSession::on_server_full() {
    port_.servers().on_full(*server_);
    const bool is_for_reads = port_.settings().selector.target != Selector::Target::primary;
    if (is_for_reads && steady_clock::now() < login_->deadline &&
        login_->full_members.insert(server_->member).second) {
        return retry("it has too many connections");
    }
    start_relay();
}

void ClientSession::on_server_closed() {
    if (phase_ == Phase::first_packet) {
        return drop_server();  // The client's next packet can go to another one.
    }
    if (login_->greeting.request().kind == FirstPacket::Kind::tls) {
        return close();  // This is how PostgreSQL before 17 refuses direct TLS.
    }
    if (++login_->closed_count >= k_max_closed) {
        return refuse("no_answer",
                      shown_word(server_->member) + " closes connections without a response");
    }
    port_.servers().on_refused(*server_, "");
    retry("it closed the connection without a response");
}

// ---------------------------------------------------------------- the session

void ClientSession::start_relay() {
    phase_ = Phase::relaying;
    ++port_.counters().sessions;
    port_.counters().waited.add(
        std::chrono::duration<double>(steady_clock::now() - login_->requested_at).count());
    pair_ = port_.relay().start(std::move(client_socket_), std::move(server_socket_),
                                port_.counters().bytes, login_->greeting.release_response(),
                                [this](Relay::End end) { on_relay_end(end); });
    pair_->set_tap(watch_.get());
    pair_->set_gate([&port = port_] { return port.may_forward(); });
    login_.reset();
}

void ClientSession::on_relay_end(Relay::End end) {
    if (server_ && watch_ && watch_->reader().may_hide_error()) {
        port_.servers().on_encrypted_login_failed(*server_);
    }
    if (server_ && !pair_->has_client_left()) {
        port_.servers().on_disconnected(*server_);
    }
    if (end == Relay::End::both) {
        return close();
    }
    server_ = nullptr;
    release_slot();
    close_timer_ = std::make_unique<transport::LoopTimer>(port_.context());
    close_timer_->start(k_close_limit, [this] { close(); });
}

bool ClientSession::has_lost_server() {
    return phase_ == Phase::relaying &&
           stall_detector_.is_stalled(pair_->server(), port_.setup().tcp.user_timeout);
}

bool ClientSession::terminate() {
    if (phase_ == Phase::responding || phase_ == Phase::waiting) {
        ++login_->attempts;
        retry("it no longer accepts writes");
    } else if (phase_ == Phase::first_packet) {
        drop_server();
    } else if (phase_ == Phase::relaying) {
        pair_->terminate();
        close();
        return true;
    }
    return false;
}

bool ClientSession::terminate_if_idle(const std::string& why) {
    if (phase_ != Phase::relaying || !pair_->is_idle()) {
        return false;
    }
    const std::string message = error_response("57P01", "patroni-router: " + why, "");
    ::send(pair_->client(), message.data(), message.size(), MSG_NOSIGNAL);
    close();
    return true;
}

void ClientSession::refuse(const std::string& reason, const std::string& why) {
    port_.on_refusal(reason, why);
    release_slot();
    phase_ = Phase::refusing;
    login_->refusal = why;
    login_->timer.start(k_first_packet_limit, [this] { close(); });
    send_refusal();
}

/// libpq only shows the error if its encryption request is answered with "N" first.
void ClientSession::send_refusal() {
    const FirstPacket asked = login_->greeting.request();
    if (asked.kind == FirstPacket::Kind::incomplete) {
        return;
    }
    if (asked.kind == FirstPacket::Kind::encryption_request) {
        refuse_encryption();
        return send_refusal();
    }
    const std::string& why = login_->refusal;
    const std::size_t line = why.find('\n');
    send_all(client_socket_, error_response("57P03", "patroni-router: " + why.substr(0, line),
                                            line == std::string::npos ? "" : why.substr(line + 1)));
    close();
}

void ClientSession::close() {
    if (std::exchange(phase_, Phase::ended) == Phase::ended) {
        return;
    }
    const auto self = shared_from_this();
    release_slot();
    if (login_) {
        login_->selection.cancel();
        login_->timer.stop();
    }
    client_socket_.close();
    pair_ = nullptr;
    drop_server();
    port_.remove(self);
}

std::string_view ClientSession::state() const noexcept {
    switch (phase_) {
        case Phase::first_packet:
            return "no request yet";
        case Phase::cancelling:
            return "cancelling a statement";
        case Phase::waiting:
            return "waiting";
        case Phase::responding:
        case Phase::relaying:
        case Phase::refusing:
        case Phase::ended:
            break;
    }
    return "closing";
}

std::string ClientSession::client() {
    const HostPort peer =
        daemon_support::peer_address(pair_ ? pair_->client() : client_socket_.number());
    return peer.host.empty() ? "" : peer.text();
}

}  // namespace patroni::router
