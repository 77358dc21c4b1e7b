#pragma once

#include "change_rules/catch_up.hpp"
#include "change_steps/requests.hpp"

#include <chrono>

namespace patroni::change_steps {

/// How long a replica may take to receive the WAL that its primary has.
constexpr std::chrono::milliseconds k_catch_up_time{10'000};

/// Waits until the candidate of a switchover or failover has received the WAL that the primary has
/// now.
///
/// - Without a named candidate, one eligible member is enough. Patroni prefers the most WAL.
/// - A failover does not wait unless the primary reports a position.
/// - If no member responds, the positions in the DCS are compared.
///
/// It waits `k_catch_up_time`, or one HA loop for the DCS, but never longer than `timeout`. Members
/// get only `GET /patroni`. The only Error is an interruption.
Result<change_rules::CatchUp> await_catch_up(Requests& requests, const OperationPlan& plan,
                                             std::chrono::milliseconds timeout);

}  // namespace patroni::change_steps
