#pragma once

#include <patroni/client.hpp>
#include <patroni/status.hpp>

#include <chrono>

namespace patroni::doctor {

/// Both ends of a dead connection report `streaming` for a minute. If a healthy replica lacks WAL
/// and has replayed no commit for some seconds, this reads the status again a second later. A
/// replica that has received nothing by then gets the problem `not_streaming` in `status`.
///
/// Returns false if that second read has failed, or could not begin before `latest_start`.
bool mark_stalled_replicas(Client& client, std::chrono::milliseconds timeout,
                           std::chrono::steady_clock::time_point latest_start,
                           StatusReport& status);

}  // namespace patroni::doctor
