// Sixty simulated clusters in real time with eighty failures and changes, and which of them cause
// an alert. `scripts/test day` runs it.
#include "base/wall_now.hpp"
#include "console/fleet/fleet_monitor.hpp"

#include <patroni/runtime.hpp>
#include <patroni/simulator.hpp>
#include <patroni/store.hpp>

#include <gmock/gmock.h>

#include <algorithm>
#include <chrono>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace {

using patroni::Simulator;
using patroni::Value;
using std::chrono::seconds;
using std::chrono::steady_clock;

constexpr seconds k_lasts{90};  // Longer than all alert delays.

/// `scope` has three members, ".1" to ".3" after its name; the first one is the leader at first.
using Happening = std::function<void(Simulator&, const std::string& scope)>;

struct Trouble {
    std::string name;  ///< Its clusters are named after it: "all_die-2".
    Happening begins;
    Happening ends = {};
    std::string call = {};  ///< The expected alert, and whether it ends.
    Value tags_of_replicas = {};
};

Happening with_each(void (Simulator::*act)(std::string_view)) {
    return [act](Simulator& sim, const std::string& scope) {
        for (const char* number : {".1", ".2", ".3"}) {
            (sim.*act)(scope + number);
        }
    };
}
Happening with(const char* number, void (Simulator::*act)(std::string_view)) {
    return [=](Simulator& sim, const std::string& scope) { (sim.*act)(scope + number); };
}
Happening silence(const char* number, bool on) {
    return [=](Simulator& sim, const std::string& scope) { sim.silence(scope + number, on); };
}
Happening lag(std::uint64_t bytes) {
    return [=](Simulator& sim, const std::string& scope) { sim.lag(scope + ".2", bytes); };
}
Happening maintenance(bool on) {
    return [=](Simulator& sim, const std::string& scope) { sim.maintenance(on, scope); };
}
void switch_over(Simulator& sim, const std::string& scope) {
    sim.promote(scope + (sim.leader(scope) == scope + ".2" ? ".3" : ".2"));
}
void want_synchronous_standby(Simulator& sim, const std::string& scope) {
    sim.sync_mode(patroni::SimulatedSync::sync, scope);
    sim.put(patroni::SimulatedStore::etcd3, "/service/" + scope + "/config",
            R"({"ttl":30,"loop_wait":10,"synchronous_mode":true,"synchronous_mode_strict":true})");
}
void free_lock(Simulator& sim, const std::string& scope) {
    sim.remove(patroni::SimulatedStore::etcd3, "/service/" + scope + "/leader");
}
void hang_leader(Simulator& sim, const std::string& scope) {
    sim.hang(scope + ".1");
    sim.silence(scope + ".1");
}

constexpr const char* k_planned = "all_die_as_planned";

std::vector<Trouble> troubles() {
    const Happening kill_first = with(".1", &Simulator::kill);
    const Happening start_first = with(".1", &Simulator::start);
    const Happening kill_all = with_each(&Simulator::kill);
    const Happening start_all = with_each(&Simulator::start);
    return {
        {"leader_dies", kill_first, start_first},
        {"switchover", switch_over},
        {"replica_dies", with(".3", &Simulator::kill), with(".3", &Simulator::start)},
        {"leader_dies_and_nobody_may_follow", kill_first, start_first, "no_leader, over",
         Value::object({{"nofailover", true}})},
        {"all_die", kill_all, start_all, "nobody_answered, over"},
        {k_planned, kill_all, start_all},
        {"postgres_crashes", with(".1", &Simulator::crash_postgres)},
        {"replica_is_silent", silence(".2", true), silence(".2", false)},
        // Load balancers and pools query its REST API, so they do not route writes to it.
        {"leader_is_silent", silence(".1", true), silence(".1", false), "leader_unseen, over"},
        {"leader_loses_store", with(".1", &Simulator::partition), with(".1", &Simulator::heal)},
        {"pause", maintenance(true), maintenance(false)},
        {"replica_lags", lag(std::uint64_t{3} << 30U), lag(0)},
        {"no_synchronous_standby",
         want_synchronous_standby,
         {},
         "writes_wait",
         Value::object({{"nosync", true}})},
        {"lock_is_deleted", free_lock},
        // Its open port shows the split brain first, and the alert keeps that kind.
        {"patroni_hangs", hang_leader, silence(".1", false), "unfenced_leader"},
    };
}

/// Records the begin and the end of each critical alert.
class Pager {
public:
    void update(const console::Alerts& alerts) {
        std::set<console::Alerts::Cause> firing;
        for (const auto& [cause, alert] : alerts.firing()) {
            if (alert.problem.severity == patroni::Severity::critical) {
                firing.insert(cause);
                pages_[cause.cluster] += firing_.contains(cause) ? "" : alert.problem.kind;
            }
        }
        for (const auto& cause : firing_) {
            pages_[cause.cluster] += firing.contains(cause) ? "" : ", over";
        }
        firing_ = std::move(firing);
    }
    const std::map<std::string, std::string>& pages() const { return pages_; }

private:
    std::set<console::Alerts::Cause> firing_;
    std::map<std::string, std::string> pages_;  ///< By cluster.
};

TEST(ConsoleDay, AlertsForTheRightProblems) {
    const auto kinds = troubles();
    Simulator sim;
    patroni::Runtime runtime;
    console::FleetMonitor fleet(runtime, [](const auto&, const auto*) {});
    std::multimap<seconds, std::function<void()>> plan;  // When, from the beginning on.
    std::map<std::string, std::string> expected;
    for (int number = 0; number < 60; ++number) {
        const Trouble& trouble = kinds[static_cast<std::size_t>(number) % kinds.size()];
        const std::string scope = trouble.name + "-" + std::to_string(number);
        const Value& tags = trouble.tags_of_replicas;
        sim.add_cluster({.scope = scope,
                         .patroni_version = number % 2 == 0 ? "4.1" : "3.3",
                         .members = {{scope + ".1"}, {scope + ".2", tags}, {scope + ".3", tags}},
                         .automatic_failover = true});
        const seconds begins{number};
        plan.emplace(begins, [&, scope] {
            if (trouble.name == k_planned) {
                fleet.add_planned_work(fleet.find(fleet.stores().front()->name(), scope).value(),
                                       {.user = "anna",
                                        .member = "",
                                        .until = patroni::wall_now() + std::chrono::minutes(10)});
            }
            trouble.begins(sim, scope);
        });
        if (trouble.ends) {
            plan.emplace(begins + k_lasts, [&, scope] { trouble.ends(sim, scope); });
        }
        if (!trouble.call.empty()) {
            expected[scope] = trouble.call;
        } else if (number < 30) {  // Later in the day there is a switchover, too.
            plan.emplace(begins + 2 * k_lasts, [&, scope] { switch_over(sim, scope); });
        }
    }
    ASSERT_GE(plan.size(), 80U);
    sim.run_real_time();
    fleet.add("eu1", patroni::Seeds::etcd3(sim.etcd().text()).value(), {}, "");
    fleet.start();
    runtime.run_for(seconds(5));
    ASSERT_EQ(fleet.rows().size(), 60U);
    ASSERT_THAT(fleet.events().all(), testing::IsEmpty()) << "all of them are healthy";

    const auto begin = steady_clock::now();
    Pager pager;
    const auto run_until = [&](steady_clock::time_point end) {
        while (steady_clock::now() < end) {
            runtime.run_for(std::chrono::milliseconds(100));
            pager.update(fleet.alerts().at("eu1"));
        }
    };
    for (const auto& [at, happens] : plan) {
        run_until(begin + at);
        happens();
    }
    run_until(steady_clock::now() + seconds(60));
    EXPECT_EQ(pager.pages(), expected);
}

}  // namespace
