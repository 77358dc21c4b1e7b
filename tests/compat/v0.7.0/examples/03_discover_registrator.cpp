// Lists the members that registrator has stored under one key of etcd. Then shows the primary of
// each cluster, and the health of each replica:
//     03_discover_registrator etcd://127.0.0.1:2379/dingo-postgresql95-8008
#include <patroni/client.hpp>

#include <iostream>

namespace {

void print_cluster(const patroni::ClusterStatus& cluster) {
    std::cout << '\n' << cluster.scope << ": primary " << cluster.primary.value_or("none") << '\n';
    for (const auto& member : cluster.members) {
        std::cout << "  " << member.name << ' ' << member.role << ' '
                  << (member.healthy ? "healthy" : member.reasons.front());
        if (member.lag_bytes) {
            std::cout << ", " << *member.lag_bytes << " bytes behind";
        }
        std::cout << '\n';
    }
}

}  // namespace

int main(int argc, char** argv) try {
    const char* url = argc > 1 ? argv[1] : "etcd://127.0.0.1:2379/dingo-postgresql95-8008";
    patroni::Client client{patroni::Seeds::registrator(url).value()};

    // Reads only etcd, which does not say to which cluster a container belongs.
    const patroni::Discovery found = client.discover();
    for (const auto& member : found.members) {
        std::cout << member.api->address.text() << "  " << member.display_name() << '\n';
    }

    // Queries each member.
    const patroni::StatusReport report = client.status();
    for (const auto& cluster : report.clusters) {
        print_cluster(cluster);
    }
    for (const auto& problem : report.problems) {
        std::cerr << problem.where << ": " << problem.message << '\n';
    }
} catch (const patroni::Failure& failure) {
    std::cerr << failure.what() << '\n';
    return 1;
}
