#pragma once

#include "advice/check_result.hpp"
#include "base/refused.hpp"
#include "patctl/terminal.hpp"

#include <patroni/error.hpp>
#include <patroni/outcome.hpp>
#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>

#include <string>

namespace patctl {

struct Options;

/// Returns an Error of kind `config`, for exit code 2.
patroni::Error misuse(std::string message);

using patroni::refused;

/// What to do about errors of one source, with the options of patctl. Empty: nothing.
struct SourceAdvice {
    std::string unknown_ca = {};
    std::string login = {};
};

/// Prints an error, with the advice that applies, and returns the exit code.
int report_failure(const patroni::Error& error, Terminal& terminal,
                   const SourceAdvice& advice = {});

/// The same for `status` and `discover`. With `--check` it returns 3, because the usual codes would
/// be a state of the cluster.
int report_read_failure(const patroni::Error& error, const Options& options, Terminal& terminal,
                        const SourceAdvice& advice = {});

/// Converts an error for the `problems` of a document.
patroni::Problem problem_of(const patroni::Error& error);

/// Returns 2 for a wrong configuration or an unsupported request, 1 for `cancelled` and `refused`,
/// otherwise 5.
int exit_code(const patroni::Error& error);

/// Returns 0 only if the write was done, or is scheduled, as requested.
int exit_code(const patroni::Outcome& outcome);

int check_code(patroni::advice::CheckResult result);

}  // namespace patctl
