#include "transport/spent_connection.hpp"

#include <chrono>

namespace patroni::transport {
namespace {

/// More than a round trip between continents.
constexpr std::chrono::milliseconds k_reset_timeout{400};

bool is_reset(std::error_code code) {
    return code == std::errc::broken_pipe || code == std::errc::connection_reset;
}

}  // namespace

void SpentConnection::check_port(HttpClient& http, Callback<void(bool is_reached)> done) {
    // An earlier reset says nothing about the present.
    const bool is_sent = !is_empty() && send_byte_() == std::error_code();
    http.wait(k_reset_timeout,
              [send_byte = std::move(send_byte_), is_sent, done = std::move(done)]() mutable {
                  done(is_sent && is_reset(send_byte()));
              });
}

}  // namespace patroni::transport
