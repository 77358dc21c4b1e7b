#pragma once

#include "setting_checks/config_rules.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::setting_checks {

/// Faults in `slots` (and its older names) and `ignore_slots`. Patroni does not create a slot with
/// a fault, and only logs an error.
std::vector<ConfigFault> slot_faults(const Value& config, const ServerVersions& versions = {});

/// New logical slots that have the name of a member's slot. Patroni does not create them.
std::vector<ConfigFault> slot_conflicts(const Value& config, const Value& before,
                                        const Cluster& seen);

/// What Patroni does to the permanent slots and to those of the replicas after a change.
struct SlotChanges {
    std::vector<std::string> dropped;  ///< They are removed, or created again with other fields.
    std::vector<std::string> copied;   ///< A replica gets a logical slot only while it is stopped.
};

SlotChanges slot_changes(const Value& before, const Value& config, const Cluster& seen);

/// For a change that lowers `wal_level` from logical. It is harmless if the configuration has no
/// logical slot, because only the servers know the others.
std::optional<ConfigFault> wal_level_fault(const Value& config, const Value& before,
                                           const ServerVersions& versions);

}  // namespace patroni::setting_checks
