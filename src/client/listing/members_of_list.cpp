#include "listing/members_of_list.hpp"

#include "base/redirect.hpp"
#include "base/wall_now.hpp"
#include "codec/roster_types.hpp"
#include "listing/source_failure.hpp"
#include "rest/address_map.hpp"
#include "roster/listing.hpp"

namespace patroni::listing {
namespace {

requests::Duration listing_interval(MemberList::Progress progress) {
    constexpr requests::Duration k_with_leader{20'000};
    return progress == MemberList::Progress::leader ? k_with_leader
                                                    : 2 * requests::k_search_interval;
}

}  // namespace

MembersOfList::MembersOfList(Seeds source, roster::Roster& known, observe::Contacts& results)
    : MemberList(std::move(source), known, results) {}

// The list

void MembersOfList::on_listing(const Result<Discovery>& listed, requests::Time now) {
    query_from(now);
    if (listed) {
        forget_replaced_entries(*listed);
    }
    listing_ = listed;
    listed_at_ = wall_now();
    update_addresses();
}

/// The last response at an address says nothing about the container that has it now.
void MembersOfList::forget_replaced_entries(const Discovery& listed) {
    const auto before = std::exchange(entries_, {});
    roster::Members mapped = to_entries(listed.members);
    rest::map_addresses(seeds(), mapped);
    for (const RosterEntry& member : mapped) {
        entries_.emplace(member.registrator_id, member.api.value_or(Origin()));
    }
    for (const auto& entry : entries_) {
        if (!before.contains(entry) && !before.empty()) {
            contacts().forget(entry.second);
            new_entries_.insert(entry.second);
        }
    }
    for (const auto& entry : before) {
        if (!entries_.contains(entry)) {
            unlisted_[entry.second] = contacts().at(entry.second).number;
        }
    }
}

void MembersOfList::forget(const std::string& scope) {
    for (const RosterEntry& member : forget_contacts(scope)) {
        if (roster::is_leftover(member)) {
            continue;  // It would be missing from the listing, and then look like a new container.
        }
        entries_.erase({member.registrator_id, *member.api});
        if (listing_ && *listing_) {
            std::erase_if((*listing_)->members, [&](const auto& listed) {
                return listed.api == published_api(member.api);
            });
        }
    }
}

void MembersOfList::list_again(requests::Time now) {
    listing_needed_from_ = now;
    if (listing_) {
        update_addresses();
    }
}

/// A status can have seen the end of a container since the listing, and the user can have forgotten
/// it. The listing would bring it back as a new one.
void MembersOfList::drop_forgotten_entries(const RosterState& known) {
    for (const RosterEntry& member : known.members) {
        if (member.seen_at && member.memory.is_forgotten &&
            member.memory.forgotten_at >= listed_at_) {
            std::erase_if((*listing_)->members, [&](const DiscoveredMember& entry) {
                return member.is_container() && entry.registrator_id == member.registrator_id;
            });
        }
    }
}

Result<Census> MembersOfList::list_members() {
    const Result<Discovery>& listing = *listing_;
    std::optional<Census> listed;
    if (listing) {
        RosterState known = known_members();
        drop_forgotten_entries(known);
        listed = roster::make_census(*listing, std::move(known), seeds().kind, wall_now());
        listed->found_at = listed_at_;  // It must not replace the newer listing of a status.
    } else {
        listed = members_after_failure(seeds(), listing.error(), known_members(), has_reported());
    }
    if (!listed) {
        return listing.error();
    }
    listed->source = to_string(seeds().kind);
    rest::map_addresses(seeds(), *listed);
    return *std::move(listed);
}

void MembersOfList::note_addresses(const Census& listed) {
    MemberList::note_addresses(listed);
    unplaced_.clear();
    for (const RosterEntry& member : listed.members) {
        if (member.api && !member.seen_at && member.memory.cluster_source != FactSource::live) {
            unplaced_.insert(*member.api);
        }
    }
    std::erase_if(unlisted_, [this](const auto& entry) {
        return !members().contains(entry.first) ||
               contacts().at(entry.first).number != entry.second;
    });
}

std::optional<Error> MembersOfList::why_not_listed() const {
    const bool has_failed =
        listing_ && !*listing_ && listing_->error().kind != ErrorKind::not_found;
    return has_failed ? std::optional(listing_->error()) : std::nullopt;
}

// Needs

bool MembersOfList::needs_response(const Origin& api) const {
    const auto unlisted = unlisted_.find(api);
    return contacts().at(api).number == (unlisted != unlisted_.end() ? unlisted->second : 0);
}

std::optional<requests::Duration> MembersOfList::search_interval(const Origin& api,
                                                                 Progress progress) const {
    const auto interval = MemberList::search_interval(api, progress);
    return interval ? interval : interval_if_unplaced(api, progress);
}

std::optional<requests::Duration> MembersOfList::interval_if_unplaced(const Origin& api,
                                                                      Progress progress) const {
    if (unplaced_.contains(api) && contacts().at(api).failing_since) {
        return listing_interval(progress);
    }
    return std::nullopt;
}

requests::Need MembersOfList::listing_need(Progress progress) const {
    return {.query = requests::Query::listing,
            .since = listing_needed_from_,
            .interval = listing_interval(progress),
            .timeout = observe::k_late_response,
            .source = shared_seeds()};
}

std::vector<requests::Need> MembersOfList::needs(Progress progress, requests::Time /*now*/) {
    std::vector<requests::Need> needs{listing_need(progress)};
    add_member_needs(needs, progress, true);
    return needs;
}

// The report

bool MembersOfList::examine(Census& listed, roster::Observations& observations,
                            Overviews& overviews, requests::Time now) {
    const Findings found{seeds(), listed, observations, overviews, {}, {}};
    find_clusters(found, now);
    roster::ContainerNames no_names;
    update_roster(found, no_names, roster());
    return false;
}

void MembersOfList::find_clusters(const Findings& found, requests::Time now) {
    place_listed_addresses(seeds(), found.discovery.members, found.observations);
    auto before = std::exchange(overviews_, {});
    for (const observe::Group& group : found.clusters()) {
        const ClusterKey key(group.scope, group.system_identifier.value_or(""));
        auto& overview = overviews_[key] = std::move(before[key]);
        if (!overview) {
            overview = std::make_shared<OverviewNeeds>();
        }
        requests::Addresses own;
        for (const std::size_t index : group.members) {
            const RosterEntry& member = found.discovery.members[index];
            const auto& response = found.observations[index].answer;
            if (!member.api || (!response && response.error().kind == ErrorKind::conflict)) {
                continue;
            }
            own.emplace(*member.api, member.postgres);
            if (new_entries_.contains(*member.api)) {
                overview->on_new_container(now);
            }
        }
        overview->set_members(std::move(own));
        // Patroni has probably lost its DCS too if this client cannot read registrator's keys.
        overview->set_suspended(found.discovery.is_remembered);
        overview->on_contacts(contacts(), now);
        add_overview_answer(found, *overview, group.members);
    }
    new_entries_.clear();
}

std::shared_ptr<OverviewNeeds> MembersOfList::overview_of(
    const observe::ObservedCluster& cluster) const {
    const auto found = overviews_.find({cluster.scope, cluster.system_identifier.value_or("")});
    return found != overviews_.end() ? found->second : nullptr;
}

}  // namespace patroni::listing
