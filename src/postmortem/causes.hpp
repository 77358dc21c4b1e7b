#pragma once

#include "postmortem/outage.hpp"

#include <string_view>
#include <vector>

namespace patroni::postmortem {

struct Cause {
    std::string_view name;        ///< An identifier: docs/operations/postmortem.md.
    std::string_view text;        ///< A sentence, in which {} is the old leader.
    std::string_view prevention;  ///< Can be empty.
    bool leaves_primary = false;  ///< The PostgreSQL of the old leader continues to run.
};

/// Returns why the leader has failed: each cause that fits the logs, the most likely first.
std::vector<const Cause*> failures_of(const Outage& outage);

/// Returns why there was no automatic failover; nullptr if there was one, or none was due.
const Cause* obstacle_of(const Outage& outage);

/// True if the old leader still sent commits when the others began to replace it.
bool kept_committing(const Outage& outage);

}  // namespace patroni::postmortem
