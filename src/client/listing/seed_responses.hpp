#pragma once

#include "codec/roster_types.hpp"
#include "observe/grouping.hpp"

#include <cstddef>
#include <vector>

namespace patroni {

/// True if this host has not reached a listed member, and the response at a seed could replace it.
bool needs_seed_responses(const Census& census,
                          const std::vector<observe::Observation>& observations);

/// A poll has an entry without a name for each seed that no member publishes. This removes those
/// that are a second address of a listed member. If the published address has failed, the member
/// gets the seed and its response. Only this poll counts, because a load balancer or a reused port
/// can reach another member next time.
///
/// The last `spare` entries were queried only for this purpose, and add no member. No I/O.
void merge_seed_responses(Census& census, std::vector<observe::Observation>& observations,
                          std::size_t spare);

}  // namespace patroni
