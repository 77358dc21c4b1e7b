#pragma once

#include "rest/member_access.hpp"
#include "transport/http_client.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <optional>

namespace patroni::rest {

/// Of `MemberStatus::clock_lag`, which has whole seconds and omits a difference of up to two.
inline constexpr std::chrono::seconds k_max_clock_error{3};

/// Converts `dcs_last_seen` to the local clock, and sets `clock_lag`. `now_there` is the date of
/// the response. Small differences are ignored.
void correct_clock(MemberStatus& status, std::optional<WallTime> now_there);

/// Requests that are the same for every version of Patroni. `done` is called once, from the loop,
/// and not after the end of the HttpClient.
///
/// `GET /patroni`.
Operation get_status(transport::HttpClient& http, const MemberAccess& access,
                     Callback<void(Result<MemberStatus>)> done);

/// The overview, or before Patroni 1.6.1 the member's own status.
struct ClusterResponse {
    std::optional<ClusterOverview> overview;
    std::optional<MemberStatus> status;
};

/// `GET /cluster`. Error kind `reset` usually means that the member cannot read its DCS.
Operation get_cluster(transport::HttpClient& http, const MemberAccess& access,
                      Callback<void(Result<ClusterResponse>)> done);

/// Error `unsupported` if there is no overview.
Result<ClusterOverview> overview_of(Result<ClusterResponse> response);

}  // namespace patroni::rest
