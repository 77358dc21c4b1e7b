#include "roster/listing.hpp"

#include "codec/gone_members.hpp"
#include "codec/roster_types.hpp"
#include "roster/wanted_clusters.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <functional>
#include <map>
#include <random>
#include <utility>

namespace patroni::roster {
namespace {

/// `silent_since` is continued if the last round is not older than this.
constexpr std::chrono::minutes k_max_gap{1};

/// The source says only where the member is. An address that it no longer has stays.
void continue_entry(RosterEntry& member, RosterEntry&& known) {
    member.scope = std::move(known.scope);
    const bool may_be_new_container = known.seen_at && known.memory.silent_since;
    member.memory = std::move(known.memory);
    if (known.seen_at && member.memory.is_forgotten) {
        // Its name has been used again, probably for a new cluster of the same scope.
        member.memory.is_forgotten = false;
        member.memory.system_identifier.clear();
    }
    if (member.postgres) {
        member.memory.postgres_source = FactSource::none;
    } else {
        member.postgres = std::move(known.postgres);
    }
    if (may_be_new_container) {
        member.memory.cluster_source = FactSource::none;
    }
}

/// A tunnel can lead to another cluster than before, even to one of the same name.
bool is_of_known_cluster(const ClusterOverview& overview, const Members& known) {
    return std::ranges::any_of(overview.members, [&](const PublishedMember& member) {
        return member.api && std::ranges::count(known, member.api, &RosterEntry::api) > 0;
    });
}

void add_gone(Cluster& cluster, const RosterEntry& member) {
    if (member.memory.system_identifier.empty() ||
        cluster.initialize == member.memory.system_identifier) {
        codec::add_vanished(cluster.gone, member, cluster.leader);
    }
}

void add_gone(ClusterOverview& overview, const RosterEntry& member) {
    if (!overview.scope || !member.scope || overview.scope == member.scope) {
        const PublishedMember* leader = overview.leader();
        codec::add_vanished(overview.gone, member,
                            leader != nullptr ? std::optional(leader->name) : std::nullopt);
    }
}

/// A former leader without a member key may still run as a second primary.
void query_former_leaders(Census& listed, WallTime now) {
    const auto add = [&](const std::optional<std::string>& scope,
                         const std::vector<GoneMember>& all) {
        for (const GoneMember& gone : all) {
            if (gone.may_have_led && (gone.api || gone.postgres)) {
                listed.members.push_back(as_missing(gone, scope, now));
            }
        }
    };
    for (const auto& [scope, cluster] : listed.clusters) {
        add(scope, cluster.gone);
    }
    if (const auto& overview = listed.seed_overview) {
        add(overview->scope, overview->gone);
    }
}

/// `GET /cluster` reports every member without the lock as a replica, so only a response counts.
void set_cluster_and_leader(RosterEntry& member, const Census& polled,
                            const Result<MemberStatus>& response) {
    const auto cluster = polled.clusters.find(member.scope.value_or(""));
    if (cluster != polled.clusters.end()) {
        member.memory.led_by = codec::leader_of(cluster->second, member.name.value_or(""));
        member.memory.system_identifier = cluster->second.initialize.value_or("");
    } else if (response && polled.seed_overview && polled.seed_overview->leader() != nullptr) {
        member.memory.led_by = polled.seed_overview->leader()->name;
    }
    if (response && response->role == Role::primary) {
        member.memory.led_by = member.name.value_or("");
    }
}

/// `GET /cluster` has no scope before Patroni 3.2.
std::optional<std::string> reported_scope(const std::vector<observe::Observation>& observations) {
    for (const observe::Observation& seen : observations) {
        if (seen.answer && !seen.answer->scope.empty()) {
            return seen.answer->scope;
        }
    }
    return std::nullopt;
}

}  // namespace

bool lists_addresses(Seeds::Kind source) {
    return source == Seeds::Kind::registrator || source == Seeds::Kind::members;
}

/// Processes share the cache, so each one counts from a random number.
std::string make_key() {
    constexpr std::uint64_t k_max_start = 900'000'000'000'000;  // Short strings need no allocation.
    static std::atomic<std::uint64_t> last = [] {
        std::random_device device;
        return std::uniform_int_distribution<std::uint64_t>(0, k_max_start)(device);
    }();
    return std::to_string(++last);
}

RosterState adopt(const Known& known, Seeds::Kind source) {
    RosterState state = to_roster_state(known);
    if (source != Seeds::Kind::registrator) {
        codec::unpack_all(state);
    }
    add_keys(state.members, source);
    return state;
}

void add_keys(Members& members, Seeds::Kind source) {
    if (!lists_addresses(source)) {
        // They are of another source.
        std::erase_if(members, std::mem_fn(&RosterEntry::is_found_by_address));
        return;
    }
    std::map<std::optional<std::string>, std::vector<RosterEntry*>> primaries;
    for (RosterEntry& member : members) {
        if (member.is_found_by_address() || !member.api) {
            continue;
        }
        if (member.was_primary()) {
            primaries[member.scope].push_back(&member);
        }
        member.memory.key = make_key();
        member.memory.led_by.clear();  // It is the name of a container.
        if (source == Seeds::Kind::registrator && member.registrator_id.empty()) {
            member.registrator_id = member.alias = member.display_name();
        }
    }
    for (const auto& [scope, of_scope] : primaries) {
        of_scope.front()->memory.was_primary = of_scope.size() == 1;  // Or they have the same name.
    }
}

Census make_census(Discovery found, RosterState known, Seeds::Kind source, WallTime now) {
    Census listed;
    if (source == Seeds::Kind::registrator) {
        listed.listing = {.size = found.members.size(), .problems = found.problems};
    }
    drop_packed_containers(found.members, known);
    listed.packed = std::move(known.packed);
    listed.members = to_entries(std::move(found.members));
    listed.clusters = std::move(found.clusters);
    listed.seed_overview = std::move(found.seed_overview);
    listed.seed = std::move(found.seed);
    listed.source = std::move(found.source);
    listed.problems = std::move(found.problems);
    add_keys(listed.members, source);
    listed.found_at = now;
    listed.promotions_due = std::move(known.promotions_due);
    const bool is_in_overview =
        listed.seed_overview && is_of_known_cluster(*listed.seed_overview, known.members);
    const bool is_recent = now - known.found_at < k_max_gap;
    const auto on_match = [&](RosterEntry& member, RosterEntry&& before) {
        const bool is_continued = is_recent && member.api == before.api;
        const auto silent_since = is_continued ? before.memory.silent_since : std::nullopt;
        if (lists_addresses(source)) {
            continue_entry(member, std::move(before));
        }
        member.memory.silent_since = silent_since;
    };
    for (RosterEntry& missing :
         match_members(listed.members, std::move(known.members), known.found_at, now, on_match)) {
        const auto cluster = listed.clusters.find(missing.scope.value_or(""));
        if (source == Seeds::Kind::registrator && missing.is_container()) {
            if (missing.memory.is_forgotten) {  // A dead host would delay each round.
                missing.api.reset();
                missing.postgres.reset();
            }
            listed.members.push_back(std::move(missing));
        } else if (cluster != listed.clusters.end()) {
            add_gone(cluster->second, missing);
        } else if (is_in_overview) {
            add_gone(*listed.seed_overview, missing);
        }
    }
    query_former_leaders(listed, now);
    return listed;
}

Census census_of_excerpt(RosterState excerpt, WallTime now) {
    Discovery found;
    found.source = to_string(Seeds::Kind::registrator);
    found.problems = excerpt.listing.value_or(ListingFacts()).problems;
    for (const RosterEntry& container : excerpt.members) {
        if (container.seen_at) {
            continue;
        }
        DiscoveredMember& member = found.members.emplace_back(to_discovered(container));
        if (container.memory.postgres_source != FactSource::none) {
            member.postgres.reset();
        }
    }
    Census census =
        make_census(std::move(found), std::move(excerpt), Seeds::Kind::registrator, now);
    census.is_excerpt = true;
    return census;
}

bool is_expected_response(const RosterEntry& container, bool was_silent,
                          const Result<MemberStatus>& response) {
    if (!response || was_silent) {
        return !response && was_silent;
    }
    const MemberMemory& known = container.memory;
    return container.scope == response->scope && !known.is_forgotten &&
           known.was_primary == (response->role == Role::primary) &&
           known.system_identifier ==
               response->system_identifier.value_or(known.system_identifier) &&
           known.patroni_name == response->name.value_or(known.patroni_name);
}

bool is_leftover(const RosterEntry& member) {
    return member.is_container() && !member.seen_at && member.memory.silent_since;
}

RosterEntry as_missing(const GoneMember& gone, const std::optional<std::string>& scope,
                       WallTime now) {
    return {.name = gone.name,
            .scope = scope,
            .api = gone.api,
            .postgres = gone.postgres,
            .seen_at = now};
}

Census recall(RosterState known) {
    std::erase_if(known.members, [](const RosterEntry& member) {
        return member.memory.is_forgotten && member.seen_at && !member.is_container();
    });
    for (RosterEntry& member : known.members) {
        if (!member.is_container()) {
            member.seen_at.reset();  // It may have a member key again.
        }
    }
    Census recalled{std::move(known)};
    recalled.is_remembered = true;
    return recalled;
}

RosterState learned_from(const Census& polled,
                         const std::vector<observe::Observation>& observations) {
    RosterState learned;
    learned.packed = polled.packed;
    learned.found_at = polled.found_at;
    learned.listing = polled.listing;
    learned.store = polled.store;
    learned.members.reserve(polled.members.size());
    const auto scope_of_all = reported_scope(observations);
    for (std::size_t index = 0; index < polled.members.size(); ++index) {
        if (polled.members[index].is_found_by_address()) {
            learned.members.push_back(polled.members[index]);
            continue;
        }
        RosterEntry member = polled.members[index];
        if (member.seen_at) {
            continue;  // The roster has the time of its last sighting.
        }
        const observe::Observation& seen = observations[index];
        if (seen.answer) {
            member.memory.responded_at = seen.at;
        }
        if (!member.scope && member.name) {
            member.scope = scope_of_all;
        }
        set_cluster_and_leader(member, polled, seen.answer);
        learned.members.push_back(std::move(member));
    }
    for (const auto& [scope, cluster] : polled.clusters) {
        learned.configs[scope] = cluster.config;
        for (const GoneMember& gone : cluster.gone) {
            if (gone.api && codec::is_key(gone.named_in)) {
                learned.members.push_back(as_missing(gone, scope, polled.found_at));
                learned.members.back().memory.system_identifier = cluster.initialize.value_or("");
            }
        }
    }
    return learned;
}

}  // namespace patroni::roster
