// The parts of the help that differ between commands.
#pragma once

#include "patctl/options/grammar.hpp"

#include <optional>
#include <span>
#include <string_view>

namespace patctl {

/// The commands for one task, in the overview.
struct CommandGroup {
    std::string_view task;
    std::string_view commands;  ///< Comma-separated.
};
std::span<const CommandGroup> command_groups();

/// Returns the text that replaces the general one of the option for this command.
std::optional<std::string_view> own_text(std::string_view command, const OptionSpec& option);

/// Returns one line for each code.
std::string_view exit_code_lines(std::string_view command);

}  // namespace patctl
