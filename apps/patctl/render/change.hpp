#pragma once

#include "codec/documents.hpp"
#include "patctl/options/options.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace patctl::render {

/// The plan before the confirmation: a sentence, the requests, the failover candidates of a leader
/// change, and the warnings. Empty if the plan is refused. `has_dcs`: a leader change can also be
/// requested in the DCS.
std::string plan_text(const patroni::OperationPlan& plan, bool has_dcs);

/// The result of a change: for people, as TSV with a line for each member, or as a document.
std::string change_result(const patroni::codec::OperationReport& report, Format format);

/// The result of one of several changes: "pg2  restarted (3210 ms)", or its document. `about` is at
/// the beginning of the line.
std::string step_line(const std::string& about, const patroni::codec::OperationReport& report,
                      Format format);

/// A table of the failover candidates, the best first, with the receive lag or the reason why a
/// member is not eligible.
std::string candidate_lines(const patroni::ClusterStatus& cluster);

/// The members with a pending restart, and those that do not respond.
std::string config_lines(const patroni::ClusterStatus& cluster);

/// "  1.7 s".
std::string seconds_text(std::chrono::steady_clock::duration time);

}  // namespace patctl::render
