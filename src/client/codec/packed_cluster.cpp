#include "codec/packed_cluster.hpp"

#include "codec/json.hpp"
#include "codec/known_document.hpp"
#include "codec/source_name.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

namespace patroni::codec {
namespace {

using Siblings = std::vector<const RosterEntry*>;

/// A missing container must expire, and a silent one can be forgotten or replaced.
bool is_settled(const Siblings& containers) {
    return std::ranges::all_of(containers, [&](const RosterEntry* container) {
        return container->is_container() && container->api && !container->seen_at &&
               container->memory.cluster_source == FactSource::live &&
               !container->memory.silent_since &&
               container->memory.system_identifier == containers.front()->memory.system_identifier;
    });
}

PackedCluster packed_cluster(const std::string& scope, const Siblings& containers) {
    PackedCluster cluster{.scope = scope,
                          .system_identifier = containers.front()->memory.system_identifier};
    for (const RosterEntry* container : containers) {
        const bool is_listed = container->memory.postgres_source == FactSource::none;
        cluster.containers.push_back(fingerprint(container->registrator_id,
                                                 container->api.value_or(Origin()).address,
                                                 is_listed ? container->postgres : std::nullopt));
        cluster.responded_at =
            std::max(cluster.responded_at, container->memory.responded_at.value_or(WallTime()));
        cluster.rows += cluster.rows.empty() ? "" : ",";
        cluster.rows += to_json(known_row(*container));
    }
    std::ranges::sort(cluster.containers);
    return cluster;
}

std::map<std::string, Siblings> containers_by_scope(const RosterState& known) {
    std::map<std::string, Siblings> by_scope;
    for (const RosterEntry& member : known.members) {
        if (member.scope && member.is_found_by_address()) {
            by_scope[*member.scope].push_back(&member);
        }
    }
    return by_scope;
}

}  // namespace

std::int64_t fingerprint(std::string_view registrator_id, const HostPort& api,
                         const std::optional<HostPort>& listed_postgres) {
    constexpr std::uint64_t k_exact_in_json = (std::uint64_t{1} << 53) - 1;
    std::uint64_t hash = stable_hash(api.host, stable_hash(registrator_id) + api.port);
    if (listed_postgres) {
        hash = stable_hash(listed_postgres->host, hash + listed_postgres->port);
    }
    return static_cast<std::int64_t>(hash & k_exact_in_json);
}

void pack(RosterState& known, const SelectsCluster& selects) {
    // A packed cluster can have got a further container.
    unpack(known, [loose = containers_by_scope(known)](const PackedCluster& cluster) {
        return loose.contains(cluster.scope);
    });
    std::set<std::string> packed;
    for (const auto& [scope, containers] : containers_by_scope(known)) {
        if (is_settled(containers) &&
            selects(scope, containers.front()->memory.system_identifier)) {
            known.packed.push_back(
                std::make_shared<const PackedCluster>(packed_cluster(scope, containers)));
            packed.insert(scope);
        }
    }
    if (packed.empty()) {
        return;
    }
    std::erase_if(known.members, [&](const RosterEntry& member) {
        return member.scope && member.is_found_by_address() && packed.contains(*member.scope);
    });
    std::ranges::sort(known.packed, {}, &PackedCluster::scope);
}

void unpack(RosterState& known, const std::function<bool(const PackedCluster&)>& selects) {
    std::erase_if(known.packed, [&](const std::shared_ptr<const PackedCluster>& cluster) {
        if (!selects(*cluster)) {
            return false;
        }
        // The containers of a damaged line are queried as new ones.
        if (const auto rows = parse_json("[" + cluster->rows + "]"); rows && rows->if_array()) {
            add_known_members(*rows->if_array(), known.members);
        }
        return true;
    });
}

void unpack_all(RosterState& known) {
    unpack(known, [](const PackedCluster&) { return true; });
}

}  // namespace patroni::codec
