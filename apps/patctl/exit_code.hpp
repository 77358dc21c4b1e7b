#pragma once

namespace patctl {

/// A promise to users (docs/operations/cli.md).
enum ExitCode : int {
    exit_done = 0,
    exit_failed = 1,   ///< Failed or refused.
    exit_usage = 2,    ///< Wrong options or configuration.
    exit_partly = 3,   ///< Some members did not respond.
    exit_unknown = 4,  ///< The result of a write is unknown.
    exit_nothing = 5,  ///< Nothing could be reached or read.
};

/// `status --check`, by the convention of Nagios plugins. Wrong options are 3, because 2 would mean
/// that there is no leader.
enum CheckCode : int {
    check_ok = 0,
    check_degraded = 1,
    check_no_leader = 2,  ///< Or split brain.
    check_unknown = 3,    ///< Also for wrong options or an unreadable source.
};

}  // namespace patctl
