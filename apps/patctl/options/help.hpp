#pragma once

#include "patctl/commands/commands.hpp"
#include "patctl/program.hpp"

#include <string>

namespace patctl {

/// `patctl -h`.
std::string overview(const FurtherCommands& further);
/// `patctl COMMAND -h`, or `--help`.
std::string command_help(const CommandRow& command, Help length);

/// The man page in troff, for the packages.
std::string manual(const FurtherCommands& further);

}  // namespace patctl
