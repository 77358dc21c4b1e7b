// The part of StatusRound that finds the cluster and the names of each member, and remembers them.
#include "base/wall_now.hpp"
#include "roster/listing.hpp"
#include "roster/placement.hpp"
#include "status/status_round.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

namespace patroni {

void StatusRound::read_keys_of_patroni(const Indices& members) {
    for (Seeds& source : memory_->keys.sources(
             seeds_, members_.discovery(), members_.observations(), members, uses_member_names_)) {
        ++pending_;
        operations_.push_back(
            discovery::discover(http_, {std::move(source), nullptr, part_of(deadline_, 90)},
                                [self = shared_from_this()](Result<Discovery> stored) {
                                    self->memory_->keys.on_read(stored);
                                    if (stored) {
                                        self->stored_.push_back(*std::move(stored));
                                    }
                                    self->end_step();
                                }));
    }
}

bool StatusRound::has_other_clusters() const {
    return !members_.skipped().empty() ||
           memory_->keys.has_stopped_cluster_beside(members_.discovery().members);
}

/// What the roster has about the cluster of these members.
roster::Members StatusRound::known_siblings(const Indices& members) const {
    if (seeds_.kind == Seeds::Kind::api) {
        return members_.roster().known().members;
    }
    const auto placed = std::ranges::find_if(members, [this](std::size_t index) {
        return members_.observations()[index].answer.has_value();
    });
    if (placed == members.end()) {
        return {};
    }
    const DiscoveredMember& member = members_.discovery().members[*placed];
    roster::Members known = members_.roster().members_of(member.scope.value_or(""));
    std::erase_if(known, [&](const DiscoveredMember& other) {
        return roster::differ(other.system_identifier, member.system_identifier);
    });
    return known;
}

void StatusRound::update_roster() {
    if (roster::lists_addresses(seeds_.kind)) {
        place_members();
    }
    if (seeds_.kind != Seeds::Kind::registrator) {
        return members_.remember_members();
    }
    roster::Members& containers = members_.members();
    roster::settle_ended_containers(containers, members_.observations(), members_.skipped(),
                                    wall_now());
    drop_forgotten_records();
    const auto clusters = topology::group_members(members_.discovery(), members_.observations(),
                                                  has_other_clusters());
    memory_->names.assign(containers, clusters);
    members_.remember_members();
    if (uses_member_names_) {
        roster::use_patroni_names(containers, clusters);
    }
}

void StatusRound::place_members() {
    // Patroni can publish an address that works only inside its container.
    const bool lacks_ports =
        std::ranges::count(members_.discovery().problems, "postgres_unread", &Problem::kind) > 0;
    const auto postgres =
        lacks_ports ? roster::PublishedAddress::ignored : roster::PublishedAddress::used;
    std::vector<roster::ClusterRecords> records;
    for (const topology::OverviewAnswer& answer : overviews_) {
        if (!answer.overview) {
            continue;
        }
        const DiscoveredMember& sender = members_.members()[answer.member];
        const PublishedMember* leader = answer.overview->leader();
        records.push_back({.scope = sender.scope.value_or(""),
                           .system_identifier = sender.system_identifier,
                           .leader = leader != nullptr ? leader->name : "",
                           .members = &answer.overview->members});
    }
    roster::place_by_records(members_.members(), records, FactSource::cluster, postgres);
    for (const Discovery& stored : stored_) {
        roster::place_by_records(members_.members(), records_of(stored), FactSource::dcs, postgres);
    }
}

/// `GET /cluster` lists a removed member until its key expires. A leader or a synchronous standby
/// matters until then.
void StatusRound::drop_forgotten_records() {
    std::set<std::tuple<std::optional<std::string>, std::string, std::string>> forgotten;
    for (const DiscoveredMember& member : members_.members()) {
        if (member.is_forgotten) {
            forgotten.emplace(member.scope, member.system_identifier, member.notes.patroni_name);
        }
    }
    for (topology::OverviewAnswer& answer : overviews_) {
        if (forgotten.empty() || !answer.overview) {
            continue;
        }
        const DiscoveredMember& sender = members_.members()[answer.member];
        std::erase_if(answer.overview->members, [&](const PublishedMember& record) {
            return record.role == Role::replica &&
                   forgotten.contains({sender.scope, sender.system_identifier, record.name});
        });
    }
}

}  // namespace patroni
