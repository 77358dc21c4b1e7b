#pragma once

#include "change_rules/leader_request.hpp"
#include "change_steps/requests.hpp"

#include <patroni/types/capability.hpp>

#include <chrono>

namespace patroni::change_steps {

/// `POST /switchover` or `POST /failover`.
const Capability& call_of(const change_rules::LeaderRequest& request);

/// Carries out a switchover or a failover. The request goes to a member's REST API, as in
/// patronictl. If there is no response, the cluster is read again, and the request is written to
/// the key `failover` of the DCS. That happens only if nothing has changed since, and with
/// compare-and-set, so that no other request is lost. Nothing is sent twice.
///
/// `timeout` is for the member. An Error means that the task was cancelled before anything was
/// sent.
Result<change_rules::LeaderResult> change_leader(Requests& requests,
                                                 const change_rules::LeaderRequest& request,
                                                 std::chrono::milliseconds timeout);

}  // namespace patroni::change_steps
