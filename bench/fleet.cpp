// bench_fleet CLUSTERS MEMBERS PATRONI_VERSION [CA_FILE]
//
// Serves simulated clusters until it is terminated. Their etcd has Patroni's keys, and those of
// registrator below /patroni-8008 and /patroni-5432. All containers have the same name. With
// CA_FILE, the members use TLS, and the certificate of their authority is written to that file.
//
// Prints "ready", the address of etcd, and a line for each cluster: its scope, and the addresses of
// the REST API and of PostgreSQL for each member. The first member is the primary.
#include <patroni/simulator.hpp>

#include <fstream>
#include <iostream>
#include <string>
#include <sys/resource.h>
#include <unistd.h>

int main(int argc, char** argv) {
    if (argc != 4 && argc != 5) {
        std::cerr << "bench_fleet CLUSTERS MEMBERS PATRONI_VERSION [CA_FILE]\n";
        return 2;
    }
    rlimit files{};
    ::getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;  // Each member has two ports.
    ::setrlimit(RLIMIT_NOFILE, &files);

    patroni::Simulator simulator;
    const bool uses_tls = argc == 5;
    if (uses_tls) {
        std::ofstream(argv[4]) << simulator.ca_certificate();
    }
    patroni::SimulatedCluster cluster{.patroni_version = argv[3], .members = {}};
    for (int number = 1; number <= std::stoi(argv[2]); ++number) {
        cluster.members.emplace_back("pg" + std::to_string(number));
    }
    std::string lines;
    for (int number = 0; number < std::stoi(argv[1]); ++number) {
        cluster.scope = "customer" + std::to_string(number);
        simulator.add_cluster(cluster);
        lines += cluster.scope;
        for (const patroni::SimulatedMember& member : cluster.members) {
            const std::string name = cluster.scope + "/" + member.name;
            const std::string id = cluster.scope + "-" + member.name + ":patroni:";
            const std::string api = simulator.api(name).text();
            const std::string postgres = simulator.postgres(name).text();
            simulator.put(patroni::SimulatedStore::etcd2, "/patroni-8008/" + id + "8008", api);
            simulator.put(patroni::SimulatedStore::etcd2, "/patroni-5432/" + id + "5432", postgres);
            if (uses_tls) {
                simulator.tls(name, patroni::SimulatedTls::valid);
            }
            lines.append(" ").append(api).append(" ").append(postgres);
        }
        lines += '\n';
    }
    std::cout << "ready\n" << simulator.etcd().text() << '\n' << lines << std::flush;
    ::pause();
}
