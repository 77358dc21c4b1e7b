// Tests a program with network faults. The status arrives in time, whatever fails at one member.
#include <patroni/client.hpp>
#include <patroni/simulator.hpp>

#include <chrono>

int main() {
    using patroni::Fault;
    using std::chrono::milliseconds;

    patroni::Simulator simulator;
    simulator.add_cluster({.scope = "batman"});
    patroni::Client client{simulator.api("pg1").text()};
    bool good = true;

    for (const Fault& fault : {Fault::refuse(), Fault::silent(), Fault::truncate(100),
                               Fault::garbage(), Fault::slow(1, milliseconds(20))}) {
        simulator.fault("pg3", fault);
        const auto started = std::chrono::steady_clock::now();
        const auto report = client.status(milliseconds(300));
        const auto took = std::chrono::steady_clock::now() - started;
        good = good && report.clusters.at(0).primary == "pg1" && took < milliseconds(600);
        simulator.clear_fault("pg3");
    }
    return good ? 0 : 1;
}
