#pragma once

#include "client_config/environment.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/discovery.hpp>
#include <patroni/types/result.hpp>

namespace patroni::client_config {

// A cache of the members of each source and the nodes of its DCS, for the time when the DCS does
// not respond. It is in $XDG_CACHE_HOME/patctl or ~/.cache/patctl, one file per source, with names,
// addresses and synchronous_mode, without secrets. The files can be removed at any time.

/// Returns no members if there is no file.
Known load_known_members(const Seeds& source, const Environment& environment);

/// Returns an Error of kind `config` if the members of this source cannot be saved. Each run then
/// starts without them, and takes a cluster that has lost its replicas for one that never had any.
Result<void> check_known_members(const Seeds& source, const Environment& environment);

/// Merges the result of `Client::known` or `Monitor::known` with what other processes have saved.
/// Ignores errors of the file system.
void save_known_members(const Seeds& source, const Known& known, const Environment& environment);

/// The same after `Client::forget_member`. It also changes the files of other sources of the same
/// cluster.
void save_forgotten_members(const Seeds& source, const Known& known,
                            const Environment& environment);

/// Removes a cluster from the files of this source, after `Monitor::forget_cluster`. What another
/// process has learned about it before does not come back.
void remove_known_cluster(Seeds source, const std::string& scope, const Environment& environment);

}  // namespace patroni::client_config
