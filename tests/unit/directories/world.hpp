#pragma once

#include "unit/directories/forwarder.hpp"
#include "unit/directories/scenario.hpp"

#include <patroni/seeds.hpp>
#include <patroni/simulator.hpp>

#include <optional>

namespace patroni::testing::directories {

/// An entry of registrator's directory, and the member for which it was written.
struct Registration {
    MemberId member;
    std::string id = {};  ///< `HOST:CONTAINER:8008`
    HostPort api = {};

    friend auto operator<=>(const Registration&, const Registration&) = default;
};

struct Container {
    Registration registration;  ///< The latest one. The directory may lack it.
    HostPort postgres = {};
    HostPort inner_api = {};  ///< The address that Patroni publishes.
    HostPort inner_postgres = {};
    bool is_forwarded = false;
    bool is_alive = true;
    bool has_member_key = true;
    std::size_t ports = 0;
    std::size_t host_changes = 0;
};

/// Plays Docker and registrator for the clusters of a scenario, and has the truth about them.
class World {
public:
    explicit World(const Scenario& scenario);

    void apply(const Step& step);

    Seeds seeds() const;
    const std::map<std::size_t, ClusterPlan>& clusters() const { return clusters_; }
    const std::map<MemberId, Container>& containers() const { return containers_; }
    /// The entries by their ID, including stale ones.
    const std::map<std::string, Registration>& directory() const { return directory_; }
    /// True if the member is running, and its own key is in the directory.
    bool is_listed_alive(MemberId member) const;
    /// The member that responds at this address now.
    std::optional<MemberId> member_at(const HostPort& api) const;
    /// The member that has or had this registrator ID.
    std::optional<MemberId> member_with_id(const std::string& id) const;
    /// The holder of the leader lock, dead or alive.
    std::optional<MemberId> lock_holder(std::size_t cluster) const;
    std::optional<MemberId> running_primary(std::size_t cluster) const;
    static std::string system_identifier(std::size_t cluster);

private:
    struct PublishedPorts {
        Forwarder api;
        Forwarder postgres;
        bool are_in_use = false;
    };

    Simulator& simulator(std::size_t cluster);
    std::string simulated_name(MemberId member) const;
    std::string container_name(MemberId member) const;
    void add_cluster(std::size_t cluster, const ClusterPlan& plan);
    void change_running(const Step& step);
    void start(const Step& step);
    void kill(MemberId member);
    void promote(MemberId member);
    void expire_member_keys();
    void publish_ports(Container& container, std::size_t ports);
    void list(MemberId member);
    void unlist(const std::function<bool(const Registration&)>& matches);

    std::map<std::size_t, ClusterPlan> clusters_;
    Simulator first_;  ///< Its etcd also has the directory.
    Simulator second_;
    std::map<std::size_t, PublishedPorts> ports_;
    std::map<MemberId, Container> containers_;
    std::map<std::string, Registration> directory_;
    std::map<std::string, MemberId> ids_;
};

}  // namespace patroni::testing::directories
