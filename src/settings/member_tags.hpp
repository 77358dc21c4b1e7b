// What the tags of a member mean to Patroni.
#pragma once

#include <patroni/value.hpp>

#include <cstdint>

namespace patroni::settings {

/// True if the tags allow the member to become leader. `failover_priority` is ignored if
/// `nofailover` is set.
bool allows_promotion(const Value& tags);
/// The default is 1. Of equally advanced members, the one with the highest priority is promoted.
std::int64_t failover_priority(const Value& tags);

}  // namespace patroni::settings
