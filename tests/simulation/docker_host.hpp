#pragma once

#include "simulation/http_process.hpp"
#include "simulator/etcd/etcd_server.hpp"
#include "simulator/patroni/ha_loop.hpp"
#include "simulator/patroni/published_keys.hpp"

#include <patroni/seeds.hpp>

#include <deque>
#include <optional>
#include <string>

namespace patroni::many_clients {

/// Clusters in containers, with registrator and one etcd. Each new container gets the lowest free
/// ports.
class DockerHost {
public:
    /// A cluster from its creation to its deletion. It stays in memory after that.
    struct Deployment {
        Deployment(DockerHost& host, const SimulatedCluster& options);

        simulation::ClusterState cluster;
        simulation::PublishedKeys keys;
        simulation::HaLoop ha;
        bool is_deleted = false;
    };
    struct Container {
        int number;  ///< Unique.
        Deployment* deployment;
        simulation::MemberState* member;
    };

    struct Options {
        Duration stale_time;  ///< registrator removes the keys this long after their container.
        bool reuses_names;    ///< The name of a container follows from its member, as with Compose.
    };

    DockerHost(testing::VirtualWorld& world, const Scenario& scenario, Options options);

    Deployment& create(const std::string& scope);
    /// Stops its containers, and deletes Patroni's keys.
    void remove(Deployment& deployment);
    void stop(Deployment& deployment, simulation::MemberState& member);
    /// Starts the member in a new container.
    void start(Deployment& deployment, simulation::MemberState& member);

    /// nullptr unless PostgreSQL is running there.
    const Container* at(const HostPort& postgres) const;
    Seeds seeds() const;
    /// From clients to the ports that had no container then.
    int packets_to_free_ports() const { return packets_to_free_ports_; }

private:
    struct Ports {
        HostPort api;
        HostPort postgres;
        std::optional<HttpProcess> patroni = {};
        std::optional<Container> container = {};
    };

    Ports& free_ports();
    void add_container(Deployment& deployment, simulation::MemberState& member);
    std::string name_of(const Container& container) const;
    void unregister(const std::string& name);
    void publish(Deployment& deployment);
    void catch_up();
    void every_second();

    testing::VirtualWorld& world_;
    const Scenario& scenario_;
    Options options_;
    simulation::Clock clock_;
    simulation::EtcdServer etcd_{clock_};
    HttpProcess etcd_node_;
    std::deque<Deployment> deployments_;
    std::deque<Ports> ports_;
    int last_container_ = 0;
    int packets_to_free_ports_ = 0;
};

}  // namespace patroni::many_clients
