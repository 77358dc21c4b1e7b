#include "console/serve_command.hpp"

#include <patroni/simulator.hpp>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <stop_token>
#include <system_error>
#include <thread>
#include <utility>

namespace {

using patroni::SimulatedMember;
using patroni::Simulator;
using patroni::Value;

constexpr std::string_view k_usage =
    "usage: patctl-console-demo [OPTIONS of patctl serve]\n"
    "\n"
    "Runs patctl serve over forty simulated clusters inside this process. Some of them have\n"
    "problems. The pages may change every cluster. Open the link that it prints, and end it with\n"
    "Ctrl-C. The options are those of: patctl serve -h\n";

/// The simulated clusters end with the process, and so does their history.
class TemporaryState {
public:
    TemporaryState() {
        if (::mkdtemp(directory_.data()) == nullptr) {
            throw std::system_error(errno, std::generic_category(), directory_);
        }
    }
    ~TemporaryState() {
        std::error_code ignored;
        std::filesystem::remove_all(directory_, ignored);
    }
    TemporaryState(const TemporaryState&) = delete;
    TemporaryState& operator=(const TemporaryState&) = delete;

    void use_in(patroni::client_config::Environment& environment) const {
        environment.variable = [this, others = environment.variable](const std::string& name) {
            return name == "STATE_DIRECTORY" ? std::optional(directory_) : others(name);
        };
    }

private:
    std::string directory_ = std::filesystem::temp_directory_path() / "patctl-demo-XXXXXX";
};

/// The members of a cluster, named after it: "pay-1".
std::vector<SimulatedMember> members(const std::string& name, const Value& tags_of_others = {}) {
    std::vector<SimulatedMember> members{SimulatedMember(name + "-1")};
    for (const char* number : {"-2", "-3"}) {
        members.emplace_back(name + number, tags_of_others);
    }
    return members;
}

/// A split brain, some seconds after the start: Patroni on the old primary is hung, so another
/// member gets the expired lock.
void split(const std::stop_token& stop, Simulator& sim) {
    if (sim.wait_until([&] { return stop.stop_requested(); }, std::chrono::seconds(3))) {
        return;
    }
    sim.hang("ledger-1");
    sim.silence("ledger-1");
    sim.wait_until([&] { return stop.stop_requested() || !sim.leader("ledger"); });
    sim.put(patroni::SimulatedStore::etcd3, "/service/ledger/leader", "ledger-2");
    sim.silence("ledger-1", false);
}

/// The leader is down, and the other members have the tag nofailover.
void no_leader(Simulator& sim) {
    sim.add_cluster({.scope = "checkout",
                     .members = members("checkout", Value::object({{"nofailover", true}}))});
    sim.kill("checkout-1");
    sim.expire();
}

/// Every commit waits for a synchronous standby, and there is none.
void writes_wait(Simulator& sim) {
    sim.add_cluster(
        {.scope = "search", .members = members("search", Value::object({{"nosync", true}}))});
    sim.sync_mode(patroni::SimulatedSync::sync, "search");
    sim.put(patroni::SimulatedStore::etcd3, "/service/search/config",
            R"({"ttl":30,"loop_wait":10,"synchronous_mode":true,"synchronous_mode_strict":true})");
}

/// Problems that can wait.
void troubles(Simulator& sim) {
    sim.add_cluster({.scope = "payments", .members = members("payments")});
    sim.write(std::uint64_t{3} << 30U, "payments");
    sim.lag("payments-3", 0, std::uint64_t{2} << 30U);
    sim.add_cluster({.scope = "billing", .members = {"billing-1", "billing-2"}});
    sim.write(std::uint64_t{1} << 30U, "billing");
    sim.lag("billing-2", std::uint64_t{310} << 20U);
    sim.add_cluster({.scope = "crm", .members = members("crm")});
    sim.kill("crm-3");
    sim.add_cluster({.scope = "warehouse", .members = members("warehouse")});
    sim.maintenance(true, "warehouse");
    sim.add_cluster({.scope = "orders", .patroni_version = "3.3", .members = members("orders")});
    sim.pending_restart("orders-2");
}

}  // namespace

int main(int argc, char** argv) {
    // The console runs this program as patctl for doctor and postmortem.
    const std::vector<std::string> given(argv + (argc > 0 ? 1 : 0), argv + argc);
    if (!given.empty() && !given.front().starts_with('-')) {
        auto terminal = patctl::Terminal::of_process();
        return patctl::run(given, terminal, {});
    }
    if (std::ranges::count(given, "-h") + std::ranges::count(given, "--help") > 0) {
        patctl::Terminal::of_process().out(k_usage);
        return 0;
    }
    Simulator sim;
    sim.add_cluster({.scope = "ledger",
                     .members = members("ledger"),
                     .ttl = std::chrono::seconds(10),
                     .loop_wait = std::chrono::seconds(2),
                     .retry_timeout = std::chrono::seconds(3)});
    no_leader(sim);
    writes_wait(sim);
    troubles(sim);
    for (int number = 1; number <= 32; ++number) {
        const std::string name = "shop-" + std::to_string(100 + number).substr(1);
        sim.add_cluster({.scope = name, .members = members(name)});
    }
    sim.run_real_time();
    const std::jthread later([&](const std::stop_token& stop) { split(stop, sim); });
    std::vector<std::string> words{"serve", "--etcd3", sim.etcd().text()};
    words.emplace_back("--allow=switchover,failover,restart,reinit,pause,resume");
    words.insert(words.end(), given.begin(), given.end());
    const TemporaryState state;
    auto terminal = patctl::Terminal::of_process();
    state.use_in(terminal.environment);
    return patctl::run(words, terminal, {console::further_command()});
}
