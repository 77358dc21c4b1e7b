#include "patctl/render/next_steps.hpp"

#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "codec/gone_members.hpp"
#include "observe/member_notes.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <vector>

namespace patctl::render {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;
using patroni::advice::NextCommand;

/// The source, and the cluster if the user has named it.
std::string named_source(const StatusStyle& style) {
    return safe(style.source) + (style.scope ? " " + patroni::shell_word(*style.scope) : "");
}

/// Returns the command line for the words of an advice, such as "reinit pg2".
std::string command_line(const std::string& words, const std::string& target,
                         const StatusStyle& style) {
    const bool takes_sql_option = words.starts_with("doctor") && !style.sql_option.empty();
    return complete_command(takes_sql_option ? words + " " + style.sql_option : words, target);
}

bool has_own_commands(const ClusterStatus& worst, bool is_only) {
    return is_only && !worst.scope.empty() && !worst.problems.empty();
}

/// Registrator keeps the key of a container whose host has died.
bool may_be_removed(const MemberHealth& member) {
    const auto& notes = patroni::observe::notes_of(member);
    if (member.postgres_listens == true ||
        (notes.may_have_led && member.postgres_listens != false)) {
        return false;
    }
    if (member.role == patroni::Role::gone) {
        return !patroni::codec::is_key(notes.named_in);
    }
    return !member.discovered.alias.empty() && member.role_source == patroni::FactSource::none;
}

bool has_only_removed_containers(const ClusterStatus& cluster) {
    return !cluster.scope.empty() && !cluster.members.empty() &&
           std::ranges::all_of(cluster.members, [](const MemberHealth& member) {
               return !member.discovered.alias.empty() && may_be_removed(member);
           });
}

/// For members and partners that are listed only because this host has seen them before. It is no
/// next step, because it would hide a failure.
std::string removal_hints(const ClusterStatus& cluster, bool is_only, const StatusStyle& style) {
    if (has_only_removed_containers(cluster)) {
        return "Only if you have removed the cluster " + safe(cluster.scope) +
               " that does not respond: patctl status" + safe(style.source) + " --forget " +
               patroni::shell_word(cluster.scope) + "\n";
    }
    if (!is_only) {
        return {};
    }
    std::string hints;
    for (const MemberHealth& gone : cluster.members) {
        if (may_be_removed(gone)) {
            hints += "Only if you have removed " + safe(gone.name) + " for good: patctl status" +
                     safe(style.source) + " " + patroni::shell_word(cluster.scope) + " --forget " +
                     patroni::shell_word(gone.name) + "\n";
        }
    }
    for (const patroni::PartnerStatus& partner : cluster.partners) {
        if (cluster.primary && partner.has_primary == true) {
            hints += "Only if " + safe(partner.scope) +
                     " is meant to be independent: patctl status" + safe(style.source) + " " +
                     patroni::shell_word(cluster.scope) + " --forget " +
                     patroni::shell_word(partner.scope) + "\n";
        }
    }
    return hints;
}

}  // namespace

std::vector<NextCommand> next_commands(const ClusterStatus& worst, bool is_only,
                                       const StatusStyle& style) {
    // Without the DCS, the name of the cluster can be unknown.
    if (patroni::advice::has_dcs_problem(worst)) {
        NextCommand doctor = patroni::advice::find_cause();
        doctor.words = command_line(doctor.words, named_source(style), style);
        return {doctor};
    }
    if (!has_own_commands(worst, is_only)) {
        return {{"Show the details", "patctl status" + named_source(style) + " -v"}};
    }
    auto commands = patroni::advice::next_commands(worst);
    for (NextCommand& command : commands) {
        command.words = command_line(
            command.words, safe(style.source) + " " + patroni::shell_word(worst.scope), style);
    }
    return commands;
}

std::string next_steps(const ClusterStatus& worst, bool is_only, const StatusStyle& style) {
    std::vector<std::string> steps;
    for (const NextCommand& command : next_commands(worst, is_only, style)) {
        steps.push_back(command.text());
    }
    if (!patroni::advice::has_dcs_problem(worst) && !has_own_commands(worst, is_only)) {
        // A list of members does not lead to other clusters.
        const bool is_list = style.source.starts_with(" --members ");
        steps.push_back(command_line(is_list ? "doctor" : "discover", named_source(style), style));
    }
    std::string hints = removal_hints(worst, is_only, style);
    if (steps.empty()) {
        return hints;
    }
    constexpr std::size_t k_columns = 100;
    std::string one_line = "Next:";
    std::string several;
    for (const auto& step : steps) {
        one_line += (one_line.size() > 5 ? "    " : "  ") + step;
        several += (several.empty() ? "Next:  " : "       ") + step + "\n";
    }
    return (one_line.size() <= k_columns ? one_line + "\n" : several) + hints;
}

}  // namespace patctl::render
