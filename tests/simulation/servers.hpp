#pragma once

#include "simulation/member_host.hpp"
#include "simulation/timeline.hpp"
#include "simulation/workload.hpp"
#include "simulator/etcd/etcd_server.hpp"
#include "simulator/patroni/ha_loop.hpp"
#include "simulator/patroni/published_keys.hpp"

#include <patroni/seeds.hpp>

#include <deque>
#include <functional>
#include <map>
#include <string>

namespace patroni::many_clients {

using simulation::ClusterState;
using simulation::MemberState;
using PeerRequest = simulation::HaLoop::PeerRequest;

inline bool accepts_writes(const MemberState& member) {
    return member.running() && member.primary;
}

/// The Patroni and the three etcd nodes of simulator/, on the ports of a VirtualWorld. A member's
/// name is its host name.
class Servers {
public:
    Servers(testing::VirtualWorld& world, const Scenario& scenario, Timeline timeline);

    /// Called after anything may have changed in `cluster()`.
    std::function<void()> on_change;
    /// Called after the primary has written WAL.
    std::function<void()> on_write;
    /// Called when only its clients have kept a member from responding to another one.
    std::function<void(const MemberState&, PeerRequest)> on_crowded_out;

    const ClusterState& cluster() const { return cluster_; }
    /// True if all members are running, and the replicas follow the primary.
    bool is_healthy() const;
    bool has_working_watch(int client) const;
    bool etcd_responds_within(Duration limit, int client) const;
    /// What happens to the client's packets to the member's REST API.
    MemberHost::Packets api_packets(const MemberState& member, int client) const;
    /// True if a request of the client to the member's REST API would get a response in time.
    bool responds_within(Duration limit, const MemberState& member, int client) const;
    /// False if the clients refuse the certificate of its REST API.
    bool is_trusted(const MemberState& member) const;
    /// True if the member has a key, and no incident keeps clients from querying its Patroni.
    bool is_observable(const MemberState& member) const;
    /// True if WAL flows from the leader to the replica, also through a cascade.
    bool receives_stream(const MemberState& replica) const;
    bool replays_promptly(const MemberState& standby) const;
    Seeds seeds() const;

    /// Begins or ends the incident.
    void set(const Incident& incident, bool is_active);
    /// Returns the requests since the last call.
    std::string take_load_text();

private:
    // servers.cpp
    bool is_etcd_usable(int client) const;
    void add_host(MemberState& member);
    void add_etcd_node(const std::string& host);
    void catch_up();
    void every_second();
    void write_wal();
    void publish();
    void answer(const std::string& member, const simulation::HttpRequest& request,
                const simulation::HttpResponder& responder);
    void query_peers(const MemberState& sender, PeerRequest request,
                     const std::function<void()>& then);

    // incidents.cpp
    bool is_target(const MemberState& member, Incident::Target target) const;
    void set_on_member(MemberState& member, Incident::Kind kind, bool is_active);
    void set_dcs_outage(const Incident& incident, bool is_active);
    void set_dcs_certificate(std::optional<TlsCause> fault);
    void restart_patroni(MemberState& member);
    void set_on_replication(MemberState& member, Incident::Kind kind, bool is_active);
    void rebuild_with_followers(MemberState& member);
    void restore_primary(MemberState& primary);
    void request_switchover(const Incident& incident);

    testing::VirtualWorld& world_;
    const Scenario& scenario_;
    Timeline timeline_;
    simulation::Clock clock_;
    simulation::EtcdServer etcd_{clock_};
    ClusterState cluster_;
    simulation::PublishedKeys keys_;
    simulation::HaLoop ha_;
    Workload workload_{scenario_};
    std::map<std::string, MemberHost> hosts_;
    std::deque<HttpProcess> etcd_nodes_;
    MemberHost::Packets etcd_firewall_ = MemberHost::Packets::pass;
    /// The responses to `GET /patroni`, until the next event of `clock_` or another request.
    std::map<std::string, simulation::HttpReply> statuses_;
    std::string noted_state_;
};

}  // namespace patroni::many_clients
