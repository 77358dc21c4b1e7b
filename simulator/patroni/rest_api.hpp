#pragma once

#include "simulator/http/http_responder.hpp"
#include "simulator/patroni/ha_loop.hpp"

#include <patroni/types/timestamp.hpp>

#include <string>

namespace patroni::simulation {

/// Answers a REST request as the member's Patroni does: immediately, or when the requested action
/// is complete.
void answer_rest(HaLoop& ha, MemberState& member, const HttpRequest& request,
                 const HttpResponder& responder);

/// Returns the body of `GET /metrics` (2.1 and later).
std::string metrics_text(const ClusterState& cluster, const MemberState& member, WallTime now);

}  // namespace patroni::simulation
