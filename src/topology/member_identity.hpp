#pragma once

#include "topology/grouping.hpp"

#include <patroni/discovery.hpp>
#include <patroni/status.hpp>

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::topology {

/// The name that Patroni uses for the member, if the source has it. A list has no names, and
/// registrator has those of containers. Only this name may be compared with a response.
std::optional<std::string> patroni_name(const DiscoveredMember& member);

/// Stores the record of each member of `discovery` that has an address in common with exactly one.
/// `published` keeps only members of `discovery`, by the address of their REST API.
void add_published(std::map<Origin, DiscoveredMember>& published, const Discovery& discovery,
                   const std::vector<DiscoveredMember>& records);

/// Completes names and PostgreSQL addresses from the responses and from `published`. With
/// `replaces_containers`, a member from registrator gets Patroni's name if that is known.
Discovery with_identities(Discovery discovery, const std::vector<Observation>& observations,
                          const std::map<Origin, DiscoveredMember>& published,
                          bool replaces_containers);

/// Sets `MemberHealth::patroni_name` if no response of this round has it.
void complete_patroni_name(MemberHealth& member,
                           const std::map<Origin, DiscoveredMember>& published);

/// Returns the rows that are members for routing. A seed with a wrong scheme has a second row with
/// the name of its member.
std::vector<const MemberHealth*> one_row_for_each_name(const ClusterStatus& status);

/// The name to compare with one from Patroni or PostgreSQL. It is a guess if `patroni_name` is
/// empty.
const std::string& name_in_patroni(const MemberHealth& member);

/// Returns the member whose `name_in_patroni` this is, or nullptr.
const MemberHealth* find_by_name_in_patroni(const ClusterStatus& cluster, std::string_view name);

/// True if the connection has the `application_name` of the member.
bool has_name_of(const ReplicationConnection& standby, const MemberHealth& member);

}  // namespace patroni::topology
