#pragma once

#include "patctl/commands/background_command.hpp"

#include <patroni/types/value.hpp>

namespace follow {

/// The answer to "prepare" and "execute". Unless it is a plan, `result` or `failure` describes the
/// whole command, so that no client has to interpret the steps or the exit code.
patroni::Value change_answer(const patctl::CommandResult& command, bool is_plan);

}  // namespace follow
