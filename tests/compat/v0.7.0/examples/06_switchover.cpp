// Switches over safely: shows the plan, executes it and verifies the result.
//     [PATRONI_CTL_USERNAME=... PATRONI_CTL_PASSWORD=...] 06_switchover SOURCE SCOPE CANDIDATE
// SOURCE is the DCS (etcd3://10.0.0.1) or any member (http://10.0.0.1:8008).
#include <patroni/maintenance.hpp>

#include <cstdlib>
#include <iostream>

namespace {

void show_plan(const patroni::ChangeReport& report) {
    std::cout << report.plan.summary << '\n';
    for (const auto& warning : report.plan.warnings) {
        std::cout << "  " << warning << '\n';
    }
}

}  // namespace

int main(int argc, char** argv) {
    if (argc != 4) {
        std::cerr << "usage: 06_switchover SOURCE SCOPE CANDIDATE\n";
        return 2;
    }
    try {
        const char* user = std::getenv("PATRONI_CTL_USERNAME");
        const char* password = std::getenv("PATRONI_CTL_PASSWORD");
        patroni::MaintenanceOptions options;
        if (user != nullptr && password != nullptr) {
            options.member = {.user = user, .password = patroni::Secret(password)};
        }
        patroni::Maintenance maintenance{argv[1], options};
        const auto report = maintenance.run(patroni::Switchover{.candidate = argv[3]},
                                            {.scope = argv[2]}, {.on_plan = show_plan});
        std::cout << to_line(*report.outcome) << '\n';  // This can be a refusal.
        if (report.is_unknown()) {
            return 4;
        }
        return report.succeeded() ? 0 : 1;
    } catch (const patroni::Failure& failure) {  // nothing was changed
        std::cerr << failure.what() << '\n';
        return 5;
    }
}
