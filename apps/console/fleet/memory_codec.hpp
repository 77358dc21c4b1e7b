// What the console stores for its next run, as JSON. Unknown and missing fields are ignored.
#pragma once

#include "console/fleet/alerts.hpp"
#include "console/watch/watched_cluster.hpp"

#include <patroni/types/timestamp.hpp>

#include <map>
#include <string>
#include <string_view>

namespace console {

struct StoreMemory {
    patroni::WallTime watched_until{};
    std::string selection = {};  ///< See `WatchedStore::selection`; empty: unknown.
    std::map<Alerts::Cause, Alert> alerts = {};
};

/// It has no settings that can contain a password.
std::string encode(const ClusterMemory& memory);
std::string encode(const StoreMemory& memory);
ClusterMemory decode_cluster_memory(std::string_view json);
StoreMemory decode_store_memory(std::string_view json);
std::string encode(const std::vector<patroni::Partnership>& partnerships);
std::vector<patroni::Partnership> decode_partnerships(std::string_view json);

}  // namespace console
