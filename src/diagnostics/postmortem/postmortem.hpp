#pragma once

#include "doctor/doctor.hpp"
#include "postmortem/log.hpp"

#include <patroni/postmortem.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::postmortem {

/// `run_postmortem` after the configuration was loaded. It needs logs or a cluster.
Result<PostmortemReport> run(const std::vector<std::string>& logs,
                             const std::optional<doctor::Request>& cluster, const Span& period);

/// docs/schema/postmortem-1.json.
Value postmortem_document(const PostmortemReport& report);

}  // namespace patroni::postmortem
