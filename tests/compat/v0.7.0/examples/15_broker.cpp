// A service broker: lists the clusters, waits for the cluster "shop", switches it over, sets a
// parameter, and removes the stopped cluster "old".
//     [PATRONI_CTL_USERNAME=... PATRONI_CTL_PASSWORD=...] 15_broker SOURCE
#include <patroni/maintenance.hpp>
#include <patroni/monitor.hpp>

#include <cstdlib>
#include <iostream>

using namespace std::chrono_literals;

int main(int argc, char** argv) try {
    if (argc != 2) {
        std::cerr << "usage: 15_broker SOURCE\n";
        return 2;
    }
    const char* user = std::getenv("PATRONI_CTL_USERNAME");
    const char* password = std::getenv("PATRONI_CTL_PASSWORD");
    patroni::MemberOptions login;
    if (user != nullptr && password != nullptr) {
        login = {.user = user, .password = patroni::Secret(password)};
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
