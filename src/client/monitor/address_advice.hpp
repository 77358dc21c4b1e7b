#pragma once

#include "observe/contacts.hpp"
#include "roster/merge.hpp"

#include <patroni/types/topology.hpp>

#include <vector>

namespace patroni::monitor {

/// True if its REST API is a port of this host, but PostgreSQL has a published address elsewhere.
bool has_only_forwarded_api(const TopologyMember& member);

/// If the leader has never been reached, the other members show whether it is dead, or no published
/// address works. Returns those that must still be tried.
std::vector<const TopologyMember*> members_to_compare(const Topology& cluster,
                                                      const observe::Contacts& contacts);

/// True if `observe::address_advice` applies. `published` is the cluster in the roster.
bool needs_address_advice(const Topology& cluster, const roster::Members& published,
                          const observe::Contacts& contacts);

}  // namespace patroni::monitor
