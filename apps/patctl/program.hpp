#pragma once

#include "patctl/commands/commands.hpp"
#include "patctl/terminal.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace patctl {

/// A command of another part of the program: patronictl, check_patroni, `serve` or `follow`.
struct FurtherCommand {
    std::string_view name;
    std::string_view help;
    int (*run)(const std::vector<std::string>& arguments, Terminal& terminal) = nullptr;
    bool is_of_patronictl = false;  ///< The help has a heading for these.
};
using FurtherCommands = std::vector<FurtherCommand>;

/// Parses the options and runs the command. `arguments` include its name.
int run_command(const CommandRow& command, const std::vector<std::string>& arguments,
                Terminal& terminal);

/// Runs a command line without the name of the program. Returns the exit code; throws nothing.
int run(const std::vector<std::string>& arguments, Terminal& terminal,
        const FurtherCommands& further = {});

}  // namespace patctl
