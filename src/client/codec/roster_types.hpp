// The members as our own rules see them.
#pragma once

#include "codec/known_store.hpp"
#include "codec/store_alarm.hpp"

#include <patroni/types/discovery.hpp>

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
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

/// The entries of a cluster that a caller does not need. See codec/packed_cluster.hpp.
struct PackedCluster {
    std::string scope = {};
    std::string system_identifier = {};
    WallTime responded_at{};                    ///< The latest of its entries.
    std::vector<std::int64_t> containers = {};  ///< The `fingerprint` of each entry, sorted.
    std::string rows = {};                      ///< The `known_row` of each, separated by commas.
};

/// What the entries do not show of the listing that they are from.
struct ListingFacts {
    std::size_t size = 0;
    std::vector<Problem> problems = {};
};

/// What a client keeps from one round of requests to the next.
struct RosterState {
    std::vector<RosterEntry> members = {};
    /// Further containers, which were all listed. Sorted by scope.
    std::vector<std::shared_ptr<const PackedCluster>> packed = {};
    WallTime found_at{};                       ///< When the source last listed its members.
    std::optional<ListingFacts> listing = {};  ///< Only for registrator.
    bool is_cached = false;                    ///< It has nothing that the cache of patctl lacks.
    /// The last known dynamic configuration of each cluster, by scope.
    std::map<std::string, Value> configs = {};
    KnownStore store = {};
    /// `report::promotion_due_since` by scope.
    std::map<std::string, WallTime> promotions_due = {};

    /// False if it has no members, or only forgotten ones.
    bool expects_members() const noexcept {
        const auto is_expected = [](const RosterEntry& one) { return !one.memory.is_forgotten; };
        return !packed.empty() || std::ranges::any_of(members, is_expected);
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
    /// The members are those of `Roster::recently_listed`, and the source was not read.
    bool is_excerpt = false;
    StoreAlarm alarm = StoreAlarm::none;  ///< Of the source. Also `none` if it is unknown.

    bool omits_clusters() const noexcept { return is_excerpt || !packed.empty(); }
};

RosterEntry to_entry(DiscoveredMember member);
std::vector<RosterEntry> to_entries(std::vector<DiscoveredMember> members);
/// Leaves out the memory.
DiscoveredMember to_discovered(const RosterEntry& entry);

Known to_known(RosterState state);
RosterState to_roster_state(const Known& known);

}  // namespace patroni
