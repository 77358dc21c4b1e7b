// Problems of registrator's directory that only the responses of the members show.
#pragma once

#include "observe/grouping.hpp"

#include <patroni/status.hpp>

#include <vector>

namespace patroni::report {

/// For a member of a group for which `ObservedSource::is_unplaced` is true.
void add_unplaced(const RosterEntry& container, const observe::Observation& observation,
                  std::vector<Problem>& problems);

/// Adds one problem for all containers that respond although they are no longer listed.
void add_unlisted_containers(StatusReport& report);

/// True if any cluster of the report can lack a container because of this problem.
bool hides_container(const Problem& problem);

}  // namespace patroni::report
