#include "change/standby_rules.hpp"

#include "base/text.hpp"
#include "settings/member_tags.hpp"
#include "settings/parameter_conflicts.hpp"
#include "settings/setting_value.hpp"
#include "settings/standby_names.hpp"

#include <algorithm>
#include <string>
#include <utility>

namespace patroni::change {
namespace {

std::string configured_standbys(const Value& config) {
    settings::Parameters parameters = settings::parameters_of(config, "parameters_primary");
    parameters.merge(settings::parameters_of(config));
    return parameters["synchronous_standby_names"];
}

/// Empty if commits do not wait for the configured standbys.
std::string awaited_standbys(const Value& config) {
    const bool has_effect = !settings::is_synchronous(config) &&
                            !settings::is_standby_cluster(config) &&
                            settings::commits_wait_for_standby(config);
    return has_effect ? configured_standbys(config) : std::string();
}

bool lacks_standbys(const settings::StandbyNames& names, const Cluster& seen,
                    const std::string& primary) {
    const auto count = std::ranges::count_if(seen.members, [&](const PublishedMember& member) {
        return member.name != primary && names.includes(member.name);
    });
    return std::cmp_less(count, names.needed);
}

/// Empty if every possible primary has enough standbys.
std::string blocked_commits_text(const settings::StandbyNames& names, const Cluster& seen) {
    if (seen.leader && lacks_standbys(names, seen, *seen.leader)) {
        return "all commits would be blocked";
    }
    for (const PublishedMember& member : seen.members) {
        if (settings::allows_promotion(member.tags) && lacks_standbys(names, seen, member.name)) {
            return "commits would be blocked when " + in_quotes(member.name) + " is the primary";
        }
    }
    return {};
}

ConfigFault standby_warning(std::string problem) {
    return {.setting = "postgresql.parameters.synchronous_standby_names",
            .problem = std::move(problem),
            .is_harmless = true};
}

}  // namespace

std::optional<ConfigFault> standby_names_fault(const Value& config, const Value& before,
                                               const Cluster& seen) {
    if (settings::is_synchronous(config) && !configured_standbys(config).empty() &&
        configured_standbys(config) != configured_standbys(before)) {
        return standby_warning("has no effect, because Patroni sets it in synchronous mode");
    }
    const std::string awaited = awaited_standbys(config);
    const auto names = settings::parse_standby_names(awaited, k_newest_postgres);
    if (!names || awaited == awaited_standbys(before)) {
        return std::nullopt;
    }
    const std::string blocked = blocked_commits_text(*names, seen);
    if (blocked.empty()) {
        return std::nullopt;
    }
    return standby_warning(
        blocked +
        ", because too few replicas have one of these names. Correct the names, or use "
        "synchronous_mode. Ignore this warning if you have named a standby without Patroni");
}

}  // namespace patroni::change
