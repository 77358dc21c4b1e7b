#pragma once

#include <patroni/timestamp.hpp>

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::postmortem {

/// The meaning of a log message. `messages()` has the texts.
enum class Kind : std::uint8_t {
    // In the log of Patroni.
    name,  ///< Only tells whose log it is.
    leads,
    follows,
    leads_standby_cluster,
    lock_free,
    lags,
    paused,
    promoted,
    switchover_request,
    failover_request,
    switchover,
    manual_failover,
    demotes_cluster,
    dcs_endpoint,
    dcs_lost,
    demotes_without_dcs,
    demotes_without_lock,
    api_unreachable,
    api_refused,
    api_silent,
    api_failed,
    postgres_down,
    start_failed,
    patroni_start,
    patroni_stop,
    patroni_killed,
    recovers,
    rewound,
    copied,
    reloads,
    // A promotion in the history of the cluster, if the logs of that member are missing.
    in_history,
    // In the status of a pod.
    out_of_memory,
    // In the log of PostgreSQL.
    ready,
    promoting,
    shutdown,
    shut_down,
    crash,
    disk_full,
    interrupted,
    last_commit,
    stream_ended,
    stream_broken,
    streaming,
    diverged,
    reloaded,
};

constexpr bool is_of_postgres(Kind kind) {
    return kind >= Kind::ready;
}

/// Texts are untrusted.
struct Event {
    Kind kind;
    WallTime time;
    bool has_zone = true;  ///< Otherwise `time` is local time, as if it were UTC.
    std::string member = {};
    std::string subject = {};  ///< Another member, or an endpoint of the DCS.
    std::string file = {};
    std::uint64_t line = 0;
};

using Events = std::vector<Event>;

struct Message {
    std::string_view text;  ///< For PostgreSQL its beginning, for Patroni any part.
    Kind kind;
};

std::span<const Message> messages();

/// Returns the words for a timeline; empty for an event that is not worth a line. It is escaped.
std::string description_of(const Event& event);

}  // namespace patroni::postmortem
