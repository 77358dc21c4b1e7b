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

struct StandbyBehind {
    std::size_t index = 0;      ///< Of the member.
    bool lacks_wal = false;     ///< It has less WAL than its primary.
    bool lacks_replay = false;  ///< It has received more WAL than it has replayed.
};

/// Returns the synchronous standbys for which a commit may be waiting. Usually its WAL is only on
/// its way. `observations` has one element for each member.
std::vector<StandbyBehind> standbys_behind(const std::vector<DiscoveredMember>& members,
                                           const std::vector<topology::Observation>& observations);

/// Returns the members without a member key that a primary still lists as synchronous standbys, and
/// whose port was not checked. The pointers are into `discovery`.
std::vector<GoneMember*> awaited_gone_members(
    Discovery& discovery, const std::vector<topology::Observation>& observations);

/// Finds standbys behind a broken connection. They report `streaming` until `wal_receiver_timeout`,
/// and commits wait for them. Also finds those whose replay has stopped.
///
/// Queries each of `behind`, which is not empty, again, and once more a second later if it has
/// made no progress. Then sets `MemberNotes::is_stalled` and `is_replay_stalled`, and calls `done`.
/// The deadline of `access` can leave the result unknown. `members` and `observations` must live
/// until then.
Operation check_for_stalls(transport::HttpClient& http, rest::MemberAccess access,
                           const std::vector<DiscoveredMember>& members,
                           std::vector<topology::Observation>& observations,
                           const std::vector<StandbyBehind>& behind, Callback<void()> done);

}  // namespace patroni
