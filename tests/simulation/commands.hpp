#pragma once

#include "client_config/environment.hpp"
#include "simulation/dice.hpp"
#include "simulation/servers.hpp"
#include "simulation/virtual_threads.hpp"

#include <patroni/client.hpp>
#include <patroni/maintenance.hpp>

#include <filesystem>
#include <functional>
#include <map>
#include <stop_token>
#include <string>

namespace patroni::many_clients {

std::string outcome_text(const Result<StatusReport>& report);

/// Starts `status` and `wait` as `patctl` does. Each run is a process of its own, which shares only
/// the files of the cache with the others.
class Commands {
public:
    /// `trace` gets each step of each request of `traced_client`.
    Commands(testing::VirtualWorld& world, VirtualThreads& threads, const Servers& servers,
             const Scenario& scenario, Timeline trace, std::optional<int> traced_client);
    ~Commands();
    Commands(const Commands&) = delete;
    Commands& operator=(const Commands&) = delete;

    std::function<void(int client, const StatusReport&)> on_report;

    /// One run, which fills the cache.
    void start_status();
    /// Starts commands at random moments, at the rate of the scenario, until this time.
    void start_crowd(Duration end);
    /// Interrupts the waits.
    void stop() { stopped_.request_stop(); }

private:
    void start_wait();
    void run_wait(testing::VirtualClient& process, const WaitFor& task,
                  std::chrono::milliseconds timeout);
    Seeds seeds() const { return servers_.seeds(); }
    Log trace_of(int client) const;
    void note(int client, const std::string& text) const;

    testing::VirtualWorld& world_;
    VirtualThreads& threads_;
    const Servers& servers_;
    const Scenario& scenario_;
    Timeline trace_;
    std::optional<int> traced_client_;
    Dice dice_{scenario_.seed << 12U};
    std::filesystem::path cache_;  ///< Empty if the commands have no cache.
    client_config::Environment environment_;
    std::map<int, Client> clients_;  ///< Of the running `status` commands.
    std::stop_source stopped_;
};

}  // namespace patroni::many_clients
