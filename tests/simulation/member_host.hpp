#pragma once

#include "simulation/http_process.hpp"
#include "simulator/patroni/cluster_state.hpp"

#include <functional>
#include <string>

namespace patroni::many_clients {

/// The processor time of Patroni 4.1 and PostgreSQL 15, as measured on real servers.
constexpr Duration k_handshake_cost = 4800us;
constexpr Duration k_tls_request_cost = 6900us;  ///< Includes the handshake.
constexpr Duration k_plain_request_cost = 1500us;
constexpr Duration k_postgres_probe_cost = 4100us;
constexpr Duration k_etcd_request_cost = 1900us;
constexpr Duration k_etcd_login_cost = 99ms;

/// The clients that a firewall affects. Members have a negative number.
inline bool is_behind_firewall(int client) {
    return client >= 0 && client % 2 == 0;
}

/// The ports of one member.
class MemberHost {
public:
    using Packets = testing::VirtualPort::Packets;

    MemberHost(testing::VirtualWorld& world, const simulation::ClusterState& cluster,
               const simulation::MemberState& member, Duration latency,
               simulation::HttpServer::DeferredHandler handler);

    /// Opens or closes the port of PostgreSQL.
    void follow(const simulation::MemberState& member);
    /// Sends the request of another member to this one, with `k_peer_timeout`.
    void query(const std::string& request, std::function<void(bool has_responded)> done);

    HttpProcess patroni;
    Load postgres_load;
    Packets api_firewall = Packets::pass;

private:
    void decline_probe(const std::shared_ptr<testing::VirtualSocket>& socket);

    testing::VirtualWorld& world_;
    testing::VirtualPort& postgres_;
    Duration postgres_busy_until_{0};
    bool has_tls_;
    bool is_dead_ = false;
};

}  // namespace patroni::many_clients
