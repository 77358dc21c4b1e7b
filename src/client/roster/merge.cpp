#include "roster/merge.hpp"

#include "base/by_address.hpp"
#include "base/cluster_name.hpp"
#include "base/sort_by.hpp"
#include "codec/gone_members.hpp"
#include "codec/packed_cluster.hpp"

#include <algorithm>
#include <chrono>
#include <iterator>
#include <map>
#include <memory>
#include <ranges>
#include <set>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace patroni::roster {
namespace {

/// Members that are missing for longer were removed on purpose, except for the last replica.
constexpr std::chrono::hours k_missed{24};
constexpr std::chrono::minutes k_longest_ttl{5};
/// The oldest are dropped first.
constexpr std::size_t k_most_missing_members = 100;
/// If registrator stops, the keys of all its containers expire.
constexpr std::size_t k_most_missing_containers = 10'000;

/// Finds the entry that another list has for the same member.
class MemberIndex {
public:
    explicit MemberIndex(const Members& members) : members_(members) {
        for (std::size_t index = 0; index < members.size(); ++index) {
            const RosterEntry& member = members[index];
            if (member.is_found_by_address()) {
                by_key_.emplace(member.memory.key, index);
                by_id_.emplace(member.registrator_id, index);
            } else if (member.name) {
                by_name_.emplace(name_and_scope(member), index);
            }
            if (member.api && (member.is_found_by_address() || !member.name)) {
                by_api_.emplace(member.api->address, index);
            }
        }
    }

    std::optional<std::size_t> find(const RosterEntry& member) const {
        if (member.name && !member.is_found_by_address()) {
            return find_by_name(member);
        }
        if (const auto found = by_key_.find(member.memory.key); found != by_key_.end()) {
            return found->second;
        }
        // Each process makes its own keys.
        const auto listed = find_by_listing(member);
        return listed ? listed : find_ended(member);
    }

private:
    using NameAndScope = std::pair<std::string_view, std::string_view>;

    static NameAndScope name_and_scope(const RosterEntry& member) {
        return {*member.name, member.scope ? *member.scope : std::string_view()};
    }

    /// A source without scopes (`GET /cluster` before Patroni 3.2) has one cluster.
    std::optional<std::size_t> find_by_name(const RosterEntry& member) const {
        if (const auto found = by_name_.find(name_and_scope(member)); found != by_name_.end()) {
            return found->second;
        }
        const auto first = by_name_.lower_bound({*member.name, ""});
        if (first != by_name_.end() && first->first.first == *member.name &&
            (!member.scope || first->first.second.empty())) {
            return first->second;
        }
        return std::nullopt;
    }

    std::optional<std::size_t> find_by_listing(const RosterEntry& member) const {
        const auto found = member.api ? by_api_.find(member.api->address) : by_api_.end();
        if (found == by_api_.end()) {
            return std::nullopt;
        }
        const RosterEntry& other = members_[found->second];
        // Earlier releases have stored only the name of the container.
        if (member.registrator_id == other.registrator_id || member.registrator_id == other.alias) {
            return found->second;
        }
        return std::nullopt;
    }

    /// A container has no address after another one has taken it.
    std::optional<std::size_t> find_ended(const RosterEntry& member) const {
        const auto [begin, end] = by_id_.equal_range(member.registrator_id);
        for (auto found = begin; found != end; ++found) {
            const RosterEntry& other = members_[found->second];
            if ((!member.api || !other.api) && member.scope == other.scope &&
                member.memory.patroni_name == other.memory.patroni_name) {
                return found->second;
            }
        }
        return std::nullopt;
    }

    const Members& members_;
    std::unordered_map<std::string_view, std::size_t> by_key_;
    std::unordered_multimap<std::string_view, std::size_t> by_id_;
    std::map<NameAndScope, std::size_t> by_name_;
    ByAddress<std::size_t> by_api_;
};

WallTime last_sighting(const RosterEntry& member) {
    return member.is_container() ? *std::max(member.seen_at, member.memory.responded_at)
                                 : *member.seen_at;
}

/// When the listed and the missing members of each cluster were last seen.
class Sightings {
public:
    Sightings(const Members& listed, const Members& missing, WallTime now) : now_(now) {
        for (const Members* members : {&listed, &missing}) {
            for (const RosterEntry& member : *members) {
                if (!member.memory.is_forgotten && (member.scope || !member.is_container())) {
                    by_scope_.emplace(scope_of(member), &member);
                }
            }
        }
    }

    /// True if only one member of its cluster was seen later, and the cluster still exists. A
    /// former primary counts too, because a replica has taken its place.
    bool is_last_replica(const RosterEntry& missing) const {
        std::vector<WallTime> later = seen_after(missing, scope_of(missing));
        if (missing.scope && !missing.is_container()) {  // A source without scopes has one cluster.
            later.append_range(seen_after(missing, ""));
        }
        return later.size() == 1 && now_ - later.front() < k_missed;
    }

private:
    static std::string_view scope_of(const RosterEntry& member) {
        return member.scope ? *member.scope : std::string_view();
    }

    std::vector<WallTime> seen_after(const RosterEntry& missing, std::string_view scope) const {
        const std::string& own_identifier = missing.memory.system_identifier;
        std::vector<WallTime> later;
        const auto [begin, end] = by_scope_.equal_range(scope);
        for (const auto& [key, other] : std::ranges::subrange(begin, end)) {
            const std::string& identifier = other->memory.system_identifier;
            const bool is_of_namesake =
                !identifier.empty() && !own_identifier.empty() && identifier != own_identifier;
            const WallTime seen_at = other->seen_at ? last_sighting(*other) : now_;
            if (!is_of_namesake && seen_at > last_sighting(missing)) {
                later.push_back(seen_at);
            }
        }
        return later;
    }

    WallTime now_;
    std::unordered_multimap<std::string_view, const RosterEntry*> by_scope_;
};

bool is_expected_back(const RosterEntry& member, const Sightings& sightings, WallTime now) {
    if (member.is_container() ? !member.scope : !member.name) {
        return false;
    }
    if (now - last_sighting(member) < k_missed) {
        return true;
    }
    if (member.memory.is_forgotten) {
        return !member.is_container();  // The DCS can name its slot indefinitely.
    }
    return sightings.is_last_replica(member);
}

Members expected_back(const Members& missing, const Members& listed, WallTime now) {
    if (missing.empty()) {
        return {};
    }
    const Sightings sightings(listed, missing, now);
    Members expected;
    std::ranges::copy_if(missing, std::back_inserter(expected), [&](const RosterEntry& member) {
        return is_expected_back(member, sightings, now);
    });
    return expected;
}

/// True if another member has the same addresses.
bool has_new_name(const RosterEntry& missing, const Members& listed) {
    return std::ranges::any_of(listed, [&](const RosterEntry& member) {
        return member.api && member.api == missing.api && member.postgres == missing.postgres &&
               member.name && !member.seen_at;
    });
}

Members still_expected(Members missing, const Members& listed, WallTime listed_at, WallTime now) {
    for (RosterEntry& member : missing) {
        member.seen_at = member.seen_at.value_or(listed_at);
    }
    missing = expected_back(missing, listed, now);
    sort_by(missing, [&](const RosterEntry& member) { return now - last_sighting(member); });
    const bool has_containers = std::ranges::any_of(missing, &RosterEntry::is_container);
    missing.resize(std::min(missing.size(),
                            has_containers ? k_most_missing_containers : k_most_missing_members));
    for (RosterEntry& member : missing) {
        if (!member.is_container() && !member.memory.is_forgotten && has_new_name(member, listed)) {
            mark_forgotten(member, now);
        }
    }
    return missing;
}

void add_older_facts(RosterEntry& member, RosterEntry&& older, WallTime now) {
    const auto responded_at = std::max(member.memory.responded_at, older.memory.responded_at);
    const auto forgotten_at = std::max(member.memory.forgotten_at, older.memory.forgotten_at);
    const bool is_listed_again = older.seen_at && !member.seen_at;
    const bool was_forgotten =
        member.memory.is_forgotten || (older.memory.is_forgotten && !is_listed_again);
    // A Monitor lists the containers of other clusters without querying them.
    if (member.is_container() && older.api == member.api &&
        older.memory.responded_at > member.memory.responded_at) {
        older.seen_at = member.seen_at;
        member = std::move(older);
    } else if (!member.is_found_by_address() && member.memory.led_by.empty()) {
        member.memory.led_by = std::move(older.memory.led_by);
    }
    // A watch of the DCS sees no responses, but only a running Patroni keeps its key that long.
    const bool keeps_key = !member.is_found_by_address() && !member.seen_at &&
                           !member.memory.silent_since && forgotten_at < now - k_longest_ttl;
    member.memory.is_forgotten = was_forgotten && !keeps_key && responded_at <= forgotten_at;
    member.memory.responded_at = responded_at;
    member.memory.forgotten_at = forgotten_at;
}

/// nullptr if this scope is not packed.
std::shared_ptr<const PackedCluster> find_packed(const RosterState& known,
                                                 const std::string& scope) {
    const auto found = std::ranges::lower_bound(known.packed, scope, {}, &PackedCluster::scope);
    return found != known.packed.end() && (*found)->scope == scope ? *found : nullptr;
}

/// A cluster stays packed in `newer` if `older` has the same containers for it, or none. The later
/// responses count then. The other clusters are unpacked in both.
void merge_packed(RosterState& newer, RosterState& older) {
    if (newer.packed.empty()) {
        return codec::unpack_all(older);
    }
    for (auto& cluster : newer.packed) {
        const auto other = find_packed(older, cluster->scope);
        if (other && other->containers == cluster->containers &&
            other->responded_at > cluster->responded_at) {
            cluster = other;
        }
    }
    codec::unpack(older, [&](const PackedCluster& cluster) {
        const auto other = find_packed(newer, cluster.scope);
        return !other || other->containers != cluster.containers;
    });
    std::set<std::string> unpacked;
    for (const RosterEntry& member : older.members) {
        unpacked.insert(member.scope.value_or(""));
    }
    codec::unpack(newer,
                  [&](const PackedCluster& cluster) { return unpacked.contains(cluster.scope); });
}

/// Registrator can keep the key of a container that has ended, so its response counts instead.
WallTime last_sign_of_life(const RosterEntry& member, WallTime listed_at) {
    const WallTime last_listed_at = member.seen_at.value_or(listed_at);
    const WallTime responded_at = member.memory.responded_at.value_or(last_listed_at);
    return member.is_container() ? responded_at : std::max(responded_at, last_listed_at);
}

}  // namespace

Members match_members(Members& newer, Members older, WallTime listed_at, WallTime now,
                      const OnMatch& on_match) {
    if (older.empty()) {
        return {};
    }
    // The index points into `newer`, which `on_match` changes.
    const MemberIndex index(newer);
    std::vector<std::pair<RosterEntry*, RosterEntry*>> matches;
    Members missing;
    for (RosterEntry& member : older) {
        if (const auto found = index.find(member)) {
            matches.emplace_back(&newer[*found], &member);
        } else {
            missing.push_back(std::move(member));
        }
    }
    for (const auto& [member, before] : matches) {
        on_match(*member, std::move(*before));
    }
    return still_expected(std::move(missing), newer, listed_at, now);
}

Members merge_members(Members newer, Members older, WallTime listed_at, WallTime now) {
    const auto complete = [now](RosterEntry& member, RosterEntry&& before) {
        add_older_facts(member, std::move(before), now);
    };
    Members missing = match_members(newer, std::move(older), listed_at, now, complete);
    std::ranges::move(missing, std::back_inserter(newer));
    return newer;
}

RosterState merge(RosterState first, RosterState second) {
    if (first.found_at < second.found_at) {
        std::swap(first, second);
    }
    if (codec::is_other_store(second.store, first.store)) {
        return first;
    }
    first.is_cached = first.is_cached && second.is_cached;
    merge_packed(first, second);
    first.members = merge_members(std::move(first.members), std::move(second.members),
                                  second.found_at, first.found_at);
    first.configs.merge(second.configs);
    if (first.store.nodes.empty() && !second.store.id.empty()) {
        first.store = std::move(second.store);
    }
    return first;
}

RosterState without_cluster(RosterState known, std::string_view scope) {
    std::erase_if(known.packed,
                  [scope](const auto& cluster) { return selects_cluster(scope, cluster->scope); });
    std::erase_if(known.members, [scope](const RosterEntry& member) {
        return member.scope && selects_cluster(scope, *member.scope);
    });
    const auto is_of_cluster = [scope](const auto& entry) {
        return selects_cluster(scope, entry.first);
    };
    std::erase_if(known.configs, is_of_cluster);
    std::erase_if(known.promotions_due, is_of_cluster);
    return known;
}

RosterState without_forgotten(RosterState known, const ForgottenClusters& forgotten) {
    if (forgotten.empty()) {
        return known;
    }
    const auto is_outdated = [&](const std::string& cluster, WallTime known_at) {
        const auto found = forgotten.find(ClusterName::parse(cluster).scope);
        return found != forgotten.end() && known_at <= found->second;
    };
    std::size_t removed = std::erase_if(known.packed, [&](const auto& cluster) {
        return is_outdated(cluster->scope, cluster->responded_at);
    });
    removed += std::erase_if(known.members, [&](const RosterEntry& member) {
        return member.scope &&
               is_outdated(*member.scope, last_sign_of_life(member, known.found_at));
    });
    if (removed > 0) {
        known.listing.reset();  // The entries no longer show all that it has listed.
    }
    std::erase_if(known.promotions_due,
                  [&](const auto& due) { return is_outdated(due.first, due.second); });
    return known;
}

void mark_forgotten(RosterEntry& member, WallTime now) {
    member.memory.is_forgotten = true;
    member.memory.forgotten_at = now;
}

}  // namespace patroni::roster
