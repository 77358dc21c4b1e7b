// Corrects the status of a watched cluster whose keys cannot be read, or are lost.
#pragma once

#include <patroni/status.hpp>
#include <patroni/types/cluster.hpp>

#include <string_view>

namespace patroni::report {

/// Only a program that has seen the keys before can report this problem.
inline constexpr std::string_view k_keys_lost = "keys_lost";

/// What a watch of a DCS knows about the keys of one cluster.
struct WatchedKeys {
    bool is_store_down = false;
    bool are_lost = false;
    const Cluster* last_read = nullptr;  ///< nullptr: this process has never read them.

    bool are_current() const noexcept { return !is_store_down && !are_lost; }
};

/// Also removes the problems of the DCS itself, which the watch reports once for all clusters.
void correct_for_keys(ClusterStatus& status, const WatchedKeys& keys);

}  // namespace patroni::report
