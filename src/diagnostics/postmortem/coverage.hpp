// What was read, and what is missing. The sentences are escaped.
#pragma once

#include "postmortem/course.hpp"

#include <patroni/postmortem.hpp>

#include <string>
#include <vector>

namespace patroni::postmortem {

/// Returns one entry for each member and program.
std::vector<LogCoverage> coverage_of(const Evidence& evidence);

/// Returns a sentence for each log of a known member that does not cover this time.
std::vector<std::string> missing_logs(const Evidence& evidence, Span period);

/// The same for an incident that has no length.
std::vector<std::string> missing_logs_at(const Evidence& evidence, WallTime time);

/// Decides whether the logs of a failure are complete: those of the old leader until it has
/// rejoined, and those of the others until there is a primary again.
std::vector<std::string> missing_logs(const Course& course);

}  // namespace patroni::postmortem
