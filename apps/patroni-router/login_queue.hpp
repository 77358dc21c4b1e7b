#pragma once

#include "patroni-router/port_route.hpp"

#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>

namespace patroni::router {

class ClientSession;

/// Limits concurrent logins, because all clients reconnect at once after a failover. First come,
/// first served.
class LoginQueue {
public:
    LoginQueue(const PortSetup& setup, const PortRoute& route) : setup_(setup), route_(route) {}

    /// Returns false if too many clients are waiting already.
    bool enqueue(const std::shared_ptr<ClientSession>& session);
    /// Called before a login that does not wait for its turn.
    void begin() noexcept { ++active_; }
    void end();
    void start_next();
    bool has_free_slot() const noexcept {
        return !route_.is_held() && active_ < setup_.limits.connects && queue_.empty();
    }

    void on_finished() noexcept { ++finished_; }
    /// The number of logins that a server has accepted or refused in time.
    std::uint64_t finished() const noexcept { return finished_; }

private:
    const PortSetup& setup_;
    const PortRoute& route_;
    std::deque<std::weak_ptr<ClientSession>> queue_;
    std::size_t active_ = 0;
    std::uint64_t finished_ = 0;
};

}  // namespace patroni::router
