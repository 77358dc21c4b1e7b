#pragma once

#include "codec/roster_types.hpp"
#include "observe/member_notes.hpp"
#include "observe/observed_cluster.hpp"

#include <patroni/status.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::observe {

/// The name that Patroni uses for the member, if it is known. A list has no names, and registrator
/// has those of containers. Only this name may be compared with a response.
std::optional<std::string> patroni_name(const RosterEntry& member);

/// As in RosterEntry, for the row of a status.
inline bool is_found_by_address(const MemberHealth& member) {
    return !memory_of(member).key.empty();
}

inline bool is_container(const MemberHealth& member) {
    return is_found_by_address(member) && !member.discovered.registrator_id.empty();
}

/// True if the source lists no member of the cluster, and none responds.
bool has_only_missing_containers(const ClusterRef& cluster);

/// The name to show for a member that only Patroni knows. If a container has the same name, it
/// gets an unknown host: "pg1@?".
std::string name_beside_containers(const ClusterRef& cluster, const std::string& name);

/// Returns the rows that are members for routing. A seed with a wrong scheme has a second row with
/// the name of its member.
std::vector<const MemberHealth*> one_row_for_each_name(const ClusterRef& cluster);

/// The name to compare with one from Patroni or PostgreSQL. It is a guess if `patroni_name` is
/// empty.
const std::string& name_in_patroni(const MemberHealth& member);

/// Returns the member with this name in Patroni, or nullptr. A container's name is no evidence.
const MemberHealth* find_by_name_in_patroni(const ClusterRef& cluster, std::string_view name);

/// True if the connection has the `application_name` of the member.
bool has_name_of(const ReplicationConnection& standby, const MemberHealth& member);

/// The problems of such a replication slot are reported with its member.
bool is_slot_of_member(const ClusterStatus& cluster, std::string_view slot);

/// Undoes `roster::use_patroni_names`, so that a status for users has the same names as one from a
/// Client or a Monitor. Messages keep the names in Patroni.
ClusterStatus with_source_names(ClusterStatus cluster);

}  // namespace patroni::observe
