#pragma once

#include <patroni/types/result.hpp>

#include <string>
#include <sys/types.h>
#include <vector>

namespace patroni {

/// Starts a program with default signals and no inherited descriptors, which would keep sessions
/// open. `output` and `errors` are its streams; -1 inherits ours. Without `input`, its standard
/// input is empty. With `is_apart` it gets its own process group, so Ctrl-C does not end it. The
/// caller must wait for its end. Error internal: it cannot be started.
Result<pid_t> start_program(std::vector<std::string> words, std::vector<std::string> environment,
                            int output = -1, int errors = -1, bool is_apart = true, int input = -1);

/// Replaces this process by a program, which gets the terminal. Returns only if it cannot be
/// started.
Error replace_program(std::vector<std::string> words, std::vector<std::string> environment);

/// The variables of this process as "NAME=VALUE".
std::vector<std::string> own_environment();
/// The same with these variables.
std::vector<std::string> environment_with(const std::vector<std::string>& variables);

}  // namespace patroni
