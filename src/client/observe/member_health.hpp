#pragma once

#include "observe/grouping.hpp"
#include "observe/published_view.hpp"

#include <patroni/status.hpp>

#include <optional>

namespace patroni::observe {

/// Returns the member's own response, completed by published values. `fill_lag` and `check_health`
/// add what depends on other members.
MemberHealth describe_member(const RosterEntry& member, const Observation& observation,
                             const PublishedView& published);

/// For a member without a member key that another key names.
MemberHealth describe_gone(const GoneMember& gone, const std::string& scope,
                           const PublishedView& published);

/// True for a container that registrator no longer lists, and that does not respond.
bool is_missing_container(const MemberHealth& member);
/// True if its member key has expired, or its container has ended. A missing key of registrator
/// proves neither.
bool has_left(const MemberHealth& member);

/// True if `standby`, which streams from `upstream`, is this member. Compares names and addresses,
/// because members of a standby cluster can have the same names. nullopt: the name matches, but the
/// member's address is unknown.
std::optional<bool> is_connection_of(const MemberHealth& member,
                                     const ReplicationConnection& standby,
                                     const MemberHealth& upstream);

/// The same without the comparison of names.
std::optional<bool> has_address_of(const MemberHealth& member, const ReplicationConnection& standby,
                                   const MemberHealth& upstream);

bool is_silent(const Error& error);
/// True if its REST API is reachable, but the TLS handshake failed.
bool has_tls_error(const MemberHealth& member);

/// True if the member reports that it runs as primary. If PostgreSQL did not respond to Patroni
/// (state "unknown"), it must accept connections.
bool is_live_primary(const MemberHealth& member);
bool is_live_standby_leader(const MemberHealth& member);

}  // namespace patroni::observe
