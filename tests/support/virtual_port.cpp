#include "support/virtual_port.hpp"

#include "support/virtual_world.hpp"

#include <utility>

namespace patroni::testing {
namespace {

using Packets = VirtualPort::Packets;

/// Both delays double with each attempt.
constexpr std::chrono::seconds k_syn_retry{1};
constexpr std::chrono::milliseconds k_data_retry{200};

constexpr std::chrono::seconds k_keepalive_idle{6};
constexpr std::chrono::seconds k_keepalive_interval{3};
constexpr int k_keepalive_probes = 3;

}  // namespace

void VirtualSocket::send(std::string bytes) {
    transmit({Packet::Kind::data, std::move(bytes)});
}

void VirtualSocket::send_hello() {
    transmit({Packet::Kind::hello});
}

void VirtualSocket::send_end() {
    transmit({Packet::Kind::end});
}

void VirtualSocket::close() {
    send_end();
    forget();
}

void VirtualSocket::reset() {
    transmit({Packet::Kind::reset});
    forget();
}

void VirtualSocket::forget() {
    const auto self = shared_from_this();
    is_closed_ = true;
    on_change = nullptr;
    port_.open_.erase(number_);
}

void VirtualSocket::enable_keepalive() {
    if (!std::exchange(has_keepalive_, true)) {
        later(k_keepalive_idle, [this] { probe_peer(0); });
    }
}

void VirtualSocket::probe_peer(int unanswered) {
    if (is_closed_ || error || has_ended) {
        return;
    }
    if (unanswered == k_keepalive_probes) {
        return fail(std::errc::timed_out);
    }
    const Packets packets = port_.packets_of(client_);
    if (packets == Packets::drop) {
        return later(k_keepalive_interval, [this, unanswered] { probe_peer(unanswered + 1); });
    }
    const auto peer = peer_.lock();
    if (packets == Packets::reject || !peer || (peer->is_closed_ && peer->in_flight_.empty())) {
        return fail(std::errc::connection_reset);
    }
    later(k_keepalive_idle, [this] { probe_peer(0); });
}

void VirtualSocket::later(Duration delay, std::function<void()> work) {
    port_.world_.after(delay, [self = shared_from_this(), work = std::move(work)] { work(); });
}

void VirtualSocket::send_syn(Duration retry_delay) {
    if (is_closed_) {
        return;
    }
    const Packets packets = port_.packets_of(client_);
    if (packets == Packets::reject || (packets == Packets::pass && !port_.is_listening())) {
        return later(port_.latency, [this] { fail(std::errc::connection_refused); });
    }
    if (packets != Packets::pass || port_.is_full()) {
        return later(retry_delay, [this, retry_delay] { send_syn(2 * retry_delay); });
    }
    port_.admit(*this);
}

void VirtualSocket::transmit(Packet packet) {
    if (is_closed_ || error || (packet.kind == Packet::Kind::end && peer_.expired())) {
        return;
    }
    packet.arrival = port_.world_.now() + port_.latency;
    in_flight_.push_back(std::move(packet));
    if (in_flight_.size() == 1) {
        later(port_.latency, [this] { deliver(k_data_retry); });
    }
}

void VirtualSocket::deliver(Duration retry_delay) {
    const Packets packets = port_.packets_of(client_);
    const bool is_from_server = number_ != 0;
    if (packets == Packets::drop || (packets == Packets::reject && is_from_server)) {
        if (in_flight_.back().kind == Packet::Kind::reset) {  // A reset is sent only once.
            return in_flight_.clear();
        }
        return later(retry_delay, [this, retry_delay] { deliver(2 * retry_delay); });
    }
    const auto peer = peer_.lock();
    if (packets == Packets::reject || !peer || peer->is_closed_) {
        in_flight_.clear();
        return later(port_.latency, [this] { fail(std::errc::connection_reset); });
    }
    const Duration now = port_.world_.now();
    while (!in_flight_.empty() && in_flight_.front().arrival <= now) {
        peer->receive(in_flight_.front());
        in_flight_.pop_front();
    }
    if (!in_flight_.empty()) {
        later(in_flight_.front().arrival - now, [this] { deliver(k_data_retry); });
    }
    peer->notify();
}

void VirtualSocket::receive(const Packet& packet) {
    is_connected = true;
    received += packet.bytes;
    has_hello = has_hello || packet.kind == Packet::Kind::hello;
    has_ended = has_ended || packet.kind == Packet::Kind::end;
    if (packet.kind == Packet::Kind::reset) {
        error = std::make_error_code(std::errc::connection_reset);
    }
}

void VirtualSocket::fail(std::errc reason) {
    error = std::make_error_code(reason);
    notify();
}

void VirtualSocket::notify() {
    if (on_change) {
        const auto copy = on_change;  // It may close the socket.
        copy();
    }
}

void VirtualPort::listen(Accept accept) {
    accept_ = std::move(accept);
}

void VirtualPort::close() {
    accept_ = nullptr;
    queue_.clear();
    for (const auto& [number, socket] : std::exchange(open_, {})) {
        socket->reset();
    }
}

void VirtualPort::set_accepting(bool is_accepting) {
    is_accepting_ = is_accepting;
    accept_queued();
}

std::shared_ptr<VirtualSocket> VirtualPort::connect(int client) {
    auto socket = std::make_shared<VirtualSocket>(*this, client);
    world_.after(latency, [socket] { socket->send_syn(k_syn_retry); });
    return socket;
}

void VirtualPort::admit(VirtualSocket& client) {
    const auto server = std::make_shared<VirtualSocket>(*this, client.client_);
    server->is_connected = true;
    server->number_ = ++last_number_;
    server->peer_ = client.weak_from_this();
    client.peer_ = server;
    server->transmit({VirtualSocket::Packet::Kind::accepted});
    open_.emplace(server->number_, server);
    queue_.push_back(server);
    // The server sees the connection after the third packet of the handshake.
    world_.after(2 * latency, [this] { accept_queued(); });
}

void VirtualPort::accept_queued() {
    while (is_accepting_ && !queue_.empty()) {
        const auto socket = std::move(queue_.front());
        queue_.pop_front();
        accept_(socket);
        socket->notify();
    }
}

}  // namespace patroni::testing
