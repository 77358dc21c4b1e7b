// Restarts all members one after the other, and then moves the leader away from a host:
//     [PATRONI_CTL_USERNAME=... PATRONI_CTL_PASSWORD=...] 11_maintenance SOURCE SCOPE HOST
#include <patroni/maintenance.hpp>

#include <cstdlib>
#include <iostream>

bool print(const std::vector<patroni::Finding>& findings) {
    for (const patroni::Finding& finding : findings) {
        std::cout << to_string(finding.severity) << ": " << finding.message << '\n';
    }
    return find_refusal(findings) == nullptr;
}

int main(int argc, char** argv) try {
    if (argc != 4) {
        std::cerr << "usage: 11_maintenance SOURCE SCOPE HOST\n";
        return 2;
    }
    const char* user = std::getenv("PATRONI_CTL_USERNAME");
    const char* password = std::getenv("PATRONI_CTL_PASSWORD");
    patroni::MemberOptions login;
    if (user != nullptr && password != nullptr) {
        login = {.user = user, .password = patroni::Secret(password)};
    }
    patroni::Maintenance maintenance{patroni::Seeds::from_url(argv[1]).value(), {.member = login}};
    const patroni::RunOptions options{.on_progress = [](const patroni::Progress& now) {
        std::cout << (now.step ? now.step->plan.summary : now.message) << std::endl;
    }};
    patroni::RunOptions of_cluster = options;
    of_cluster.scope = argv[2];
    const auto restart = maintenance.run(patroni::RollingRestart{}, of_cluster);
    if (!print(restart.findings) || !print(restart.problems) || !restart.succeeded()) {
        return 1;
    }
    const auto drain = maintenance.run(patroni::Drain{.host = argv[3]}, options);
    for (const patroni::DrainedMember& member : drain.members) {
        print(member.findings);
    }
    return print(drain.findings) && print(drain.problems) && drain.succeeded() ? 0 : 1;
} catch (const patroni::Failure& failure) {
    std::cerr << failure.what() << '\n';
    return 5;
}
