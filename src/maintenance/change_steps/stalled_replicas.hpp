#pragma once

#include "advice/candidate_choice.hpp"
#include "change_steps/requests.hpp"

#include <patroni/status.hpp>

#include <map>
#include <string>

namespace patroni::change_steps {

/// What was observed of each replica, by name: "pg2 seems to be streaming, but receives no WAL".
using StalledReplicas = std::map<std::string, std::string>;

/// Returns the healthy replicas among those of `filter` that have neither caught up with the
/// position of the leader in `now`, nor shown any progress within `k_catch_up_time`. A replica that
/// had caught up in `now` gets no request. The only Error is an interruption.
Result<StalledReplicas> find_stalled(Requests& requests, const ClusterStatus& now,
                                     const advice::MemberFilter& filter);

}  // namespace patroni::change_steps
