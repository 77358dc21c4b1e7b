#pragma once

#include <patroni/types/result.hpp>

#include <atomic>
#include <chrono>
#include <string>
#include <vector>

namespace patroni {

struct ProgramResult {
    std::string output;
    bool has_succeeded = false;  ///< It has ended with exit code 0.
};

/// What the result contains besides standard output.
enum class ProgramErrors { inherited, returned };

/// Runs a program and waits for it. It is killed after its limit, or when `is_cancelled`, which is
/// an Error of kind `timeout`. `variables` are "NAME=value", in addition to those of this process.
Result<ProgramResult> run_program(const std::vector<std::string>& words,
                                  const std::vector<std::string>& variables,
                                  std::chrono::milliseconds limit,
                                  const std::atomic<bool>& is_cancelled, ProgramErrors errors);

}  // namespace patroni
