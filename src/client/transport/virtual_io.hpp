#pragma once

#include "transport/resolver.hpp"
#include "transport/stream.hpp"

#include <memory>
#include <system_error>

namespace patroni::transport {

/// Replaces the timers, the name resolution and the TCP connections of all event loops of a thread,
/// for a simulation. Such a loop opens no file descriptor. Proxies are not supported.
///
/// Each callback runs on `loop`, and never within the function that has received it.
class VirtualIo {
public:
    using Connected = Callback<void(std::error_code, std::unique_ptr<Stream>)>;

    /// nullptr outside a simulation.
    static VirtualIo* current() noexcept { return current_; }

    VirtualIo() noexcept { current_ = this; }
    virtual ~VirtualIo() { current_ = nullptr; }
    VirtualIo(const VirtualIo&) = delete;
    VirtualIo& operator=(const VirtualIo&) = delete;

    /// Calls `work` when `steady_now()` reaches `time`, unless `work` has been destroyed.
    virtual void call_at(boost::asio::io_context& loop, SteadyTime time,
                         std::weak_ptr<Callback<void()>> work) = 0;
    virtual std::shared_ptr<Resolver> make_resolver(boost::asio::io_context& loop) = 0;
    /// `done` is not called after a cancellation. The `handshake` of the stream stands for TLS.
    virtual Operation connect(boost::asio::io_context& loop,
                              const boost::asio::ip::tcp::endpoint& server, Connected done) = 0;

private:
    static inline thread_local VirtualIo* current_ = nullptr;
};

}  // namespace patroni::transport
