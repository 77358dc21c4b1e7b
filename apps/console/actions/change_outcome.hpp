// What the console says about the result of a command of patctl.
#pragma once

#include "patctl/commands/background_command.hpp"

#include <patroni/timestamp.hpp>

#include <string>

namespace console {

/// For a dry run: why the change is impossible; empty: it is possible.
std::string refusal_of(const patctl::CommandResult& result);

struct ChangeOutcome {
    std::string word;  ///< "done", "failed" or "unknown".
    std::string text;
};
ChangeOutcome outcome_of(const patctl::CommandResult& result, patroni::WallTime::duration took);

}  // namespace console
