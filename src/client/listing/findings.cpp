#include "listing/findings.hpp"

#include "base/redirect.hpp"
#include "base/wall_now.hpp"
#include "rest/address_map.hpp"
#include "roster/listing.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace patroni {
namespace {

void place_members(const Findings& found) {
    // Patroni can publish an address that works only inside its container.
    const bool lacks_ports =
        std::ranges::count(found.discovery.problems, "postgres_unread", &Problem::kind) > 0;
    const auto postgres =
        lacks_ports ? roster::PublishedAddress::ignored : roster::PublishedAddress::used;
    std::vector<roster::ClusterRecords> records;
    for (const observe::OverviewAnswer& answer : found.overviews) {
        if (!answer.overview) {
            continue;
        }
        const RosterEntry& sender = found.discovery.members[answer.member];
        const PublishedMember* leader = answer.overview->leader();
        records.push_back({.scope = sender.scope.value_or(""),
                           .system_identifier = sender.memory.system_identifier,
                           .leader = leader != nullptr ? leader->name : "",
                           .members = &answer.overview->members});
    }
    roster::place_by_records(found.discovery.members, records, FactSource::cluster, postgres);
    for (const Discovery& stored : found.stored) {
        roster::place_by_records(found.discovery.members, records_of(stored), FactSource::dcs,
                                 postgres);
    }
}

/// `GET /cluster` lists a removed member until its key expires. A leader or a synchronous standby
/// matters until then.
void drop_forgotten_records(const Findings& found) {
    std::set<std::tuple<std::optional<std::string>, std::string, std::string>> forgotten;
    for (const RosterEntry& member : found.discovery.members) {
        if (member.memory.is_forgotten) {
            forgotten.emplace(member.scope, member.memory.system_identifier,
                              member.memory.patroni_name);
        }
    }
    for (observe::OverviewAnswer& answer : found.overviews) {
        if (forgotten.empty() || !answer.overview) {
            continue;
        }
        const RosterEntry& sender = found.discovery.members[answer.member];
        std::erase_if(answer.overview->members, [&](const PublishedMember& record) {
            return record.role == Role::replica &&
                   forgotten.contains({sender.scope, sender.memory.system_identifier, record.name});
        });
    }
}

void remember_members(const Findings& found, roster::Roster& roster) {
    if (found.discovery.is_remembered && !roster::lists_addresses(found.source.kind)) {
        return;
    }
    if (found.discovery.is_excerpt) {
        return;  // Each response was the expected one.
    }
    RosterState learned = roster::learned_from(found.discovery, found.observations);
    learned.members.insert(learned.members.end(), found.skipped.begin(), found.skipped.end());
    restore_published_addresses(learned.members);
    roster.remember(std::move(learned));
}

}  // namespace

bool Findings::has_other_clusters() const {
    return !skipped.empty() || discovery.omits_clusters() ||
           keys.has_stopped_cluster_beside(discovery.members);
}

std::vector<observe::Group> Findings::clusters() const {
    return observe::group_members(discovery, observations, has_other_clusters());
}

std::vector<observe::Group> Findings::wanted_clusters(const IsWantedCluster& is_wanted) const {
    std::vector<observe::Group> wanted = clusters();
    std::erase_if(wanted, [&](const observe::Group& group) {
        return !is_wanted(group.scope, group.system_identifier.value_or(""));
    });
    return wanted;
}

void place_listed_addresses(const Seeds& source, roster::Members& members,
                            roster::Observations& observations) {
    restore_published_addresses(members);
    roster::place_by_responses(members, observations);
    rest::map_addresses(source, members);  // A response can have shown a name.
}

void update_roster(const Findings& found, roster::ContainerNames& names, roster::Roster& roster) {
    if (roster::lists_addresses(found.source.kind)) {
        restore_published_addresses(found.discovery.members);
        place_members(found);
    }
    if (found.source.kind == Seeds::Kind::registrator) {
        roster::Members& containers = found.discovery.members;
        roster::settle_ended_containers(containers, found.observations, found.skipped, wall_now());
        drop_forgotten_records(found);
        names.assign(containers, found.clusters());
    }
    remember_members(found, roster);
    rest::map_addresses(found.source, found.discovery.members);
}

}  // namespace patroni
