#include "simulation/member_host.hpp"

#include <algorithm>
#include <utility>

namespace patroni::many_clients {
namespace {

/// An assumption. Unlike Patroni, PostgreSQL has a process for each connection.
constexpr int k_postgres_processors = 4;

HttpProcess::Limits patroni_limits(const simulation::ClusterState& cluster) {
    const int threads = cluster.patched(9, 8, 1) ? 5 : 0;
    if (cluster.publishes_https) {
        return {threads, k_handshake_cost, k_tls_request_cost - k_handshake_cost};
    }
    return {threads, 0s, k_plain_request_cost};
}

}  // namespace

MemberHost::MemberHost(testing::VirtualWorld& world, const simulation::ClusterState& cluster,
                       const simulation::MemberState& member, Duration latency,
                       simulation::HttpServer::DeferredHandler handler)
    : patroni(world.port(member.api), patroni_limits(cluster), std::move(handler)),
      world_(world),
      postgres_(world.port(member.postgres)),
      has_tls_(cluster.publishes_https) {
    patroni.port.latency = postgres_.latency = latency;
    postgres_.firewall = [this](int) { return is_dead_ ? Packets::drop : Packets::pass; };
    patroni.port.firewall = [this](int client) {
        if (is_dead_) {
            return Packets::drop;
        }
        return is_behind_firewall(client) ? api_firewall : Packets::pass;
    };
}

void MemberHost::follow(const simulation::MemberState& member) {
    is_dead_ = !member.alive;
    if (member.running()) {
        postgres_.listen([this](const auto& socket) { decline_probe(socket); });
    } else {
        postgres_.close();
    }
}

void MemberHost::decline_probe(const std::shared_ptr<testing::VirtualSocket>& socket) {
    postgres_busy_until_ = std::max(postgres_busy_until_, world_.now()) +
                           k_postgres_probe_cost / k_postgres_processors;
    ++postgres_load.requests["postgres"];
    postgres_load.worst_wait =
        std::max(postgres_load.worst_wait, postgres_busy_until_ - world_.now());
    const Duration done_at = std::max(postgres_busy_until_, world_.now() + k_postgres_probe_cost);
    world_.at(done_at, [socket] {
        socket->send("N");
        socket->close();
    });
}

void MemberHost::query(const std::string& request, std::function<void(bool)> done) {
    const auto socket = patroni.port.connect(-1);
    const auto finish = [weak = std::weak_ptr(socket), done = std::move(done)] {
        if (const auto open = weak.lock(); open && !open->is_closed()) {
            open->close();
            done(!open->received.empty());
        }
    };
    socket->on_change = [this, &own = *socket, request, finish] {
        if (own.error || own.has_ended || !own.received.empty()) {
            finish();
        } else if (has_tls_ && !own.has_hello) {
            own.send_hello();
        } else {
            own.send(request);
        }
    };
    // This event owns the socket.
    world_.after(k_peer_timeout, [socket, finish] { finish(); });
}

}  // namespace patroni::many_clients
