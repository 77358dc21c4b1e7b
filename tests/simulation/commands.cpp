#include "simulation/commands.hpp"

#include "base/logging.hpp"
#include "change_steps/changer.hpp"
#include "change_steps/session.hpp"
#include "change_steps/wait.hpp"
#include "client_config/known_members.hpp"

#include <cerrno>
#include <cstdlib>
#include <system_error>
#include <utility>

namespace patroni::many_clients {
namespace {

std::filesystem::path make_cache_directory() {
    std::string name = std::filesystem::temp_directory_path() / "simulation-XXXXXX";
    if (::mkdtemp(name.data()) == nullptr) {
        throw std::system_error(errno, std::system_category(), "cannot create " + name);
    }
    return name;
}

}  // namespace

std::string outcome_text(const Result<StatusReport>& report) {
    if (!report) {
        return "FAILS: " + report.error().message;
    }
    return report->clusters.empty() ? "no cluster" : to_line(report->clusters.front());
}

Commands::Commands(testing::VirtualWorld& world, VirtualThreads& threads, const Servers& servers,
                   const Scenario& scenario, Timeline trace, std::optional<int> traced_client)
    : world_(world),
      threads_(threads),
      servers_(servers),
      scenario_(scenario),
      trace_(trace),
      traced_client_(traced_client) {
    if (scenario.crowd && scenario.crowd->has_cache) {
        cache_ = make_cache_directory();
        environment_.variable = [this](const std::string& name) {
            return name == "XDG_CACHE_HOME" ? std::optional(cache_.string()) : std::nullopt;
        };
    }
}

Commands::~Commands() {
    if (!cache_.empty()) {
        std::error_code ignored;
        std::filesystem::remove_all(cache_, ignored);
    }
}

void Commands::start_crowd(Duration end) {
    const Duration delay = dice_.between(0s, 2 * scenario_.crowd->interval);
    if (world_.now() + delay > end) {
        return;
    }
    world_.after(delay, [this, end] {
        if (scenario_.crowd->has_waits && dice_.one_in(5)) {
            start_wait();
        } else {
            start_status();
        }
        start_crowd(end);
    });
}

void Commands::start_status() {
    testing::VirtualClient& process = world_.add_client();
    const int number = process.number;
    ClientOptions options;
    options.known = client_config::load_known_members(seeds(), environment_);
    options.partners.are_read = true;
    options.log = trace_of(number);
    auto on_result = [this, &process, number](const Result<StatusReport>& report) {
        note(number, "status: " + outcome_text(report));
        if (report) {
            client_config::save_known_members(seeds(), clients_.at(number).known(), environment_);
            on_report(number, *report);
        }
        process.runtime.post([this, number] { clients_.erase(number); });
    };
    process.run([&] {
        Client& client = clients_.try_emplace(number, process.runtime, seeds(), std::move(options))
                             .first->second;
        client.start_status(Client::default_timeout, std::move(on_result));
    });
}

void Commands::start_wait() {
    testing::VirtualClient& process = world_.add_client();
    const WaitFor task{.state = dice_.pick({WaitFor::State::primary, WaitFor::State::healthy})};
    const std::chrono::milliseconds timeout = dice_.pick({5s, 10s, 30s});
    threads_.start(process, [this, &process, task, timeout] { run_wait(process, task, timeout); });
}

/// `Maintenance::run` would create a Runtime that the world does not know.
void Commands::run_wait(testing::VirtualClient& process, const WaitFor& task,
                        std::chrono::milliseconds timeout) {
    MaintenanceOptions options{.member = {.log = trace_of(process.number)},
                               .known = client_config::load_known_members(seeds(), environment_)};
    options.load_known = [this](const Seeds&) {
        return client_config::load_known_members(seeds(), environment_);
    };
    options.save_known = [this](const Seeds&, const Known& known) {
        client_config::save_known_members(seeds(), known, environment_);
    };
    options.on_status = [this, &process](const Seeds&, const StatusReport& report) {
        on_report(process.number, report);
    };
    change_steps::Session session(
        seeds(), {.maintenance = std::move(options),
                  .run = {.scope = servers_.cluster().scope,
                          .timeout = timeout,
                          .stop = stopped_.get_token()},
                  .partners = {.are_read = task.state == WaitFor::State::healthy},
                  .runtime = std::shared_ptr<Runtime>(&process.runtime, [](Runtime*) {})});
    change_steps::Changer changer(session);
    const Result<ClusterStatus> reached = change_steps::wait_for(changer, task);
    note(process.number,
         "wait: " + (reached ? to_line(*reached) : "FAILS: " + reached.error().message));
}

Log Commands::trace_of(int client) const {
    if (client != traced_client_) {
        return {};
    }
    return trace_log([this](std::string_view line) { trace_.note("  " + std::string(line)); });
}

void Commands::note(int client, const std::string& text) const {
    trace_.note("  client " + std::to_string(client) + ", " + text);
}

}  // namespace patroni::many_clients
