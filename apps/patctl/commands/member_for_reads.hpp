#pragma once

#include "patctl/source/source.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/topology.hpp>

#include <chrono>
#include <string>

namespace patctl {

/// Returns the name of a member that `selector` gives reads to, for a session that starts on the
/// member's own host. So this host need not reach its PostgreSQL.
patroni::Result<std::string> member_for_reads(const ResolvedSource& source,
                                              const patroni::Selector& selector,
                                              std::chrono::milliseconds limit);

}  // namespace patctl
