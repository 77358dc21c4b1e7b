#include "simulator/simulator_impl.hpp"

#include "base/start_thread.hpp"

#include <stdexcept>
#include <utility>

namespace patroni {
namespace {

simulation::PostgresPort::State port_state(const simulation::MemberState& member) {
    using enum simulation::PostgresPort::State;
    if (!member.running()) {
        return stopped;
    }
    return member.postgres_hung_since ? hung : running;
}

}  // namespace

Simulator::Impl::Impl()
    : etcd_port_(std::make_unique<simulation::HttpServer>(
          context_, [this](const simulation::HttpRequest& request,
                           const simulation::HttpResponder& responder) {
              clock_.catch_up();
              etcd_.answer(request, responder);
          })) {
    etcd_.client_url("http://" + etcd_port_->address().text());
    etcd_port_->listen(true);
    listen_to(SimulatedStore::etcd2);
    listen_to(SimulatedStore::etcd3);
    clock_.when_time_passes([this] { pass(); });
    beat();
    thread_ = start_thread([this] { context_.run(); });
}

Simulator::Impl::~Impl() {
    run([this] {
        // All of this belongs to the thread of the servers.
        clock_.stop();
        clusters_.clear();
        etcd_port_.reset();
        name_server_.reset();
        work_.reset();
    });
    thread_.join();
}

/// Apply external writes first, so that the change is based on the current state.
void Simulator::Impl::change(std::string_view name,
                             const std::function<void(const Found&)>& function) {
    run([&] {
        const Found found = find_member(name);
        found.entry.ha->refresh();
        function(found);
        publish(found.entry);
    });
}

void Simulator::Impl::change_cluster(
    std::string_view scope, const std::function<void(simulation::ClusterState&)>& function) {
    run([&] {
        Entry& entry = find_cluster(scope);
        entry.ha->refresh();
        function(entry.state);
        publish(entry);
    });
}

void Simulator::Impl::pass() {
    for (auto& [scope, entry] : clusters_) {
        entry->state.time = clock_.time();
    }
    etcd_.pass();
}

void Simulator::Impl::listen_to(SimulatedStore which) {
    store(which).listen([this, which](const std::vector<simulation::EtcdChange>& changes) {
        for (auto& [scope, entry] : clusters_) {
            if (entry->state.store == which && !entry->keys->publishing()) {
                entry->ha->hear(changes);
            }
        }
    });
}

void Simulator::Impl::beat() {
    clock_.after(std::chrono::seconds(1), [this] { beat(); });
}

/// The HA loops access the DCS only through these two functions.
void Simulator::Impl::begin(Entry& entry) {
    entry.keys = std::make_unique<simulation::PublishedKeys>(entry.state, store(entry.state.store),
                                                             etcd_.leases());
    entry.ha = std::make_unique<simulation::HaLoop>(
        entry.state, clock_,
        simulation::HaLoop::Store{.write = [this, &entry] { publish(entry); },
                                  .read = [&entry] { return entry.keys->import(entry.state); }});
    if (!etcd_.has_quorum()) {
        entry.ha->store_lost();
    }
    publish(entry);
    entry.ha->wake_all();
}

/// Without a quorum no write is possible. The cluster is published when the quorum is back.
void Simulator::Impl::publish(Entry& entry) {
    for (const auto& member : entry.state.members) {
        if (const auto ports = entry.ports.find(member.name); ports != entry.ports.end()) {
            ports->second->postgres.set(port_state(member));
        }
    }
    if (etcd_.has_quorum()) {
        entry.keys->publish();
    }
}

void Simulator::Impl::open_ports(Entry& entry, simulation::MemberState& member) {
    // Capture the name, not a pointer: adding a member moves the others.
    auto handler = [this, &entry, name = member.name](const simulation::HttpRequest& request,
                                                      const simulation::HttpResponder& responder) {
        clock_.catch_up();
        entry.ha->refresh();
        simulation::answer_rest(*entry.ha, *entry.state.find(name), request, responder);
    };
    auto ports = std::unique_ptr<Entry::Ports>(new Entry::Ports{
        .api = {context_, handler}, .postgres = simulation::PostgresPort{context_}});
    member.api = ports->api.address();
    member.server = &ports->api;
    member.postgres = ports->postgres.address();
    // Since 3.3.9, 4.0.8 and 4.1.1, Patroni's REST API has five threads. Earlier versions have one
    // per connection.
    if (entry.state.patched(9, 8, 1)) {
        ports->api.workers(5);
    }
    ports->api.listen(true);
    entry.ports.emplace(member.name, std::move(ports));
}

Simulator::Impl::Entry& Simulator::Impl::find_cluster(std::string_view scope) {
    if (scope.empty() && clusters_.size() == 1) {
        return *clusters_.begin()->second;
    }
    const auto found = clusters_.find(scope);
    if (found == clusters_.end()) {
        throw std::invalid_argument("patroni::Simulator: no cluster '" + std::string(scope) + "'");
    }
    return *found->second;
}

Simulator::Impl::Found Simulator::Impl::find_member(std::string_view name) {
    Entry* holder = nullptr;
    simulation::MemberState* member = nullptr;
    for (auto& [scope, entry] : clusters_) {
        // "scope/name" selects a member whose name exists in two clusters.
        const bool qualified =
            name.size() > scope.size() && name.starts_with(scope) && name[scope.size()] == '/';
        simulation::MemberState* match =
            entry->state.find(qualified ? name.substr(scope.size() + 1) : name);
        if (match != nullptr) {
            if (member != nullptr) {
                throw std::invalid_argument("patroni::Simulator: two clusters have a member '" +
                                            std::string(name) + "': use \"scope/name\"");
            }
            holder = entry.get();
            member = match;
        }
    }
    if (member == nullptr) {
        throw std::invalid_argument("patroni::Simulator: no member '" + std::string(name) + "'");
    }
    return {*holder, *member};
}

}  // namespace patroni
