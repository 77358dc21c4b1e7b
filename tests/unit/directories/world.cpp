#include "unit/directories/world.hpp"

namespace patroni::testing::directories {
namespace {

std::string api_key(const std::string& id) {
    return "/image-8008/" + id;
}

std::string postgres_key(const std::string& id) {
    return "/image-5432/" + id.substr(0, id.rfind(':')) + ":5432";
}

}  // namespace

World::World(const Scenario& scenario) : clusters_(scenario.clusters) {
    for (const auto& [cluster, plan] : clusters_) {
        add_cluster(cluster, plan);
    }
}

void World::apply(const Step& step) {
    if (step.kind == Step::Kind::expire_member_keys) {
        return expire_member_keys();
    }
    if (!containers_.contains(step.member)) {
        return;
    }
    if (step.kind == Step::Kind::expire) {
        unlist([&](const Registration& entry) { return entry.member == step.member; });
    } else if (step.kind == Step::Kind::expire_cluster) {
        unlist(
            [&](const Registration& entry) { return entry.member.cluster == step.member.cluster; });
    } else if (containers_.at(step.member).is_alive) {
        change_running(step);
    } else if (step.kind == Step::Kind::restart || step.kind == Step::Kind::move) {
        start(step);
    }
}

Seeds World::seeds() const {
    return Seeds::registrator("etcd://" + first_.etcd().text() + "/image-8008").value();
}

bool World::is_listed_alive(MemberId member) const {
    const Container& container = containers_.at(member);
    return container.is_alive && directory_.contains(container.registration.id);
}

std::optional<MemberId> World::member_at(const HostPort& api) const {
    for (const auto& [member, container] : containers_) {
        const bool has_port =
            container.registration.api.port == api.port || container.inner_api.port == api.port;
        if (container.is_alive && has_port) {
            return member;
        }
    }
    return std::nullopt;
}

std::optional<MemberId> World::member_with_id(const std::string& id) const {
    return ids_.contains(id) ? std::optional(ids_.at(id)) : std::nullopt;
}

std::optional<MemberId> World::lock_holder(std::size_t cluster) const {
    const ClusterPlan& plan = clusters_.at(cluster);
    const auto leader = (plan.repeats_scope ? second_ : first_).leader(plan.scope);
    for (MemberId member{.cluster = cluster}; containers_.contains(member); ++member.index) {
        if (member.patroni_name() == leader) {
            return member;
        }
    }
    return std::nullopt;
}

std::optional<MemberId> World::running_primary(std::size_t cluster) const {
    const auto leader = lock_holder(cluster);
    return leader && containers_.at(*leader).is_alive ? leader : std::nullopt;
}

std::string World::system_identifier(std::size_t cluster) {
    return std::to_string(7'700'000'000'000'000'000ULL + cluster);
}

Simulator& World::simulator(std::size_t cluster) {
    return clusters_.at(cluster).repeats_scope ? second_ : first_;
}

std::string World::simulated_name(MemberId member) const {
    return clusters_.at(member.cluster).scope + "/" + member.patroni_name();
}

std::string World::container_name(MemberId member) const {
    const ClusterPlan& plan = clusters_.at(member.cluster);
    if (plan.naming == Naming::equal) {
        return "patroni";
    }
    if (plan.naming == Naming::misleading) {
        return MemberId{.index = (member.index + 1) % plan.is_forwarded.size()}.patroni_name();
    }
    // These names sort in the opposite order of Patroni's names.
    return "box" + std::to_string(999 - first_ports(member));
}

void World::add_cluster(std::size_t cluster, const ClusterPlan& plan) {
    SimulatedCluster options{.scope = plan.scope,
                             .patroni_version = plan.version,
                             .members = {},
                             .system_identifier = system_identifier(cluster)};
    for (std::size_t index = 0; index < plan.is_forwarded.size(); ++index) {
        options.members.emplace_back(MemberId{.index = index}.patroni_name());
    }
    simulator(cluster).add_cluster(options);
    for (std::size_t index = 0; index < plan.is_forwarded.size(); ++index) {
        const MemberId member{.cluster = cluster, .index = index};
        containers_[member] = {
            .registration = {.member = member},
            .inner_api = simulator(cluster).api(simulated_name(member)),
            .inner_postgres = simulator(cluster).postgres(simulated_name(member)),
            .is_forwarded = plan.is_forwarded[index]};
        publish_ports(containers_[member], first_ports(member));
        list(member);
    }
}

void World::change_running(const Step& step) {
    Container& container = containers_.at(step.member);
    const auto is_own = [&](const Registration& entry) { return entry == container.registration; };
    switch (step.kind) {
        case Step::Kind::end:
            unlist(is_own);
            return kill(step.member);
        case Step::Kind::die:
            return kill(step.member);
        case Step::Kind::rename:
            unlist(is_own);
            ++container.host_changes;
            return list(step.member);
        case Step::Kind::refresh:
            return list(step.member);
        case Step::Kind::promote:
            return promote(step.member);
        default:
            return;
    }
}

void World::start(const Step& step) {
    Container& container = containers_.at(step.member);
    if (container.is_forwarded && ports_[step.ports].are_in_use) {
        return;
    }
    simulator(step.member.cluster).start(simulated_name(step.member));
    container.is_alive = true;
    container.has_member_key = true;
    if (step.kind == Step::Kind::move) {
        ++container.host_changes;
    }
    publish_ports(container, step.ports);
    list(step.member);
}

void World::kill(MemberId member) {
    Container& container = containers_.at(member);
    if (container.is_forwarded) {
        PublishedPorts& published = ports_.at(container.ports);
        published.api.close();
        published.postgres.close();
        published.are_in_use = false;
    }
    simulator(member.cluster).kill(simulated_name(member));
    container.is_alive = false;
}

void World::promote(MemberId member) {
    const auto leader = lock_holder(member.cluster);
    if (leader == member) {
        return;
    }
    simulator(member.cluster).promote(simulated_name(member));
    if (leader && !containers_.at(*leader).is_alive) {
        containers_.at(*leader).has_member_key = false;
    }
}

void World::expire_member_keys() {
    first_.expire();
    second_.expire();
    for (auto& [member, container] : containers_) {
        container.has_member_key = container.is_alive;
    }
}

void World::publish_ports(Container& container, std::size_t ports) {
    if (!container.is_forwarded) {
        container.registration.api = container.inner_api;
        container.postgres = container.inner_postgres;
        return;
    }
    PublishedPorts& published = ports_[ports];
    published.api.open(container.inner_api.port);
    published.postgres.open(container.inner_postgres.port);
    published.are_in_use = true;
    container.ports = ports;
    container.registration.api = published.api.address();
    container.postgres = published.postgres.address();
}

void World::list(MemberId member) {
    Container& container = containers_.at(member);
    Registration& entry = container.registration;
    const std::string host =
        "host" + std::to_string(first_ports(member)) + "-" + std::to_string(container.host_changes);
    entry.id = host + ":" + container_name(member) + ":8008";
    first_.put(SimulatedStore::etcd2, api_key(entry.id), entry.api.text());
    first_.put(SimulatedStore::etcd2, postgres_key(entry.id), container.postgres.text());
    directory_[entry.id] = entry;
    ids_[entry.id] = member;
}

void World::unlist(const std::function<bool(const Registration&)>& matches) {
    for (auto entry = directory_.begin(); entry != directory_.end();) {
        if (!matches(entry->second)) {
            ++entry;
            continue;
        }
        first_.remove(SimulatedStore::etcd2, api_key(entry->first));
        first_.remove(SimulatedStore::etcd2, postgres_key(entry->first));
        entry = directory_.erase(entry);
    }
}

}  // namespace patroni::testing::directories
