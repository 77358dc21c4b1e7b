// The parts of the help that differ between commands.
#pragma once

#include "patctl/options/grammar.hpp"

#include <string_view>

namespace patctl {

std::string_view option_help(std::string_view command, const OptionSpec& option);

/// Returns one line for each code. It is empty if the description of the command has them.
std::string_view exit_code_lines(std::string_view command);

}  // namespace patctl
