#pragma once

#include "base/owning_process.hpp"
#include "simulator/clock.hpp"
#include "simulator/etcd/etcd_server.hpp"
#include "simulator/http/certificates.hpp"
#include "simulator/http/http_server.hpp"
#include "simulator/patroni/ha_loop.hpp"
#include "simulator/patroni/published_keys.hpp"
#include "simulator/patroni/rest_api.hpp"
#include "simulator/patroni/transitions.hpp"
#include "simulator/postgres_port.hpp"

#include <patroni/simulator.hpp>

#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/post.hpp>

#include <chrono>
#include <functional>
#include <future>
#include <map>
#include <memory>
#include <optional>
#include <stdexcept>
#include <string>
#include <string_view>
#include <thread>
#include <type_traits>

namespace patroni {

/// Runs the clock, the clusters and all servers on one thread.
///
/// The functions of `Simulator` are thread-safe. They pass their work to `run`, `change` or
/// `change_cluster` and wait for it, so no lock is needed. Call all other functions here on the
/// thread of the servers.
class [[gnu::visibility("hidden")]] Simulator::Impl {
public:
    struct Entry {
        struct Ports {
            simulation::HttpServer api;
            simulation::PostgresPort postgres;
        };
        simulation::ClusterState state;
        std::map<std::string, std::unique_ptr<Ports>, std::less<>> ports;
        std::unique_ptr<simulation::PublishedKeys> keys;
        std::unique_ptr<simulation::HaLoop> ha;
    };
    struct Found {
        Entry& entry;
        simulation::MemberState& member;
        simulation::HttpServer& api() const { return entry.ports.find(member.name)->second->api; }
    };

    Impl();
    ~Impl();
    Impl(const Impl&) = delete;
    Impl& operator=(const Impl&) = delete;

    const OwningProcess& owner() const noexcept { return owner_; }

    /// Runs the function on the thread of the servers and waits. Rethrows its exceptions.
    template <class Function>
    auto run(Function function) -> std::invoke_result_t<Function&> {
        if (owner_.is_inherited()) {
            throw std::logic_error("this Simulator belongs to the parent process");
        }
        std::packaged_task<std::invoke_result_t<Function&>()> task{std::move(function)};
        auto result = task.get_future();
        boost::asio::post(context_, [this, &task] {
            clock_.catch_up();
            task();
        });
        return result.get();
    }

    /// Applies external writes to the store, changes the member and publishes the cluster.
    void change(std::string_view name, const std::function<void(const Found&)>& function);
    void change_cluster(std::string_view scope,
                        const std::function<void(simulation::ClusterState&)>& function);

    /// `scope` may be empty if there is only one cluster. Throws std::invalid_argument.
    Entry& find_cluster(std::string_view scope);
    /// Accepts "name", or "scope/name" if two clusters have that name. Throws
    /// std::invalid_argument.
    Found find_member(std::string_view name);

    WallTime now() const { return clock_.wall(); }
    simulation::EtcdStore& store(SimulatedStore which) { return etcd_.store(which); }

    void open_ports(Entry& entry, simulation::MemberState& member);
    void begin(Entry& entry);
    void publish(Entry& entry);
    /// Adds `lag_rate` to the member's lag every second, until a new rate with another `number` is
    /// set.
    void grow_lag(Entry& entry, const std::string& name, unsigned number);

    /// Passes the time to clusters and stores, and ends expired keys.
    void pass();
    /// Wakes the members when a client writes to keys that Patroni watches.
    void listen_to(SimulatedStore which);
    /// Schedules an event every second, so that nothing is much delayed in real time.
    void beat();

    boost::asio::io_context context_{1};
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> work_{
        context_.get_executor()};
    simulation::Clock clock_{context_};
    simulation::EtcdServer etcd_{clock_};
    simulation::Certificates certificates_;
    std::optional<boost::asio::ip::udp::socket> name_server_;
    std::unique_ptr<simulation::HttpServer> etcd_port_;
    std::map<std::string, std::unique_ptr<Entry>, std::less<>> clusters_;
    OwningProcess owner_;
    std::thread thread_;
};

}  // namespace patroni
