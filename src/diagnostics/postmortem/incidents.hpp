#pragma once

#include "postmortem/log.hpp"

#include <patroni/postmortem.hpp>
#include <patroni/types/history.hpp>
#include <patroni/types/result.hpp>

#include <chrono>
#include <optional>
#include <vector>

namespace patroni::postmortem {

/// What a source knows about the cluster. The settings are the present ones.
struct ClusterPast {
    std::vector<HistoryEntry> history = {};
    std::optional<std::chrono::seconds> ttl = {};
    bool has_failsafe_mode = false;
    bool has_synchronous_mode = false;
};

/// The analysis. It has no I/O. Each log has a member, and its times can be local ones. The error
/// is config, for logs that are not those of one cluster, or are beyond a limit.
Result<PostmortemReport> find_incidents(std::vector<Log> logs, const ClusterPast& cluster = {},
                                        const Span& period = {});

}  // namespace patroni::postmortem
