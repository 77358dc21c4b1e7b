#include "doctor/slot_owner.hpp"

#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "observe/member_identity.hpp"

#include <patroni/types/version.hpp>

#include <algorithm>

namespace patroni::doctor {
namespace {

/// The first two are former names of the section.
bool is_permanent(const Slot& slot, const Value& dynamic) {
    for (const char* name : {"permanent_replication_slots", "permanent_slots", "slots"}) {
        const Value* section = dynamic.find(name);
        if (section != nullptr && section->find(slot.name) != nullptr) {
            return true;
        }
    }
    return false;
}

bool matches(const Value& pattern, const Slot& slot) {
    const auto allows = [&](const char* field, std::string_view value) {
        const std::string wanted = codec::text_field(pattern, field);
        return wanted.empty() || wanted == value;
    };
    return allows("name", slot.name) && allows("type", slot.is_logical ? "logical" : "physical") &&
           allows("database", slot.database) && allows("plugin", slot.plugin);
}

/// Patroni also ignores the slots with which Citus moves shards.
bool is_ignored(const Slot& slot, const Value& dynamic) {
    return slot.name.starts_with("citus_shard_") ||
           std::ranges::any_of(codec::list_field(dynamic, "ignore_slots"),
                               [&](const Value& pattern) { return matches(pattern, slot); });
}

/// An earlier Patroni treats them like any other slot.
bool ignores_failover_slots(const ClusterStatus& status) {
    constexpr Version k_since{4, 1, 0};
    return std::ranges::none_of(status.members, [&](const MemberHealth& member) {
        const auto version = Version::parse(member.patroni_version);
        return version && *version < k_since;
    });
}

}  // namespace

bool uses_slots(const ClusterFacts& cluster) {
    const Value* setting = cluster.dynamic_value("postgresql.use_slots");
    return setting == nullptr || cluster_settings::parse_bool(*setting) == true;
}

SlotOwner owner_of(const Slot& slot, const ClusterFacts& cluster) {
    if (observe::is_slot_of_member(cluster.status, slot.name)) {
        return SlotOwner::member;
    }
    if (slot.has_failover && ignores_failover_slots(cluster.status)) {
        return SlotOwner::postgres;
    }
    if (uses_slots(cluster) && is_permanent(slot, cluster.dynamic)) {
        return SlotOwner::permanent;
    }
    if (is_ignored(slot, cluster.dynamic)) {
        return SlotOwner::user;
    }
    if (cluster.dynamic.is_null() || cluster.status.has_problem(problem_kind::unlisted_member)) {
        return SlotOwner::unknown;
    }
    return SlotOwner::nobody;
}

}  // namespace patroni::doctor
