#include "simulation/servers.hpp"

#include "base/wall_now.hpp"
#include "simulation/control.hpp"
#include "simulation/dice.hpp"
#include "simulator/patroni/python_replies.hpp"
#include "simulator/patroni/rest_api.hpp"
#include "simulator/patroni/status_document.hpp"
#include "simulator/patroni/transitions.hpp"

#include <algorithm>
#include <utility>

namespace patroni::many_clients {
namespace {

using simulation::SimulatedMoment;

std::string text_of(PeerRequest request) {
    if (request == PeerRequest::status) {
        return "GET /patroni HTTP/1.1\r\n\r\n";
    }
    const std::string body = R"({"name":"","conn_url":"","api_url":""})";
    return "POST /failsafe HTTP/1.1\r\nContent-Length: " + std::to_string(body.size()) +
           "\r\n\r\n" + body;
}

std::string text_of(const ClusterState& cluster) {
    std::string text = "lock " + cluster.lock.value_or("free");
    for (const MemberState& member : cluster.members) {
        text += "; " + member.name + " ";
        text += member.alive ? state_word(member.state) : "dead";
        text += member.primary ? " primary" : "";
        text += cluster.failsafe_active(member) ? " failsafe" : "";
        text += member.action.empty() ? "" : " (" + member.action + ")";
    }
    return text;
}

ClusterState make_shaped_cluster(const Scenario& scenario, WallTime now) {
    const Shape& shape = scenario.shape;
    SimulatedCluster options = scenario.cluster;
    Value& tags = options.members[2].tags;
    tags = Value::object();
    if (shape.has_cascade) {
        tags.set("replicatefrom", options.members[1].name);
    }
    if (shape.apply_delay && shape.apply_delay->has_tags) {
        tags.set("nofailover", true);
        tags.set("noloadbalance", true);
    }
    if (shape.upstream != Upstream::none) {
        options.standby_of = HostPort{"upstream", 5432};
    }
    ClusterState cluster = simulation::make_cluster(options, now);
    cluster.automatic = cluster.has_exact_timing = true;
    cluster.publishes_https = scenario.has_tls;
    cluster.has_local_replication_login = shape.reports_timelines;
    if (scenario.has_failsafe_mode) {
        cluster.config.set("failsafe_mode", true);
    }
    const Value archive = Value::object({{"restore_command", "cp /archive/%f %p"}});
    if (shape.has_restore_command) {
        Value postgresql = *cluster.config.find("postgresql");
        postgresql.set("recovery_conf", archive);
        cluster.config.set("postgresql", std::move(postgresql));
    }
    if (shape.upstream == Upstream::archive) {
        cluster.config.set("standby_cluster", archive);
    }
    if (shape.is_paused) {
        cluster.config.set("pause", true);
    }
    apply_config(cluster);
    if (shape.sync != SimulatedSync::off) {
        set_sync(cluster, shape.sync);
    }
    return cluster;
}

}  // namespace

Servers::Servers(testing::VirtualWorld& world, const Scenario& scenario, Timeline timeline)
    : world_(world),
      scenario_(scenario),
      timeline_(timeline),
      clock_(wall_now(),
             [this](SimulatedMoment due) {
                 world_.at(due, [this] {
                     catch_up();
                     statuses_.clear();
                 });
             }),
      cluster_(make_shaped_cluster(scenario, clock_.wall())),
      keys_(cluster_, etcd_.store(cluster_.store), etcd_.leases()),
      ha_(cluster_, clock_, {.write = [this] { publish(); }, .read = [] { return false; }},
          std::bind_front(&Servers::query_peers, this)) {
    clock_.when_time_passes([this] {
        cluster_.time = clock_.time();
        etcd_.store(cluster_.store).set_time(clock_.time());
    });
    for (const char* host : {"etcd1", "etcd2", "etcd3"}) {
        add_etcd_node(host);
    }
    etcd_.client_url(scenario.has_etcd_tls ? "https://etcd1:2379" : "http://etcd1:2379");
    if (scenario.has_etcd_login) {
        etcd_.auth().require("app", "secret", "/");
        etcd_.password_checks().set_duration(
            std::chrono::floor<SimulatedMoment>(k_etcd_login_cost));
    }
    Dice dice(~scenario.seed);
    for (MemberState& member : cluster_.members) {
        add_host(member);
        const auto phase =
            std::chrono::floor<SimulatedMoment>(dice.between(0s, cluster_.loop_wait));
        clock_.at(phase, [this, name = member.name] { ha_.wake(*cluster_.find(name)); });
    }
    settle_all(cluster_);
    publish();
    every_second();
    write_wal();
}

void Servers::add_host(MemberState& member) {
    member.api = {member.name, 8008};
    member.postgres = {member.name, 5432};
    hosts_.try_emplace(member.name, world_, cluster_, member, scenario_.latency,
                       std::bind_front(&Servers::answer, this, member.name));
    if (scenario_.source == Source::registrator && hosts_.size() == cluster_.members.size()) {
        register_members(cluster_, "postgres", etcd_.store(SimulatedStore::etcd2));
    }
}

void Servers::add_etcd_node(const std::string& host) {
    testing::VirtualPort& port = world_.port({host, 2379});
    port.latency = scenario_.latency;
    port.backlog = 4096;
    port.firewall = [this](int client) {
        return is_behind_firewall(client) ? etcd_firewall_ : MemberHost::Packets::pass;
    };
    const HttpProcess::Limits limits{
        .handshake_cost = scenario_.has_etcd_tls ? k_etcd_request_cost : Duration(0),
        .request_cost = k_etcd_request_cost};
    etcd_nodes_.emplace_back(port, limits, [this](const auto& request, const auto& responder) {
        catch_up();
        etcd_.answer(request, responder);
    });
}

Seeds Servers::seeds() const {
    const std::string etcd = scenario_.has_etcd_tls
                                 ? "https://etcd1:2379,https://etcd2:2379,https://etcd3:2379"
                                 : "etcd1:2379,etcd2:2379,etcd3:2379";
    const char* urls =
        scenario_.has_tls ? "https://pg1:8008,https://pg2:8008,https://pg3:8008" : "pg1,pg2,pg3";
    switch (scenario_.source) {
        case Source::api:
            return Seeds::api(urls).value();
        case Source::members:
            return Seeds::members(urls).value();
        case Source::registrator:
            return Seeds::registrator("etcd://" + etcd + "/postgres-8008").value();
        case Source::etcd:
            break;
    }
    const auto make = cluster_.store == SimulatedStore::etcd2 ? Seeds::etcd2 : Seeds::etcd3;
    Seeds seeds = make(etcd, cluster_.scope).value();
    if (scenario_.has_etcd_login) {
        seeds.user = "app";
        seeds.password = Secret("secret");
    }
    return seeds;
}

bool Servers::is_healthy() const {
    return !cluster_.failover &&
           std::ranges::all_of(cluster_.members, [this](const MemberState& member) {
               return !member.hangs && member.has_key && member.action.empty() &&
                      (&member == cluster_.source() || cluster_.follows(member));
           });
}

bool Servers::has_working_watch(int client) const {
    return scenario_.source == Source::etcd && is_etcd_usable(client);
}

bool Servers::etcd_responds_within(Duration limit, int client) const {
    return is_etcd_usable(client) &&
           std::ranges::all_of(etcd_nodes_, [limit](const HttpProcess& node) {
               return node.would_respond_within(limit);
           });
}

bool Servers::is_etcd_usable(int client) const {
    const testing::VirtualPort& port = etcd_nodes_.front().port;
    return cluster_.store_decides && !port.certificate_fault &&
           port.firewall(client) == MemberHost::Packets::pass;
}

MemberHost::Packets Servers::api_packets(const MemberState& member, int client) const {
    return hosts_.at(member.name).patroni.port.firewall(client);
}

bool Servers::responds_within(Duration limit, const MemberState& member, int client) const {
    return api_packets(member, client) == MemberHost::Packets::pass &&
           hosts_.at(member.name).patroni.would_respond_within(limit);
}

bool Servers::is_trusted(const MemberState& member) const {
    return !hosts_.at(member.name).patroni.port.certificate_fault;
}

bool Servers::is_observable(const MemberState& member) const {
    const MemberHost& host = hosts_.at(member.name);
    // A supported number of clients must not overload it.
    const bool is_overloaded = scenario_.clients > k_supported_clients &&
                               !host.patroni.would_respond_within(k_check_timeout);
    return member.alive && member.has_key && !member.hangs && !host.patroni.is_slow() &&
           !is_overloaded && host.api_firewall == MemberHost::Packets::pass && is_trusted(member);
}

bool Servers::replays_promptly(const MemberState& standby) const {
    return !standby.replay_paused && workload_.delayed_bytes(standby) == 0 &&
           workload_.replay_of(standby) == Workload::Replay::normal;
}

bool Servers::receives_stream(const MemberState& replica) const {
    if (!cluster_.streaming(replica) || replica.receives_nothing()) {
        return false;
    }
    const MemberState* sender = cluster_.sender(replica);
    return sender == cluster_.source() || receives_stream(*sender);
}

std::string Servers::take_load_text() {
    std::string text;
    const auto add = [&](const std::string& name, const std::string& load) {
        text += load.empty() ? "" : " | " + name + load;
    };
    for (auto& [name, host] : hosts_) {
        add(name, host.patroni.load.take_text() + host.postgres_load.take_text());
    }
    for (HttpProcess& node : etcd_nodes_) {
        add("etcd", node.load.take_text());
    }
    return text;
}

void Servers::catch_up() {
    clock_.advance(std::chrono::floor<SimulatedMoment>(world_.now()) - clock_.time());
}

void Servers::every_second() {
    etcd_.pass();
    clock_.after(1s, [this] { every_second(); });
}

void Servers::write_wal() {
    workload_.write(cluster_, clock_.wall());
    if (on_write) {
        on_write();
    }
    clock_.after(workload_.interval(), [this] { write_wal(); });
}

void Servers::publish() {
    statuses_.clear();
    for (const MemberState& member : cluster_.members) {
        hosts_.at(member.name).follow(member);
    }
    if (cluster_.store_decides) {
        keys_.publish();
    }
    if (std::string state = text_of(cluster_); state != noted_state_) {
        noted_state_ = std::move(state);
        timeline_.note(noted_state_);
    }
    if (on_change) {
        on_change();
    }
}

void Servers::answer(const std::string& name, const simulation::HttpRequest& request,
                     const simulation::HttpResponder& responder) {
    catch_up();
    MemberState& member = *cluster_.find(name);
    if (request.method != "GET" || request.target != "/patroni") {
        statuses_.erase(name);
        return answer_rest(ha_, member, request, responder);
    }
    const auto [status, is_new] = statuses_.try_emplace(name);
    if (is_new) {
        status->second = simulation::Replies{clock_.wall()}.json(
            200, status_document(cluster_, member, clock_.wall()));
    }
    responder.reply(status->second);
}

void Servers::query_peers(const MemberState& sender, PeerRequest request,
                          const std::function<void()>& then) {
    if (request == PeerRequest::failsafe && !scenario_.has_failsafe_mode) {
        return then();
    }
    std::vector<std::string> peers;
    for (const MemberState& peer : cluster_.members) {
        const bool is_stepping_down = request == PeerRequest::status && cluster_.failover &&
                                      cluster_.failover->leader == peer.name;
        if (&peer != &sender && !is_stepping_down) {
            peers.push_back(peer.name);
        }
    }
    const auto results = std::make_shared<std::map<std::string, bool>>();
    const auto on_result = [this, request, then, results, count = peers.size(),
                            sent_at = world_.now()](const std::string& peer, bool has_responded) {
        catch_up();
        if (!has_responded && hosts_.at(peer).patroni.was_able_to_respond(sent_at)) {
            on_crowded_out(*cluster_.find(peer), request);
        }
        results->emplace(peer, has_responded);
        if (results->size() < count) {
            return;
        }
        for (const auto& [name, answers] : *results) {
            cluster_.find(name)->answers = answers;
        }
        then();
    };
    for (const std::string& peer : peers) {
        hosts_.at(peer).query(text_of(request), std::bind_front(on_result, peer));
    }
}

}  // namespace patroni::many_clients
