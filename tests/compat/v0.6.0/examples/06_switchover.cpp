// Switches over safely: shows the plan, executes it and verifies the result.
//     06_switchover SOURCE SCOPE CANDIDATE [USER PASSWORD]
// SOURCE is the DCS (etcd3://10.0.0.1) or any member (http://10.0.0.1:8008).
#include <patroni/maintenance.hpp>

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
    if (argc != 4 && argc != 6) {
        std::cerr << "usage: 06_switchover SOURCE SCOPE CANDIDATE [USER PASSWORD]\n";
        return 2;
    }
    try {
        patroni::MaintenanceOptions options;
        if (argc == 6) {
            options.member.user = argv[4];
            options.member.password = patroni::Secret(argv[5]);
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
