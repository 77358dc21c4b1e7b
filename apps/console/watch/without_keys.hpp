// Corrects the status of a cluster whose keys cannot be read, or are lost.
#pragma once

#include "console/text/kinds.hpp"

#include <patroni/cluster.hpp>
#include <patroni/status.hpp>

#include <string_view>

namespace console {

/// They are reported once per store. Without keys the limits of `lagging` are unknown.
void remove_store_problems(patroni::ClusterStatus& status, bool has_keys);
/// Patroni chooses no synchronous standby without the DCS. So if the last keys have named none,
/// commits cannot wait for one that is not connected.
void apply_last_sync_key(patroni::ClusterStatus& status, const patroni::Cluster& last_keys);
/// Patroni chooses a candidate by keys that cannot be read now.
void clear_candidates(patroni::ClusterStatus& status);
/// Adds the problem `k_keys_lost`.
void add_lost_keys(patroni::ClusterStatus& status);

}  // namespace console
