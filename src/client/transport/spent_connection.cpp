#include "transport/spent_connection.hpp"

#include <cerrno>
#include <chrono>
#include <memory>
#include <sys/socket.h>

namespace patroni::transport {
namespace {

/// More than a round trip between continents.
constexpr std::chrono::milliseconds k_reset_timeout{400};

bool send_byte(const Descriptor& socket) {
    return ::send(socket.number(), "\n", 1, MSG_DONTWAIT | MSG_NOSIGNAL) == 1;
}

bool is_reset(const Descriptor& socket) {
    return !send_byte(socket) && (errno == EPIPE || errno == ECONNRESET);
}

}  // namespace

void SpentConnection::check_port(HttpClient& http, Callback<void(bool is_reached)> done) {
    const auto socket = std::make_shared<Descriptor>(std::move(socket_));
    const bool is_sent = send_byte(*socket);  // An earlier reset says nothing about the present.
    http.wait(k_reset_timeout, [socket, is_sent, done = std::move(done)]() mutable {
        done(is_sent && is_reset(*socket));
    });
}

}  // namespace patroni::transport
