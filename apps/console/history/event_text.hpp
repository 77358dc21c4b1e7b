// The sentences of events and problems.
#pragma once

#include "console/watch/watched_cluster.hpp"

#include <string>
#include <string_view>

namespace console {

/// "Failover from pg1 to pg2; no writes for up to 21.3 s".
std::string leader_text(const LeaderChange& change);
/// True for the `leader_text` of a leader change. Only the text records one that the console did
/// not observe, and other consoles send only the text.
bool names_two_leaders(std::string_view text);
/// "anna: silences pg2 until 14:00:00 UTC: new disks".
std::string work_text(const std::string& cluster, const PlannedWork& work, patroni::WallTime now);
std::string lost_host_text(const std::string& host);
/// "pg2: 2.4 GB behind".
std::string sentence(const patroni::ClusterProblem& problem);
/// Also with its forecast and planned work.
std::string sentence(const TimedProblem& problem);
/// The short form for lists: "pg2 has been gone for 40 s".
std::string summary(const patroni::ClusterStatus& status, const TimedProblem& problem);

}  // namespace console
