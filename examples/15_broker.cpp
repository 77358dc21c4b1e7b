// A service broker: lists the clusters, waits for the cluster "shop", switches it over, sets a
// parameter, and removes the stopped cluster "old".
//     15_broker SOURCE [USER PASSWORD]
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>

#include <iostream>

using namespace std::chrono_literals;

int main(int argc, char** argv) try {
    if (argc != 2 && argc != 4) {
        std::cerr << "usage: 15_broker SOURCE [USER PASSWORD]\n";
        return 2;
    }
    patroni::MemberOptions login;
    if (argc == 4) {
        login = {.user = argv[2], .password = patroni::Secret(argv[3])};
    }
    patroni::Monitor monitor{argv[1]};
    patroni::Maintenance maintenance{monitor, {.member = login}};

    for (const auto& cluster : monitor.status().clusters) {
        std::cout << "found " << cluster.scope << ": " << cluster.verdict << '\n';
    }

    const auto shop =
        maintenance.run(patroni::WaitFor{.members = 2}, {.scope = "shop", .timeout = 60s});
    for (const auto& member : shop.members) {
        std::cout << member << '\n';  // With its role, its health and its lag.
    }

    const auto change = maintenance.run(patroni::Switchover{.candidate = "pg2"}, {.scope = "shop"});
    std::cout << change << '\n';
    if (!change.succeeded()) {
        return 1;
    }

    // Patroni 0.90 has no dynamic configuration, and the result says so.
    const patroni::ChangeConfig config{.parameters = {{"work_mem", "8MB"}}};
    std::cout << maintenance.run(config, {.scope = "shop"}) << '\n';

    // Waits until the keys of the stopped members have expired, removes the others, and forgets the
    // cluster.
    const auto removal = maintenance.run(patroni::RemoveCluster{}, {.scope = "old"});
    std::cout << removal << '\n';
    return removal.succeeded() ? 0 : 1;
} catch (const patroni::Failure& failure) {
    std::cerr << failure.what() << '\n';
    return 5;
}
