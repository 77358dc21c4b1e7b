#pragma once

#include "patctl/options/options.hpp"
#include "patctl/terminal.hpp"

namespace console {

/// `patctl status --all -w`: the list of the console in a terminal, until it is interrupted.
/// Returns the exit code.
int show_fleet(const patctl::Options& options, patctl::Terminal& terminal);

}  // namespace console
