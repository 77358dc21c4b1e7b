#pragma once

#include <patroni/types/topology.hpp>

#include <string>
#include <vector>

namespace patroni::routing {

/// True for a standby that some selector can match.
bool serves_reads(const TopologyMember& member);

/// Returns the member whose PostgreSQL has this address, or nullptr. Several members can publish
/// one address: a replica with a copied configuration, or a primary under its old and its new name.
/// The writable member comes first, then the lock holder, then one that is not gone.
const TopologyMember* member_at(const Topology& topology, const HostPort& postgres);

/// True if the leader gets the reads while no replica matches.
bool has_fallback(const Selector& selector);
/// Selects the leader, for the reads of a `selector` that no replica matches.
Selector fallback_of(const Selector& selector, const Topology& topology);

/// Of the members that meet the selector, only those of the best ReadRank match.
std::vector<const TopologyMember*> matching_members(const Topology& topology,
                                                    const Selector& selector);

/// Returns why the member does not match: "is a replica", "is 20 MB behind". Empty: it matches.
std::string mismatch_reason(const Topology& topology, const TopologyMember& member,
                            const Selector& selector);

/// For a client that tries one host after the other, as libpq does. `selected` comes first. For the
/// primary, these are all that can become it. For reads, they are those that match now, and then
/// the leader, if the selector allows it.
std::vector<const TopologyMember*> members_to_try(const Topology& topology,
                                                  const TopologyMember& selected,
                                                  const Selector& selector);

/// True if even the open sessions should leave the member: it is outdated, no more WAL arrives, and
/// a fresh member matches. An age alone is no reason, because a long query can delay the replay.
bool is_left_behind(const Topology& topology, const TopologyMember& member,
                    const Selector& selector);

/// Returns "pg2 is 75 s behind" if only its rank keeps a replica from matching. Otherwise empty.
std::string outranked_replica(const Topology& topology, const Selector& selector);

/// True if `names` is empty, or has one of the names of the member with this `name`.
bool is_requested(const Topology& topology, const std::string& name,
                  const std::vector<std::string>& names);

/// False if no member will ever match: a standby cluster accepts no writes. The reason is
/// `Topology::why_not_writable`.
bool may_match_later(const Topology& topology, const Selector& selector);

/// Returns why no member matches: one line for the cluster and one for each member.
std::string no_match_reason(const Topology& topology, const Selector& selector);

}  // namespace patroni::routing
