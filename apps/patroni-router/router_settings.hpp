#pragma once

#include "daemon_support/listener.hpp"

#include <patroni/monitor.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/topology.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace patroni::router {

struct PortSettings {
    std::string name;   ///< "demo/primary".
    std::string scope;  ///< Clients are refused if the source has another one.
    std::vector<daemon_support::ListenAddress> listen;  ///< Empty: the port is only for drivers.
    Selector selector;
    std::chrono::milliseconds wait{30'000};
    /// Terminates the sessions on a replica a minute after its promotion.
    bool cut_promoted = false;

    HostPort address_of(const TopologyMember& member) const;
};

struct ClusterSettings {
    std::string name;
    Seeds seeds;
    MonitorOptions monitor;
    std::vector<PortSettings> ports;
    Value source;  ///< If it is equal, `seeds` and `monitor` are.
};

/// For each port.
struct Limits {
    std::size_t sessions = 10'000;
    std::size_t waiting = 1'000;
    std::size_t connects = 32;                ///< Concurrent logins.
    std::chrono::milliseconds drain{10'000};  ///< Time for sessions to end during a shutdown.
};

/// How a dead server is detected.
struct TcpSettings {
    std::chrono::milliseconds connect{1'000};
    std::chrono::seconds idle{5};      ///< Before the first keepalive probe.
    std::chrono::seconds interval{5};  ///< Between probes.
    int probes = 3;
    /// Must be shorter than Patroni's `ttl`, or sessions on a dead leader could outlive its lock.
    std::chrono::milliseconds user_timeout{20'000};
};

/// See Driver.
struct DriverSettings {
    std::string port;
    std::vector<std::string> exec;     ///< A program with its arguments.
    std::string haproxy;               ///< The socket of its runtime API.
    std::vector<std::string> servers;  ///< Of HAProxy: "backend/server".
    std::string master;                ///< The socket of HAProxy's master process.
    std::string pgbouncer = {};        ///< The console: "host=... port=...".
    std::string database = {};         ///< Of PgBouncer.
    std::string mark = {};             ///< A file that exists while the router has paused it.
    bool pauses_on_stop = true;        ///< After SIGTERM it stays paused until the next start.

    friend bool operator==(const DriverSettings&, const DriverSettings&) = default;
};

std::string default_control();
/// That of the service, and of root.
inline constexpr const char* k_service_control = "/run/patroni-router/control";

struct RouterSettings {
    std::string file;  ///< Empty without a patroni-router.yml.
    std::vector<ClusterSettings> clusters;
    Limits limits;
    TcpSettings tcp;
    std::optional<daemon_support::ListenAddress> status{{{"127.0.0.1", 8012}, ""}};
    std::string control = default_control();
    std::vector<DriverSettings> drivers;
    std::vector<std::string> warnings;  ///< Unknown keys in DCS sections.

    const PortSettings* find_port(const std::string& name) const;
};

/// The ports are those of Patroni's HAProxy example: 5000 for the primary, 5001 for replicas.
std::vector<PortSettings> default_ports(const std::string& cluster);

/// Also accepts Patroni's configuration file. Errors: config with file and line, unsupported.
Result<RouterSettings> read_router_file(const std::string& file);

}  // namespace patroni::router
