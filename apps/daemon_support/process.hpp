#pragma once

#include "base/descriptor.hpp"

#include <string>

namespace patroni::daemon_support {

/// Raises the limit of file descriptors, ignores SIGPIPE, and resets SIGCHLD, so that the exit
/// codes of child processes are known. Call it before anything is opened.
void prepare_process();

/// Returns the standard input, and replaces it by an empty one. So a change that runs in this
/// process cannot read it as the file "-". Call it before anything is opened.
/// Throws Failure (limit).
Descriptor take_standard_input();

std::size_t max_descriptors();

/// Writes a line to standard error at once, from any thread. Write errors are ignored, because a
/// service must go on when its log is full.
void log_line(const std::string& line);

}  // namespace patroni::daemon_support
