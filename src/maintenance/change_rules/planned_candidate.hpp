#pragma once

#include "advice/candidate_choice.hpp"

namespace patroni::change_rules {

/// `advice::choose_candidate`, with a preference for the leader's site. Patroni 5.0 prefers that
/// site among members with the same WAL, which all streaming ones have after a clean shutdown.
Result<MemberHealth> planned_candidate(const ClusterStatus& cluster,
                                       const advice::MemberFilter& filter);

}  // namespace patroni::change_rules
