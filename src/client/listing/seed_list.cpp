#include "listing/seed_list.hpp"

#include "base/wall_now.hpp"
#include "codec/member_decoder.hpp"
#include "discovery/discover.hpp"
#include "rest/address_map.hpp"
#include "roster/listing.hpp"

#include <algorithm>
#include <utility>

namespace patroni::listing {
namespace {

using observe::Contact;
using observe::Contacts;

enum class SeedUse { none, spare, member };

/// Its gone members stay. Otherwise they would leave and join with each leader change.
void drop_overview(Census& listed) {
    for (const GoneMember& gone : listed.seed_overview->gone) {
        if (std::ranges::count(listed.members, gone.name, &RosterEntry::name) == 0) {
            listed.members.push_back(
                roster::as_missing(gone, listed.seed_overview->scope, wall_now()));
        }
    }
    listed.seed_overview.reset();
}

Census published_members(const OverviewNeeds& overview, RosterState known) {
    const KnownOverview* last = overview.last();
    if (last == nullptr) {
        return roster::recall(std::move(known));
    }
    Discovery found = discovery::members_of_overview(last->sender(), last->overview());
    Census listed =
        roster::make_census(std::move(found), std::move(known), Seeds::Kind::api, wall_now());
    if (!last->is_current()) {
        drop_overview(listed);
    }
    return listed;
}

bool has_other_member(const RosterEntry& member, const Contact& contact) {
    return contact.response() != nullptr &&
           !codec::identity_mismatch(*contact.response(), member.scope.value_or(""),
                                     member.name.value_or(""), "")
                .empty();
}

SeedUse use_of(const Contact& seed, const roster::Members& published, const Contacts& contacts) {
    if (published.empty()) {
        return SeedUse::member;
    }
    if (!seed.last_response || !seed.last_response->name) {  // Patroni reports it since 3.2.
        const bool reaches_member = std::ranges::any_of(published, [&](const auto& member) {
            const Contact& own = contacts.at(member.api);
            return own.response() != nullptr && !has_other_member(member, own);
        });
        return reaches_member ? SeedUse::none : SeedUse::spare;
    }
    const auto same = std::ranges::find(published, seed.last_response->name, &RosterEntry::name);
    if (same == published.end()) {
        return seed.response() != nullptr ? SeedUse::member : SeedUse::spare;
    }
    const Contact& own = contacts.at(same->api);
    if (!own.has_result() || has_other_member(*same, own)) {
        return SeedUse::spare;
    }
    // A second request would only add to the load of a slow member.
    if (!own.failing_since || own.sign == observe::LifeSign::hung) {
        return SeedUse::none;
    }
    // An earlier response says nothing about a member that has failed in the meantime.
    const bool is_only_way = seed.response() != nullptr && seed.sent_at >= *own.failing_since;
    return is_only_way ? SeedUse::member : SeedUse::spare;
}

/// A hung PostgreSQL lets the member key expire. The check for a hang still needs its address.
std::optional<HostPort> postgres_behind(const Origin& seed, const Contact& contact,
                                        const roster::Members& known) {
    const auto name = contact.last_response ? contact.last_response->name : std::nullopt;
    for (const RosterEntry& member : known) {
        if (member.name && member.postgres && (name ? member.name == name : member.api == seed)) {
            return member.postgres;
        }
    }
    return std::nullopt;
}

}  // namespace

SeedList list_by_seeds(const Seeds& seeds, const OverviewNeeds& overview, const RosterState& known,
                       const Contacts& contacts) {
    SeedList list{published_members(overview, known), {}};
    list.discovery.source = to_string(Seeds::Kind::api);
    rest::map_addresses(seeds, list.discovery);
    const roster::Members published = list.discovery.members;
    for (const Origin& seed : seeds.endpoints) {
        if (std::ranges::count(list.discovery.members, seed, &RosterEntry::api) > 0) {
            continue;
        }
        const SeedUse use = use_of(contacts.at(seed), published, contacts);
        RosterEntry member;
        member.api = seed;
        member.postgres = postgres_behind(seed, contacts.at(seed), known.members);
        if (const auto& response = contacts.at(seed).last_response; response && response->name) {
            rest::map_postgres(seeds, response->scope, *response->name, member);
        }
        if (use == SeedUse::member) {
            list.discovery.members.push_back(std::move(member));
        } else if (use == SeedUse::spare) {
            list.spare.emplace(seed, member.postgres);
        }
    }
    return list;
}

}  // namespace patroni::listing
