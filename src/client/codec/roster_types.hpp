// The members as our own rules see them.
#pragma once

#include "codec/known_store.hpp"
#include "codec/store_alarm.hpp"

#include <patroni/types/discovery.hpp>

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni {

/// What a client has learned about a member. A new fact belongs here, and in codec/known_document.
struct MemberMemory {
    /// Identifies a member whose source has only its address. It stays when the container gets
    /// another name or address. Empty if the source has Patroni's scopes and names.
    std::string key = {};
    std::string patroni_name = {};  ///< Only with a `key`. Empty if it is unknown.
    std::string system_identifier = {};
    std::string led_by = {};   ///< The last known leader of its cluster.
    bool was_primary = false;  ///< Only with a `key`: the role in its last response.

    FactSource cluster_source = FactSource::none;
    FactSource name_source = FactSource::none;
    FactSource postgres_source = FactSource::none;  ///< `none`: the source has listed the address.

    std::optional<WallTime> responded_at = {};  ///< The time of its last response.
    std::optional<WallTime> silent_since = {};  ///< When its REST API stopped responding.
    bool is_forgotten = false;                  ///< It was removed, and is not reported as missing.
    std::optional<WallTime> forgotten_at = {};  ///< A later response ends `is_forgotten`.
};

/// One member. DiscoveredMember describes the fields before `memory`.
struct RosterEntry {
    std::optional<std::string> name = {};
    std::optional<std::string> scope = {};
    std::optional<Origin> api = {};
    std::optional<HostPort> postgres = {};
    std::optional<RegistratorIdentity> registrator = {};
    std::optional<WallTime> seen_at = {};
    std::string alias = {};
    std::string registrator_id = {};
    MemberMemory memory = {};

    /// True if its source has only an address, so that the roster has learned its cluster and name.
    bool is_found_by_address() const noexcept { return !memory.key.empty(); }
    /// True for such a member from registrator.
    bool is_container() const noexcept { return is_found_by_address() && !registrator_id.empty(); }
    /// True if it ran as primary when it was last seen.
    bool was_primary() const noexcept {
        return is_found_by_address() ? memory.was_primary : memory.led_by == name;
    }
    std::string display_name() const {
        if (name) {
            return *name;
        }
        return api ? api->address.text() : std::string();
    }
};

/// What a client keeps from one round of requests to the next.
struct RosterState {
    std::vector<RosterEntry> members = {};
    WallTime found_at{};  ///< When the source last listed its members.
    /// The last known dynamic configuration of each cluster, by scope.
    std::map<std::string, Value> configs = {};
    KnownStore store = {};
    /// `report::promotion_due_since` by scope.
    std::map<std::string, WallTime> promotions_due = {};

    /// False if it has no members, or only forgotten ones.
    bool expects_members() const noexcept {
        return std::ranges::any_of(
            members, [](const RosterEntry& member) { return !member.memory.is_forgotten; });
    }
};

/// The members of one round, and what the source has published for it. The fields that it adds are
/// not kept, because they would look new later. Discovery and StatusReport describe them.
struct Census : RosterState {
    std::map<std::string, Cluster> clusters = {};
    std::optional<ClusterOverview> seed_overview = {};
    std::optional<Origin> seed = {};
    std::string source = {};
    std::vector<Problem> problems = {};
    bool is_remembered = false;
    StoreAlarm alarm = StoreAlarm::none;  ///< Of the source. Also `none` if it is unknown.
};

RosterEntry to_entry(DiscoveredMember member);
std::vector<RosterEntry> to_entries(std::vector<DiscoveredMember> members);
/// Leaves out the memory.
DiscoveredMember to_discovered(const RosterEntry& entry);

Known to_known(RosterState state);
RosterState to_roster_state(const Known& known);

}  // namespace patroni
