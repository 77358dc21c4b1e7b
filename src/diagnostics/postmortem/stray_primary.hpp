// A member that becomes a primary without the leader lock.
#pragma once

#include "postmortem/evidence.hpp"

#include <string>

namespace patroni::postmortem {

/// True if with this event PostgreSQL has become a primary by a start, and not by a promotion.
bool has_started_as_primary(const Event& event, const Evidence& evidence);

/// True if the next thing that the Patroni of this new primary does is to demote it.
bool is_demoted_at_once(const Event& event, const Evidence& evidence);

/// True if the event makes a second primary beside `leader`, which was last seen at that time.
bool is_stray(const Event& event, const std::string& leader, WallTime leader_seen,
              const Evidence& evidence);

}  // namespace patroni::postmortem
