// bench_cluster MEMBERS
//
// Serves a simulated cluster until it is terminated. Prints "ready", the address of its etcd, the
// addresses of its REST APIs, and those of its PostgreSQL servers.
#include <patroni/simulator.hpp>

#include <iostream>
#include <string>
#include <unistd.h>

int main(int argc, char** argv) {
    if (argc != 2) {
        std::cerr << "bench_cluster MEMBERS\n";
        return 2;
    }
    patroni::SimulatedCluster cluster;
    cluster.members.clear();
    for (int number = 1; number <= std::stoi(argv[1]); ++number) {
        cluster.members.emplace_back("pg" + std::to_string(number));
    }
    patroni::Simulator simulator{{.time = patroni::SimulatedTime::real, .time_scale = 1}};
    simulator.add_cluster(cluster);
    std::string members;
    std::string servers;
    for (const auto& member : cluster.members) {
        members += (members.empty() ? "" : ",") + simulator.api(member.name).text();
        servers += (servers.empty() ? "" : ",") + simulator.postgres(member.name).text();
    }
    std::cout << "ready\n"
              << simulator.etcd().text() << '\n'
              << members << '\n'
              << servers << std::endl;
    ::pause();
}
