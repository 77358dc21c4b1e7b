#include "check_patroni/check_program.hpp"
#include "console/fleet/fleet_screen.hpp"
#include "console/serve_command.hpp"
#include "follow/follow_command.hpp"
#include "patctl/program.hpp"
#include "patronictl/editor.hpp"
#include "patronictl/patronictl_program.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace {

std::string_view base_name(std::string_view path) {
    return path.substr(path.rfind('/') + 1);  // npos + 1 is 0.
}

}  // namespace

/// One program under several names, which are links to it. As patronictl, or with --compat in
/// front, it is a drop-in for Patroni's own command line, and as check_patroni for the plugin of
/// Nagios and Icinga. kubectl runs it as kubectl-patroni, and for completions as
/// kubectl_complete-patroni. Otherwise it is patctl, which also knows the commands of the drop-ins.
int main(int argc, char** argv) {
    const std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
    const std::string_view name = argc > 0 ? base_name(argv[0]) : std::string_view();
    if (name.starts_with("patronictl")) {
        return patronictl::run_process(name, arguments);
    }
    if (!arguments.empty() && arguments.front() == "--compat") {
        return patronictl::run_process("patronictl", {arguments.begin() + 1, arguments.end()});
    }
    auto terminal = patctl::Terminal::of_process();
    if (name.starts_with("check_patroni")) {
        return check_patroni::run(name, arguments, terminal);
    }
    terminal.show_fleet = &console::show_fleet;
    terminal.edit = &patronictl::edit_for_patctl;
    auto further = patronictl::further_commands();
    further.push_back(check_patroni::further_command());
    further.push_back(check_patroni::fleet_command());
    further.push_back(console::further_command());
    further.push_back(follow::further_command());
    if (name == "kubectl_complete-patroni") {
        std::vector<std::string> words{"complete", "--"};
        words.insert(words.end(), arguments.begin(), arguments.end());
        const int code = patctl::run(words, terminal, further);
        terminal.out(":4\n");  // kubectl: no file names.
        return code;
    }
    return patctl::run(arguments, terminal, further);
}
