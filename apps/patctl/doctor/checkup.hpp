#pragma once

#include "codec/documents.hpp"
#include "patctl/source/source.hpp"

#include <patroni/diagnosis.hpp>
#include <patroni/status.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patctl {

using patroni::codec::Checkup;

/// Checks the endpoints of the DCS, the cluster, and each member. Ends if the DCS is unreadable,
/// except on a database host.
/// Each part can take the whole timeout. With PGUSER, the leader's PostgreSQL is queried too.
Checkup examine(const ResolvedSource& source, std::chrono::milliseconds timeout,
                const patroni::config::Environment& environment);

/// Returns the configured values for the DCS and the members, with their places. `store` is the
/// section of the DCS. Secrets are "(set)".
std::vector<Checkup::Setting> used_settings(const patroni::config::Configuration& configuration,
                                            const std::string& store);

}  // namespace patctl
