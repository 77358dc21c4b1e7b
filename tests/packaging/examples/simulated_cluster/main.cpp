// Runs a simulated cluster for examples until standard input ends. Prints the addresses of its etcd
// and of one member, and at the end the leader.
#include <patroni/simulator.hpp>

#include <iostream>
#include <string>

int main() {
    patroni::Simulator simulator{{.time = patroni::SimulatedTime::real, .time_scale = 20}};
    simulator.add_cluster({.scope = "demo", .loop_wait = std::chrono::seconds(1)});
    std::cout << simulator.etcd().text() << " http://" << simulator.api("pg3").text() << std::endl;
    for (std::string line; std::getline(std::cin, line);) {
    }
    std::cout << simulator.leader("demo").value_or("none") << std::endl;
}
