// What to do next. A command has the words of `patctl`, quoted for a shell, without the source and
// the cluster: "failover --candidate pg2 --dry-run". None of them makes a change as it is.
#pragma once

#include <patroni/status.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::advice {

struct Advice {
    std::string text;
    std::string command = {};  ///< Empty if the text is only a warning.
};

struct NextCommand {
    std::string purpose;     ///< "Find the cause".
    std::string words;       ///< Without --dry-run.
    bool is_change = false;  ///< It needs --dry-run, and the credentials of the REST API.

    /// `options` are inserted before --dry-run, each after a blank.
    std::string text(const std::string& options = "") const {
        return is_change ? words + options + " --dry-run" : words;
    }
};

/// `doctor`.
NextCommand find_cause();

/// Returns the arguments of `edit-config` after which strict mode no longer blocks commits.
std::string settings_without_strict_mode(const ClusterStatus& cluster);

/// Returns the commands for the problems of a cluster, the safest first.
std::vector<NextCommand> next_commands(const ClusterStatus& cluster);

/// Returns how to get another leader, or a leader at all. nullopt if no way is safe.
std::optional<Advice> leader_change_advice(const ClusterStatus& cluster);

/// Returns what would delay a switchover or failover.
std::vector<std::string> leader_change_warnings(const ClusterStatus& cluster);

}  // namespace patroni::advice
