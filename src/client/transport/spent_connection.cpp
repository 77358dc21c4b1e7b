#include "transport/spent_connection.hpp"

#include <algorithm>
#include <chrono>
#include <vector>

namespace patroni::transport {
namespace {

/// More than a round trip between continents.
constexpr std::chrono::milliseconds k_reset_timeout{400};

bool is_reset(std::error_code code) {
    return code == std::errc::broken_pipe || code == std::errc::connection_reset;
}

}  // namespace

void SpentConnection::check_port(HttpClient& http, Callback<void(bool is_reached)> done) {
    std::vector<Callback<std::error_code()>> sent;
    for (auto* send_byte : {&send_byte_, &send_on_previous_}) {
        // An earlier reset says nothing about the present.
        if (auto taken = std::exchange(*send_byte, nullptr); taken && !taken()) {
            sent.push_back(std::move(taken));
        }
    }
    http.wait(k_reset_timeout, [sent = std::move(sent), done = std::move(done)]() mutable {
        done(std::ranges::any_of(sent, [](auto& send_byte) { return is_reset(send_byte()); }));
    });
}

}  // namespace patroni::transport
