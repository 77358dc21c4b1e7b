#include "patroni-router/relay.hpp"

#include <algorithm>
#include <optional>
#include <string_view>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <utility>

namespace patroni::router {
namespace {

/// Reads in one direction before other sessions get their turn.
constexpr int k_max_reads = 16;
/// ReadyForQuery outside of a transaction.
constexpr std::string_view k_ready_for_query{"Z\0\0\0\5I", 6};
constexpr std::string_view k_terminate{"X\0\0\0\4", 5};

/// Returns how many bytes the socket has accepted, or nullopt if the connection is broken.
std::optional<std::size_t> send_some(int socket, const char* bytes, std::size_t size) {
    const auto sent = ::send(socket, bytes, size, MSG_NOSIGNAL);
    if (sent >= 0) {
        return static_cast<std::size_t>(sent);
    }
    return would_block() ? std::optional<std::size_t>(0) : std::nullopt;
}

}  // namespace

Relay::Pair::Pair(Relay& relay, Descriptor client, Descriptor server, Bytes& bytes,
                  Callback<void(End)> on_end)
    : relay_(relay),
      client_(std::move(client)),
      server_(std::move(server)),
      up_{.from = client_.number(), .to = server_.number(), .bytes = bytes.to_servers},
      down_{.from = server_.number(), .to = client_.number(), .bytes = bytes.to_clients},
      on_end_(std::move(on_end)) {}

void Relay::Pair::on_event(int descriptor, std::uint32_t events) {
    const bool is_client = descriptor == up_.from;
    Flow& from_here = is_client ? up_ : down_;
    Flow& to_here = is_client ? down_ : up_;
    if ((events & EPOLLOUT) != 0 && !to_here.pending.empty()) {
        move(to_here, true);
    }
    if ((events & ~std::uint32_t{EPOLLOUT}) != 0) {
        move(from_here, (events & (EPOLLRDHUP | EPOLLHUP | EPOLLERR)) != 0);
    }
}

void Relay::Pair::move(Flow& flow, bool may_have_ended) {
    if (&flow == &up_ && on_end_ && may_send_ && !may_send_()) {
        constexpr std::chrono::milliseconds k_gate_interval{10};
        return relay_.continue_later(weak_from_this(), k_gate_interval);
    }
    for (int count = 0; count < k_max_reads; ++count) {
        if (flow.is_shut_down || !on_end_ || !send_pending(flow)) {
            return;
        }
        if (flow.is_over) {
            return shut_down(flow);
        }
        if (!forward(flow, may_have_ended)) {
            return;
        }
    }
    relay_.continue_later(weak_from_this(), std::chrono::milliseconds(0));
}

/// Returns true if nothing is pending. Otherwise an event follows when there is room.
bool Relay::Pair::send_pending(Flow& flow) {
    if (flow.pending.empty()) {
        return true;
    }
    const auto sent = send_some(flow.to, flow.pending.data(), flow.pending.size());
    if (!sent) {
        end(End::both);
        return false;
    }
    flow.pending.erase(0, *sent);
    if (!flow.pending.empty()) {
        return false;
    }
    std::string().swap(flow.pending);  // Frees the memory.
    return true;
}

void Relay::Pair::shut_down(Flow& flow) {
    flow.is_shut_down = true;
    if (up_.is_shut_down && down_.is_shut_down) {
        return end(End::both);
    }
    ::shutdown(flow.to, SHUT_WR);
    if (&flow == &down_) {
        end(End::server);
    }
}

/// Reads once. Returns true if there may be more to do.
bool Relay::Pair::forward(Flow& flow, bool may_have_ended) {
    auto& buffer = relay_.buffer_;
    const auto read = ::recv(flow.from, buffer.data(), buffer.size(), 0);
    if (read < 0) {
        if (!would_block()) {
            end(End::both);
        }
        return false;
    }
    const std::string_view data(buffer.data(), static_cast<std::size_t>(read));
    // PostgreSQL does not respond to Terminate.
    const bool is_terminate = &flow == &up_ && is_outside_transaction_ && data == k_terminate;
    ++received_count_;
    is_outside_transaction_ = &flow == &down_ && data.ends_with(k_ready_for_query);
    flow.is_over = data.empty() || is_terminate;
    flow.bytes += data.size();
    const auto sent = data.empty() ? 0 : send_some(flow.to, data.data(), data.size());
    if (!sent) {
        end(End::both);
        return false;
    }
    flow.pending.assign(data.substr(*sent));
    if (tap_ != nullptr) {
        show_to_tap(flow, data);
    }
    if (is_terminate && flow.pending.empty()) {
        end(End::both);
        return false;
    }
    return !flow.pending.empty() || flow.is_over || may_have_ended || data.size() == buffer.size();
}

void Relay::Pair::show_to_tap(const Flow& flow, std::string_view data) {
    if (&flow == &up_) {
        tap_->on_client_data(data);
    } else {
        tap_->on_server_data(data);
    }
}

/// The callback can drop the pair, so it is called last.
void Relay::Pair::end(End end) {
    if (end == End::server) {
        return on_end_(end);
    }
    if (auto on_end = std::exchange(on_end_, nullptr)) {
        on_end(end);
    }
}

void Relay::Pair::terminate() {
    std::array<char, 16384> buffer{};
    std::string last = std::move(down_.pending);
    const auto size = ::recv(down_.from, buffer.data(), buffer.size(), 0);
    last.append(buffer.data(), static_cast<std::size_t>(std::max<std::ptrdiff_t>(size, 0)));
    send_some(down_.to, last.data(), last.size());
    const linger reset{1, 0};
    ::setsockopt(down_.from, SOL_SOCKET, SO_LINGER, &reset, sizeof reset);
}

std::shared_ptr<Relay::Pair> Relay::start(Descriptor client, Descriptor server, Bytes& bytes,
                                          std::string to_client, Callback<void(End)> on_end) {
    std::shared_ptr<Pair> pair(
        new Pair(*this, std::move(client), std::move(server), bytes, std::move(on_end)));
    pair->is_outside_transaction_ = to_client.ends_with(k_ready_for_query);
    pair->down_.pending = std::move(to_client);
    poller_.hand_over(pair->up_.from, pair);
    poller_.hand_over(pair->up_.to, pair);
    return pair;
}

void Relay::continue_later(std::weak_ptr<Pair> pair, std::chrono::milliseconds delay) {
    unfinished_.push_back(std::move(pair));
    next_turn_.start(delay, [this] {
        for (const auto& unfinished : std::exchange(unfinished_, {})) {
            if (const auto next = unfinished.lock()) {
                next->move(next->up_, true);
                next->move(next->down_, true);
            }
        }
    });
}

}  // namespace patroni::router
