#include "simulation/docker_host.hpp"

#include "base/wall_now.hpp"
#include "simulation/member_host.hpp"
#include "simulator/patroni/rest_api.hpp"
#include "simulator/patroni/transitions.hpp"

#include <algorithm>

namespace patroni::many_clients {
namespace {

constexpr std::size_t k_first_port = 32768;

std::string registrator_key(const std::string& container, const std::string& port) {
    return "/postgres-" + port + "/docker:" + container + ":" + port;
}

}  // namespace

DockerHost::Deployment::Deployment(DockerHost& host, const SimulatedCluster& options)
    : cluster(simulation::make_cluster(options, host.clock_.wall())),
      keys(cluster, host.etcd_.store(cluster.store), host.etcd_.leases()),
      ha(cluster, host.clock_,
         {.write = [this, &host] { host.publish(*this); }, .read = [] { return false; }}) {
    cluster.automatic = cluster.has_exact_timing = true;
    cluster.time = host.clock_.time();
}

DockerHost::DockerHost(testing::VirtualWorld& world, const Scenario& scenario, Options options)
    : world_(world),
      scenario_(scenario),
      options_(options),
      clock_(wall_now(), [this](auto due) { world_.at(due, [this] { catch_up(); }); }),
      etcd_node_(world.port({"etcd", 2379}), {.request_cost = k_etcd_request_cost},
                 [this](const auto& request, const auto& responder) {
                     catch_up();
                     etcd_.answer(request, responder);
                 }) {
    etcd_.client_url("http://etcd:2379");
    clock_.when_time_passes([this] {
        etcd_.store(*scenario_.cluster.store).set_time(clock_.time());
        for (Deployment& deployment : deployments_) {
            deployment.cluster.time = clock_.time();
        }
    });
    every_second();
}

DockerHost::Deployment& DockerHost::create(const std::string& scope) {
    catch_up();
    SimulatedCluster options = scenario_.cluster;
    options.scope = scope;
    options.system_identifier = std::to_string(7000 + deployments_.size());
    Deployment& deployment = deployments_.emplace_back(*this, options);
    for (auto& member : deployment.cluster.members) {
        member.renewed = clock_.time();
        add_container(deployment, member);
    }
    settle_all(deployment.cluster);
    publish(deployment);
    deployment.ha.wake_all();
    return deployment;
}

void DockerHost::remove(Deployment& deployment) {
    for (auto& member : deployment.cluster.members) {
        stop(deployment, member);
    }
    deployment.is_deleted = true;
    simulation::EtcdStore& store = etcd_.store(deployment.cluster.store);
    const std::string prefix = deployment.cluster.prefix();
    if (deployment.cluster.store == SimulatedStore::etcd2) {
        store.erase_directory(prefix.substr(0, prefix.size() - 1),
                              simulation::EtcdChange::Action::remove);
        return;
    }
    const simulation::EtcdStore::Batch batch(store);
    for (const auto& [key, entry] : simulation::EtcdStore::Keys(store.entries())) {
        if (key.starts_with(prefix)) {
            store.remove(key);
        }
    }
}

void DockerHost::stop(Deployment& deployment, simulation::MemberState& member) {
    catch_up();
    Ports& ports = *std::ranges::find(ports_, member.api, &Ports::api);
    world_.after(options_.stale_time,
                 [this, name = name_of(*ports.container)] { unregister(name); });
    ports.container.reset();
    ports.patroni->set_killed(true);
    simulation::kill(deployment.cluster, member);
    deployment.ha.stop_renewing(member);
    publish(deployment);
}

void DockerHost::start(Deployment& deployment, simulation::MemberState& member) {
    catch_up();
    add_container(deployment, member);
    deployment.ha.boot(member);
}

const DockerHost::Container* DockerHost::at(const HostPort& postgres) const {
    const auto& container = std::ranges::find(ports_, postgres, &Ports::postgres)->container;
    return container && container->member->running() ? &*container : nullptr;
}

Seeds DockerHost::seeds() const {
    if (scenario_.source == Source::registrator) {
        return Seeds::registrator("etcd://etcd/postgres-8008").value();
    }
    const bool is_v2 = scenario_.cluster.store == SimulatedStore::etcd2;
    return Seeds::from_url(is_v2 ? "etcd://etcd" : "etcd3://etcd").value();
}

DockerHost::Ports& DockerHost::free_ports() {
    for (Ports& ports : ports_) {
        if (!ports.container) {
            return ports;
        }
    }
    const std::size_t first = k_first_port + 2 * ports_.size();
    Ports& ports = ports_.emplace_back();
    ports.api = {"docker", static_cast<std::uint16_t>(first)};
    ports.postgres = {"docker", static_cast<std::uint16_t>(first + 1)};
    for (const HostPort& address : {ports.api, ports.postgres}) {
        world_.port(address).latency = scenario_.latency;
        world_.port(address).firewall = [this, &ports](int) {
            packets_to_free_ports_ += ports.container ? 0 : 1;
            return MemberHost::Packets::pass;
        };
    }
    ports.patroni.emplace(world_.port(ports.api),
                          HttpProcess::Limits{.request_cost = k_plain_request_cost},
                          [this, &ports](const auto& request, const auto& responder) {
                              catch_up();
                              answer_rest(ports.container->deployment->ha, *ports.container->member,
                                          request, responder);
                          });
    return ports;
}

void DockerHost::add_container(Deployment& deployment, simulation::MemberState& member) {
    Ports& ports = free_ports();
    ports.container = {++last_container_, &deployment, &member};
    ports.patroni->set_killed(false);
    member.api = ports.api;
    member.postgres = ports.postgres;
    simulation::EtcdStore& store = etcd_.store(SimulatedStore::etcd2);
    store.put(registrator_key(name_of(*ports.container), "8008"), ports.api.text());
    store.put(registrator_key(name_of(*ports.container), "5432"), ports.postgres.text());
}

std::string DockerHost::name_of(const Container& container) const {
    if (options_.reuses_names) {
        return container.deployment->cluster.scope + "-" + container.member->name;
    }
    return "container" + std::to_string(container.number);
}

void DockerHost::unregister(const std::string& name) {
    const auto has_name = [&](const Ports& ports) {
        return ports.container && name_of(*ports.container) == name;
    };
    if (std::ranges::none_of(ports_, has_name)) {
        etcd_.store(SimulatedStore::etcd2).remove(registrator_key(name, "8008"));
        etcd_.store(SimulatedStore::etcd2).remove(registrator_key(name, "5432"));
    }
}

void DockerHost::publish(Deployment& deployment) {
    if (deployment.is_deleted) {
        return;
    }
    deployment.keys.publish();
    for (const Ports& ports : ports_) {
        testing::VirtualPort& port = world_.port(ports.postgres);
        if (at(ports.postgres) == nullptr) {
            port.close();
            continue;
        }
        port.listen([this](const auto& probe) {
            world_.after(k_postgres_probe_cost, [probe] {
                probe->send("N");
                probe->close();
            });
        });
    }
}

void DockerHost::catch_up() {
    clock_.advance(std::chrono::floor<simulation::SimulatedMoment>(world_.now()) - clock_.time());
}

void DockerHost::every_second() {
    etcd_.pass();
    clock_.after(1s, [this] { every_second(); });
}

}  // namespace patroni::many_clients
