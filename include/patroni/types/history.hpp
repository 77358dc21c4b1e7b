#pragma once

#include <patroni/types/lsn.hpp>

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The end of one PostgreSQL timeline. Each promotion ends a timeline and starts the next one.
struct HistoryEntry {
    /// The timeline that ended.
    std::int64_t timeline = 0;
    /// The WAL position where it ended.
    Lsn lsn;
    /// From PostgreSQL's history file: "no recovery target specified" after an ordinary promotion.
    std::string reason;
    /// ISO 8601 as written; nullopt if Patroni did not record it.
    std::optional<std::string> timestamp;
    std::optional<std::string> new_leader;  ///< The promoted member; Patroni >= 2.1.1.
    /// The name that registrator has for `new_leader`. Only `patctl follow` sets it.
    std::optional<std::string> new_leader_alias = {};

    friend bool operator==(const HistoryEntry&, const HistoryEntry&) = default;
};

/// The past timelines of a cluster, oldest first. This is the response to `GetHistory` (`GET
/// /history`, Patroni >= 1.6.1). The key `history` in the DCS has the same rows.
struct History {
    std::vector<HistoryEntry> entries;
    /// The number of rows that are not `[timeline, position, reason, ...]`.
    std::size_t unreadable = 0;
};

}  // namespace patroni
