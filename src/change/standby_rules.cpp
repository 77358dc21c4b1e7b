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
    return settings::parameters_of(config)["synchronous_standby_names"];
}

bool streams_from(const std::string& primary, const PublishedMember& member, const Cluster& seen) {
    const std::string upstream = settings::cascades_from(member.tags, member.name, primary);
    const bool is_cascading = !upstream.empty() && seen.find(upstream) != nullptr;
    return member.name != primary && !is_cascading && !settings::is_archive_replica(member.tags);
}

bool lacks_standbys(const settings::StandbyNames& names, const Cluster& seen,
                    const std::string& primary) {
    const auto count = std::ranges::count_if(seen.members, [&](const PublishedMember& member) {
        return streams_from(primary, member, seen) && names.includes(member.name);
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
    const std::string configured = configured_standbys(config);
    if (settings::is_synchronous(config) && !configured.empty() &&
        configured != configured_standbys(before)) {
        return standby_warning("has no effect, because Patroni sets it in synchronous mode");
    }
    const PublishedMember* leader = seen.find(seen.leader.value_or(""));
    const std::string version = leader != nullptr ? leader->patroni_version : "";
    const settings::StandbyNames names = settings::awaited_standbys(config, version);
    if (names == settings::awaited_standbys(before, version)) {
        return std::nullopt;
    }
    const std::string blocked = blocked_commits_text(names, seen);
    if (blocked.empty()) {
        return std::nullopt;
    }
    return standby_warning(blocked +
                           ", because too few replicas with these names stream from the primary. "
                           "Use the names of members in Patroni, or turn on synchronous_mode. "
                           "Ignore this warning if you have named a standby without Patroni");
}

}  // namespace patroni::change
