// What keeps a WaitFor waiting, as text for people. nullopt: nothing does.
#pragma once

#include <patroni/status.hpp>

#include <cstddef>
#include <optional>
#include <string>

namespace patroni::change_rules {

std::optional<std::string> missing_primary(const ClusterStatus& cluster);

/// `report` has the cluster, its neighbours and the problems of the source.
std::optional<std::string> missing_health(const ClusterStatus& cluster, const StatusReport& report);

std::optional<std::string> missing_members(const ClusterStatus& cluster, std::size_t wanted);

/// True if `missing_health` can advise to forget a member.
bool may_have_removed_member(const ClusterStatus& cluster, const StatusReport& report);

}  // namespace patroni::change_rules
