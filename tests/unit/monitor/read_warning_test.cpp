#include <patroni/monitor.hpp>
#include <patroni/simulator.hpp>

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <chrono>
#include <string>
#include <thread>

namespace patroni::testing {
namespace {

using namespace std::chrono_literals;

TEST(ReadsOnTheLeader, AreLoggedOnceForEachIncident) {
    Simulator sim({.time = SimulatedTime::real});
    sim.add_cluster({.members = {"pg1", "pg2"}});
    std::atomic<int> warnings = 0;
    MonitorOptions options;
    options.log = {LogLevel::warning, [&](const LogEvent& event) {
                       const std::string text(event.message);
                       if (text.find("go to the leader pg1, because pg2") != std::string::npos) {
                           ++warnings;
                       }
                   }};
    Monitor monitor(Seeds::etcd3(sim.etcd().text(), "batman").value(), options);
    const auto reader_after = [&](int seconds) {
        std::string name;
        for (int i = 0; i < seconds; ++i) {
            sim.write(1000);
            std::this_thread::sleep_for(1s);
            name = monitor.select({.target = Selector::Target::replica}, 10s).member.name;
        }
        return name;
    };
    for (int incident = 1; incident <= 2; ++incident) {
        EXPECT_EQ(reader_after(30), "pg2");
        EXPECT_EQ(warnings, incident - 1);
        sim.pause_replay("pg2");
        EXPECT_EQ(reader_after(90), "pg1");
        EXPECT_EQ(warnings, incident);
        sim.pause_replay("pg2", false);
    }
}

}  // namespace
}  // namespace patroni::testing
