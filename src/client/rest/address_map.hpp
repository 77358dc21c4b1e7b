// Applies `Seeds::addresses`. Each changed member gets a Redirect with its published addresses.
#pragma once

#include "codec/roster_types.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/cluster.hpp>

#include <memory>
#include <string>
#include <vector>

namespace patroni::rest {

/// The most specific key takes precedence. Both addresses are nullopt if no key fits.
MemberAddress find_address(const Seeds& seeds, const std::string& scope,
                           const std::vector<std::string>& names);

void map_addresses(const Seeds& seeds, std::vector<RosterEntry>& members);
void map_addresses(const Seeds& seeds, const std::string& scope, std::vector<GoneMember>& members);
void map_addresses(const Seeds& seeds, Cluster& cluster);
/// Maps the members that a status queries, including the gone ones. Records stay as published.
void map_addresses(const Seeds& seeds, Census& census);

/// Copies the cluster only if the seeds have addresses. It can be nullptr.
std::shared_ptr<const Cluster> with_mapped_addresses(const Seeds& seeds,
                                                     std::shared_ptr<const Cluster> cluster);

/// For a member URL of the source at which the member `name` responds.
void map_postgres(const Seeds& seeds, const std::string& scope, const std::string& name,
                  RosterEntry& seed);

/// Replaces the member's REST API by a member URL of the source, at which it has responded.
void redirect_to_seed(RosterEntry& member, Origin seed);

/// Keeps only the keys "SCOPE/NAME". Another cluster can have members with the same names.
void drop_addresses_without_scope(Seeds& seeds);

}  // namespace patroni::rest
