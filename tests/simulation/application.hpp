#pragma once

#include "simulation/scenario.hpp"
#include "simulation/timeline.hpp"

#include <patroni/monitor.hpp>

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace patroni::many_clients {

/// How long the driver waits for a dead host.
constexpr Duration k_connect_timeout = 3s;
constexpr Duration k_stall_timeout = 15s;

/// The process of one client. Its pools share a Monitor.
class Application {
public:
    /// `trace` gets each step of each request.
    Application(testing::VirtualWorld& world, Timeline trace)
        : world_(world), trace_(trace), process_(world.add_client()) {}

    /// Called when the Monitor exists.
    std::vector<std::function<void()>> on_start;

    void start(const Seeds& seeds) {
        MonitorOptions options;
        const LogLevel level = trace_.out != nullptr ? LogLevel::trace : LogLevel::warning;
        options.log = {level, [this](const LogEvent& event) {
                           if (event.level == LogLevel::warning) {
                               ++warnings_;
                               note("WARNING " + event.message);
                           } else if (event.level == LogLevel::trace) {
                               note(event.message);
                           }
                       }};
        process_.run([&] {
            monitor_.emplace(process_.runtime, seeds, std::move(options));
            for (const auto& start_pool : on_start) {
                start_pool();
            }
        });
    }

    void after(Duration delay, Callback<void()> work) {
        world_.after(delay,
                     [this, work = std::move(work)]() mutable { process_.run(std::move(work)); });
    }

    void note(const std::string& line) const { trace_.note("  " + line); }

    Monitor& monitor() { return *monitor_; }
    testing::VirtualClient& process() { return process_; }
    int number() const { return process_.number; }
    int warnings() const { return warnings_; }
    Duration now() const { return world_.now(); }
    /// Clients with different phases also notice a wait that is shorter than a second.
    Duration phase() const { return number() * 381ms % 1s; }

private:
    testing::VirtualWorld& world_;
    Timeline trace_;
    testing::VirtualClient& process_;
    int warnings_ = 0;
    std::optional<Monitor> monitor_;
};

}  // namespace patroni::many_clients
