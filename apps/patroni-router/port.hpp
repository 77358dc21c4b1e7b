#pragma once

#include "patroni-router/driver.hpp"
#include "patroni-router/encryption_probe.hpp"
#include "patroni-router/login_queue.hpp"
#include "patroni-router/port_route.hpp"
#include "patroni-router/port_servers.hpp"
#include "patroni-router/port_sessions.hpp"
#include "patroni-router/relay.hpp"
#include "transport/loop_timer.hpp"

#include <patroni/monitor.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::router {

/// Connects the clients of some addresses to a member with the role that the settings name.
class Port {
public:
    using Log = std::function<void(const std::string&)>;

    Port(Relay& relay, std::shared_ptr<transport::Resolver> resolver, PortSetup setup, Log log);
    ~Port();
    Port(const Port&) = delete;
    Port& operator=(const Port&) = delete;

    void change(PortSetup setup);
    void accept(Descriptor client);
    /// Determines the route again.
    void update();
    /// See PortRoute::hold.
    void hold(bool on);
    std::size_t terminate_sessions(const std::string& name);
    void set_drivers(std::vector<std::shared_ptr<Driver>> drivers);

    const PortSetup& setup() const noexcept { return setup_; }
    const PortSettings& settings() const noexcept { return setup_.settings; }
    Monitor& monitor() const noexcept { return *setup_.monitor; }
    /// False on a port for writes after the router was frozen, until it knows the leader again.
    bool may_forward() const;
    const PortRoute& route() const noexcept { return route_; }
    std::chrono::seconds time_without_route() const;
    const std::vector<std::shared_ptr<Driver>>& drivers() const noexcept { return drivers_; }
    const PortCounters& counters() const noexcept { return counters_; }
    const PortSessions::Sessions& sessions() const noexcept { return sessions_.all(); }
    std::size_t waiting() const noexcept;

    // For its sessions.

    Relay& relay() const noexcept { return relay_; }
    boost::asio::io_context& context() const noexcept { return relay_.poller().context(); }
    PortRoute& route() noexcept { return route_; }
    PortServers& servers() noexcept { return servers_; }
    LoginQueue& logins() noexcept { return logins_; }
    EncryptionProbe& encryption() noexcept { return encryption_; }
    PortCounters& counters() noexcept { return counters_; }
    void cancel_query(const std::string& packet, const std::shared_ptr<void>& done);
    void on_refusal(const std::string& reason, const std::string& why);
    void remove(const std::shared_ptr<ClientSession>& session) { sessions_.remove(session); }

private:
    void start_events();
    void on_event(const TopologyEvent& event);
    void schedule_health_check();
    void terminate_stalled_sessions();
    void terminate_sessions_on_wrong_data();
    void terminate_hung_sessions(const PoolClear& hung);
    void wait_for_drivers();
    void revalidate_sessions();
    void log_change(const PortState& before);
    std::string released_clients() const;

    Relay& relay_;
    PortSetup setup_;
    Log log_;
    PortRoute route_{setup_};
    PortServers servers_;
    LoginQueue logins_{setup_, route_};
    EncryptionProbe encryption_{context(), servers_, route_};
    PortCounters counters_;
    PortSessions sessions_;
    std::vector<std::shared_ptr<Driver>> drivers_;
    transport::LoopTimer health_timer_;
    Operation events_;
    Operation driver_selection_;
    std::shared_ptr<const bool> is_listening_;  ///< Late events of an earlier monitor are ignored.
    bool needs_revalidation_ = false;           ///< Some sessions may be older than the monitor.
    std::chrono::steady_clock::time_point no_route_since_ = std::chrono::steady_clock::now();
    std::optional<std::chrono::steady_clock::time_point> lock_moved_at_;
    std::uint64_t refused_since_change_ = 0;
};

}  // namespace patroni::router
