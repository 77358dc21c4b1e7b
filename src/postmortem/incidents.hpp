#pragma once

#include "postmortem/event.hpp"

#include <patroni/history.hpp>
#include <patroni/postmortem.hpp>

#include <chrono>
#include <optional>
#include <vector>

namespace patroni::postmortem {

/// What a source knows about the cluster.
struct ClusterPast {
    std::vector<HistoryEntry> history = {};
    std::optional<std::chrono::seconds> ttl = {};  ///< The present one.
};

/// The analysis. It has no I/O. The events can be in any order, and in the zones of their logs.
PostmortemReport find_incidents(Events events, const ClusterPast& cluster = {});

}  // namespace patroni::postmortem
