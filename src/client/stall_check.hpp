#pragma once

#include "rest/member_access.hpp"
#include "topology/grouping.hpp"
#include "transport/http_client.hpp"

#include <patroni/callback.hpp>
#include <patroni/discovery.hpp>
#include <patroni/operation.hpp>

#include <cstddef>
#include <vector>

namespace patroni {

/// Returns the indices of the synchronous standbys that have less WAL than their primary. Usually
/// that WAL is only on its way. `observations` has one element for each member.
std::vector<std::size_t> standbys_behind(const std::vector<DiscoveredMember>& members,
                                         const std::vector<topology::Observation>& observations);

/// Finds standbys behind a broken connection. They report `streaming` until `wal_receiver_timeout`,
/// and commits wait for them.
///
/// Queries each of `behind`, which is not empty, again, and once more a second later if it has
/// received nothing. Then sets `Observation::is_stalled`, and calls `done` with the number of
/// requests. The deadline of `access` can leave the result unknown. Both vectors must live
/// until then.
Operation check_for_stalls(transport::HttpClient& http, rest::MemberAccess access,
                           const std::vector<DiscoveredMember>& members,
                           std::vector<topology::Observation>& observations,
                           const std::vector<std::size_t>& behind,
                           Callback<void(std::size_t)> done);

}  // namespace patroni
