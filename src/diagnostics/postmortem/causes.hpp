#pragma once

#include <cstdint>
#include <string_view>

namespace patroni::postmortem {

enum class Cause : std::uint8_t {
    switchover,
    manual_failover,
    cluster_demoted,
    restarted,
    dcs_unreachable,
    isolated,
    dcs_down,
    host_lost,
    out_of_memory,
    stalled,
    killed,
    stopped,
    crashed,
    stopped_by_hand,
    disk_full,
    start_failed,
    // Why there was no failover.
    paused,
    lag,
};

/// Returns its identifier in docs/reference/causes.md. Some causes share one.
std::string_view name_of(Cause cause);

/// Returns a sentence, in which {} is the old leader.
std::string_view sentence_of(Cause cause);

}  // namespace patroni::postmortem
