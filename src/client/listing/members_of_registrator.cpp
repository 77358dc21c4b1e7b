#include "listing/members_of_registrator.hpp"

#include <utility>

namespace patroni::listing {
namespace {

std::size_t cost_in_members(const RosterState& known) {
    constexpr std::size_t k_packed_clusters_per_member = 10;
    return known.members.size() + (known.packed.size() / k_packed_clusters_per_member);
}

}  // namespace

MembersOfRegistrator::MembersOfRegistrator(Seeds source, roster::Roster& known,
                                           observe::Contacts& results, IsWantedCluster is_wanted)
    : MembersOfList(std::move(source), known, results),
      is_wanted_(std::move(is_wanted)),
      skips_other_clusters_(!known.members_of(seeds().scope).empty()) {}

void MembersOfRegistrator::on_listing(const Result<Discovery>& listed, requests::Time now) {
    has_searched_keys_ = false;
    MembersOfList::on_listing(listed, now);
}

void MembersOfRegistrator::on_keys(const Result<Discovery>& stored) {
    unread_keys_.pop_front();
    keys_.on_read(stored);
    if (stored) {
        stored_.push_back(*stored);
    }
}

void MembersOfRegistrator::recheck_skipped(requests::Time now) {
    query_from(now);
    skips_other_clusters_ = false;
    const requests::Addresses queried = members();
    update_addresses();
    for (const auto& [api, postgres] : members()) {
        if (!queried.contains(api)) {
            contacts().forget(api);
        }
    }
}

RosterState MembersOfRegistrator::known_members() const {
    RosterState known = roster().known();
    if (!skips_other_clusters_) {
        codec::unpack_all(known);
    }
    return known;
}

Result<Census> MembersOfRegistrator::list_members() {
    Result<Census> listed = MembersOfList::list_members();
    if (listed) {
        size_ = cost_in_members(*listed);
        skipped_ = skips_other_clusters_ ? extract_other_containers(*listed, is_wanted_)
                                         : roster::Members();
    }
    return listed;
}

bool MembersOfRegistrator::awaits_source() const {
    return MembersOfList::awaits_source() || !unread_keys_.empty();
}

std::vector<requests::Need> MembersOfRegistrator::needs(Progress progress, requests::Time /*now*/) {
    std::vector<requests::Need> needs{listing_need(progress)};
    if (!unread_keys_.empty()) {
        requests::Need keys = needs.front();
        keys.query = requests::Query::keys;
        keys.interval = requests::k_while_stated;
        keys.source = unread_keys_.front();
        needs.push_back(std::move(keys));
    }
    add_member_needs(needs, progress, true);
    return needs;
}

bool MembersOfRegistrator::examine(Census& listed, roster::Observations& observations,
                                   Overviews& overviews, requests::Time now) {
    const std::vector<Discovery> stored = std::exchange(stored_, {});
    const Findings found{seeds(), listed, observations, overviews, stored, keys_, skipped_};
    find_clusters(found, now);
    update_roster(found, names_, roster());
    if (!seeds().scope.empty()) {  // The roster has just packed the other clusters.
        size_ = cost_in_members(roster().known());
    }
    search_keys(found);
    skips_other_clusters_ = true;
    return found.has_other_clusters();
}

/// At most one search follows each listing, because a failed one would be repeated.
void MembersOfRegistrator::search_keys(const Findings& found) {
    if (found.discovery.is_remembered || std::exchange(has_searched_keys_, true)) {
        return;
    }
    const std::vector<observe::Group> wanted = found.wanted_clusters(is_wanted_);
    for (Seeds& source :
         keys_.sources(seeds(), found.discovery, found.observations, wanted, false)) {
        unread_keys_.push_back(std::make_shared<const Seeds>(std::move(source)));
    }
}

}  // namespace patroni::listing
