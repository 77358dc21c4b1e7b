#include "change_rules/standby_rules.hpp"

#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/standby_names.hpp"
#include "report/commit_path.hpp"

#include <string>
#include <utility>

namespace patroni::change_rules {
namespace {

std::string configured_standbys(const Value& config) {
    return cluster_settings::parameters_of(config)["synchronous_standby_names"];
}

/// Empty if every possible primary has enough standbys.
std::string blocked_commits_text(const report::CommitPath& commits, const Cluster& seen) {
    if (seen.leader && commits.with_primary(*seen.leader).is_blocked()) {
        return "all commits would be blocked";
    }
    for (const PublishedMember& member : seen.members) {
        if (cluster_settings::allows_promotion(member.tags) &&
            commits.with_primary(member.name).is_blocked()) {
            return "commits would be blocked when " + in_quotes(member.name) + " is the primary";
        }
    }
    return {};
}

setting_checks::ConfigFault standby_warning(std::string problem) {
    return {.setting = "postgresql.parameters.synchronous_standby_names",
            .problem = std::move(problem),
            .is_harmless = true};
}

}  // namespace

std::optional<setting_checks::ConfigFault> standby_names_fault(const Value& config,
                                                               const Value& before,
                                                               const Cluster& seen) {
    const std::string configured = configured_standbys(config);
    if (cluster_settings::is_synchronous(config) && !configured.empty() &&
        configured != configured_standbys(before)) {
        return standby_warning("has no effect, because Patroni sets it in synchronous mode");
    }
    const PublishedMember* leader = seen.find(seen.leader.value_or(""));
    const std::string version = leader != nullptr ? leader->patroni_version : "";
    const cluster_settings::StandbyNames names =
        cluster_settings::awaited_standbys(config, version);
    if (names.needed == 0 || names == cluster_settings::awaited_standbys(before, version)) {
        return std::nullopt;
    }
    const std::string blocked = blocked_commits_text(report::CommitPath(seen, config), seen);
    if (blocked.empty()) {
        return std::nullopt;
    }
    return standby_warning(blocked +
                           ", because too few replicas with these names stream from the primary. "
                           "Use the names of members in Patroni, or turn on synchronous_mode. "
                           "Ignore this warning if you have named a standby without Patroni");
}

}  // namespace patroni::change_rules
