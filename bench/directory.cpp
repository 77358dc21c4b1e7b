// bench_directory CLUSTERS
//
// Serves simulated clusters of three under the key /patroni-8008 of registrator until it is
// terminated. All containers have the same name. Prints "ready" and the address of its etcd.
#include <patroni/simulator.hpp>

#include <iostream>
#include <string>
#include <sys/resource.h>
#include <unistd.h>

int main(int argc, char** argv) {
    if (argc != 2) {
        std::cerr << "bench_directory CLUSTERS\n";
        return 2;
    }
    rlimit files{};
    ::getrlimit(RLIMIT_NOFILE, &files);
    files.rlim_cur = files.rlim_max;  // Each member has two ports.
    ::setrlimit(RLIMIT_NOFILE, &files);
    patroni::Simulator simulator;
    for (int number = 0; number < std::stoi(argv[1]); ++number) {
        const std::string scope = "customer" + std::to_string(number);
        simulator.add_cluster({.scope = scope});
        for (const char* name : {"pg1", "pg2", "pg3"}) {
            const std::string member = scope + "/" + name;
            const std::string id = scope + "-" + name + ":patroni:";
            simulator.put(patroni::SimulatedStore::etcd2, "/patroni-8008/" + id + "8008",
                          simulator.api(member).text());
            simulator.put(patroni::SimulatedStore::etcd2, "/patroni-5432/" + id + "5432",
                          simulator.postgres(member).text());
        }
    }
    std::cout << "ready\n" << simulator.etcd().text() << std::endl;
    ::pause();
}
