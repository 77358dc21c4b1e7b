#include "patctl/render/next_steps.hpp"

#include "advice/cluster_state.hpp"
#include "advice/next_commands.hpp"
#include "base/text.hpp"
#include "patctl/render/words.hpp"

#include <vector>

namespace patctl::render {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;

/// For members that are listed only because this host has seen them before. It is no next step,
/// because it would hide a member that has failed.
std::string removal_hints(const ClusterStatus& cluster, const StatusStyle& style) {
    std::string hints;
    for (const MemberHealth& gone : cluster.members) {
        if (gone.role == patroni::Role::gone && !gone.may_have_led &&
            !gone.named_by.starts_with('/')) {
            hints += "Only if you have removed " + safe(gone.name) + " for good: patctl status" +
                     safe(style.source) + " " + patroni::shell_word(cluster.scope) + " --forget " +
                     patroni::shell_word(gone.name) + "\n";
        }
    }
    return hints;
}

}  // namespace

std::vector<std::string> next_commands(const ClusterStatus& worst, bool is_only,
                                       const StatusStyle& style) {
    const std::string source = safe(style.source);
    const std::string named = style.scope ? " " + patroni::shell_word(*style.scope) : std::string();
    // Without the DCS, the name of the cluster can be unknown.
    if (patroni::advice::has_dcs_problem(worst)) {
        return {"patctl doctor" + source + named};
    }
    if (is_only && !worst.scope.empty() && !worst.problems.empty()) {
        auto commands = patroni::advice::next_commands(worst);
        for (std::string& command : commands) {
            command = complete_command(command, source + " " + patroni::shell_word(worst.scope));
        }
        return commands;
    }
    return {"patctl status" + source + named + " -v"};
}

std::string next_steps(const ClusterStatus& worst, bool is_only, const StatusStyle& style) {
    auto steps = next_commands(worst, is_only, style);
    if (steps.size() == 1 && steps.front().starts_with("patctl status")) {
        // A list of members does not lead to other clusters.
        const bool is_list = style.source.starts_with(" --members ");
        steps.push_back((is_list ? "patctl doctor" : "patctl discover") + safe(style.source) +
                        (style.scope ? " " + patroni::shell_word(*style.scope) : ""));
    }
    constexpr std::size_t k_columns = 100;
    std::string one_line = "Next:";
    std::string several;
    for (const auto& step : steps) {
        one_line += (one_line.size() > 5 ? "    " : "  ") + step;
        several += (several.empty() ? "Next:  " : "       ") + step + "\n";
    }
    return (one_line.size() <= k_columns ? one_line + "\n" : several) +
           (is_only ? removal_hints(worst, style) : "");
}

}  // namespace patctl::render
