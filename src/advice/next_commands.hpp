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

/// Returns the commands for the problems of a cluster, the safest first.
std::vector<std::string> next_commands(const ClusterStatus& cluster);

/// Returns how to get another leader, or a leader at all. nullopt if no way is safe.
std::optional<Advice> leader_change_advice(const ClusterStatus& cluster);

/// Returns what would delay a switchover or failover.
std::vector<std::string> leader_change_warnings(const ClusterStatus& cluster);

}  // namespace patroni::advice
