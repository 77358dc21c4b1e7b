#include "observe/member_identity.hpp"

#include "base/text.hpp"
#include "codec/dcs_values.hpp"
#include "codec/member_names.hpp"
#include "codec/registrator_id.hpp"
#include "observe/member_health.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace patroni::observe {
namespace {

bool has_only_container_name(const MemberHealth& member) {
    return member.patroni_name.empty() && is_container(member);
}

/// Returns the new name for each former one.
std::map<std::string, std::string> restore_container_names(std::vector<MemberHealth>& members) {
    std::map<std::string, std::string> renamed;
    for (MemberHealth& member : members) {
        if (!is_container(member) || member.name != member.patroni_name) {
            continue;
        }
        DiscoveredMember& listed = member.discovered;
        if (!listed.alias.empty() && listed.alias != member.name) {
            renamed[member.name] = listed.alias;
            listed.name = member.name = listed.alias;
        }
        codec::set_registrator_id(listed, std::string(listed.registrator_id));
    }
    std::ranges::stable_sort(members, {}, &MemberHealth::name);
    return renamed;
}

}  // namespace

std::optional<std::string> patroni_name(const RosterEntry& member) {
    const bool is_from_registrator = member.registrator || !member.registrator_id.empty();
    if (member.name && !is_from_registrator) {
        return member.name;
    }
    if (member.memory.patroni_name.empty()) {
        return std::nullopt;
    }
    return member.memory.patroni_name;
}

bool has_only_missing_containers(const ClusterRef& cluster) {
    return !cluster.members.empty() && std::ranges::all_of(cluster.members, is_missing_container);
}

std::string name_beside_containers(const ClusterRef& cluster, const std::string& name) {
    const bool is_taken = std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        return member.name == name && is_container(member);
    });
    return is_taken ? name + codec::k_host_mark + '?' : name;
}

std::vector<const MemberHealth*> one_row_for_each_name(const ClusterRef& cluster) {
    const auto rank = [](const MemberHealth& row) {
        return std::pair(row.observed_at.has_value(), row.discovered.name.has_value());
    };
    std::vector<const MemberHealth*> rows;
    for (const MemberHealth& row : cluster.members) {
        if (rows.empty() || rows.back()->name != row.name) {
            rows.push_back(&row);
        } else if (rank(row) > rank(*rows.back())) {
            rows.back() = &row;
        }
    }
    return rows;
}

const std::string& name_in_patroni(const MemberHealth& member) {
    return member.patroni_name.empty() ? member.name : member.patroni_name;
}

const MemberHealth* find_by_name_in_patroni(const ClusterRef& cluster, std::string_view name) {
    const auto found = std::ranges::find_if(cluster.members, [&](const MemberHealth& member) {
        return !has_only_container_name(member) && name_in_patroni(member) == name;
    });
    return found != cluster.members.end() ? &*found : nullptr;
}

bool has_name_of(const ReplicationConnection& standby, const MemberHealth& member) {
    return !has_only_container_name(member) &&
           equals_ignoring_case(standby.application_name, name_in_patroni(member));
}

bool is_slot_of_member(const ClusterStatus& cluster, std::string_view slot) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& member) {
        return codec::slot_name_from_member_name(name_in_patroni(member)) == slot;
    });
}

ClusterStatus with_source_names(ClusterStatus cluster) {
    const auto renamed = restore_container_names(cluster.members);
    const auto rename = [&](std::string& name) {
        if (const auto found = renamed.find(name); found != renamed.end()) {
            name = found->second;
        }
    };
    const auto rename_if_set = [&](std::optional<std::string>& name) {
        if (name) {
            rename(*name);
        }
    };
    rename_if_set(cluster.primary);
    rename_if_set(cluster.standby_leader);
    rename_if_set(cluster.lock_holder);
    std::ranges::for_each(cluster.primaries_seen, rename);
    std::ranges::for_each(cluster.problems, rename, &ClusterProblem::member);
    if (cluster.sync) {
        rename_if_set(cluster.sync->leader);
        std::ranges::for_each(cluster.sync->standbys, rename);
    }
    if (cluster.scheduled_switchover) {
        rename_if_set(cluster.scheduled_switchover->from);
        rename_if_set(cluster.scheduled_switchover->to);
    }
    return cluster;
}

}  // namespace patroni::observe
