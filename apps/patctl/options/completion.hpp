#pragma once

#include "patctl/program.hpp"
#include "patctl/terminal.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace patctl {

/// Returns the completions of the last word: commands, options, values, clusters or members.
/// `words` are those after `patctl`. The source has 200 ms to respond.
std::vector<std::string> completions(const std::vector<std::string>& words,
                                     const Terminal& terminal, const FurtherCommands& further);

/// Returns the script for bash, zsh or fish.
std::string_view completion_script(std::string_view shell);

}  // namespace patctl
