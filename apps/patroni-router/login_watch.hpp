#pragma once

#include "patroni-router/login_reader.hpp"
#include "patroni-router/relay.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/types/callback.hpp>

#include <chrono>
#include <optional>
#include <string_view>

namespace patroni::router {

/// The longest time for which a login on a connected server holds its slot.
inline constexpr std::chrono::seconds k_login_limit{5};
/// For each response of the client. A driver needs milliseconds, even for SCRAM.
inline constexpr std::chrono::seconds k_client_turn_limit{1};

/// Reports when a login no longer needs its slot. A login that is too slow continues without it.
class LoginWatch final : public Relay::Tap {
public:
    enum class End { finished, too_slow };

    /// `greeting`: see LoginReader. `on_end` is not called within this call, and must destroy the
    /// watch.
    LoginWatch(boost::asio::io_context& context, std::string_view greeting,
               Callback<void(End)> on_end);

    void on_client_data(std::string_view bytes) override;
    void on_server_data(std::string_view bytes) override;
    const LoginReader& reader() const noexcept { return reader_; }

private:
    using Time = std::chrono::steady_clock::time_point;

    void on_progress();
    void start_timer();
    void end(End end);

    LoginReader reader_;
    Time deadline_ = std::chrono::steady_clock::now() + k_login_limit;
    std::optional<Time> client_deadline_;  ///< While the login waits for the client.
    transport::LoopTimer timer_;
    Callback<void(End)> on_end_;
};

}  // namespace patroni::router
