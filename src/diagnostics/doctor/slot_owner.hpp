#pragma once

#include "doctor/findings.hpp"

namespace patroni::doctor {

/// Why a replication slot exists, as Patroni sees it.
enum class SlotOwner {
    unknown,    ///< The dynamic configuration or a member is not known.
    member,     ///< Patroni keeps it for another member.
    permanent,  ///< It is listed in `slots`.
    postgres,   ///< It has the option `failover`, so PostgreSQL copies it.
    user,       ///< It matches `ignore_slots`.
    nobody,     ///< Patroni drops it as soon as it can.
};

/// Otherwise Patroni ignores the section `slots`, but still drops unknown slots.
bool uses_slots(const ClusterFacts& cluster);

SlotOwner owner_of(const Slot& slot, const ClusterFacts& cluster);

}  // namespace patroni::doctor
