#pragma once

#include "base/clock.hpp"
#include "support/virtual_port.hpp"
#include "transport/virtual_io.hpp"

#include <patroni/runtime.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <string>

namespace patroni::testing {

/// A process in a VirtualWorld.
struct VirtualClient {
    int number = 0;  ///< The first one is 0.
    Runtime runtime;

    /// Calls `work` on the loop, and then everything that it posts.
    void run(Callback<void()> work);
};

/// While it exists, the library runs in virtual time on this thread, without sockets:
///
///     VirtualWorld world;
///     world.port({"pg1", 8008}).listen([](const auto& connection) { ... });
///     Monitor monitor(world.add_client().runtime, Seeds::api("http://pg1:8008").value());
///     world.run_for(std::chrono::minutes(5));
///
/// Computing takes no time. The same seed gives the same run. Destroy the objects of the library
/// before the world, and call none of their blocking functions.
class VirtualWorld final : private transport::VirtualIo {
public:
    using Duration = std::chrono::nanoseconds;

    explicit VirtualWorld(std::uint32_t seed = 1);
    ~VirtualWorld() override;

    /// The time since the start.
    Duration now() const { return now_; }
    /// `wall_now()` continues from this date.
    void set_wall(WallTime wall);

    /// Events of the same time run in the order of these calls. An event that calls the library
    /// must do so within `VirtualClient::run`.
    void at(Duration time, Callback<void()> event);
    void after(Duration delay, Callback<void()> event) { at(now_ + delay, std::move(event)); }
    /// Runs what was posted to the clients, and then the events up to and including `time`.
    void run_until(Duration time);
    void run_for(Duration time) { run_until(now_ + time); }

    VirtualClient& add_client();
    /// Creates the port if necessary. The host is an IP address, or a name that can be resolved
    /// from now on. All other ports refuse connections.
    VirtualPort& port(const HostPort& address);

private:
    class Names;

    void call_at(boost::asio::io_context& loop, transport::SteadyTime time,
                 std::weak_ptr<Callback<void()>> work) override;
    std::shared_ptr<transport::Resolver> make_resolver(boost::asio::io_context& loop) override;
    Operation connect(boost::asio::io_context& loop, const boost::asio::ip::tcp::endpoint& server,
                      Connected done) override;
    VirtualPort& port_at(const boost::asio::ip::tcp::endpoint& endpoint);
    void move_to(Duration time);

    Duration now_{0};
    WallTime wall_start_;
    VirtualTime clocks_;
    std::multimap<Duration::rep, Callback<void()>> events_;
    std::map<std::string, boost::asio::ip::address> addresses_;
    std::map<boost::asio::ip::tcp::endpoint, VirtualPort> ports_;
    std::deque<VirtualClient> clients_;
    std::map<const boost::asio::io_context*, VirtualClient*> client_of_loop_;
};

}  // namespace patroni::testing
