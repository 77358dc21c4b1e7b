#include "listing/member_list.hpp"

#include "base/redirect.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/member_decoder.hpp"
#include "codec/public_members.hpp"
#include "discovery/discover.hpp"
#include "listing/other_members.hpp"
#include "listing/source_failure.hpp"
#include "observe/dcs_contact.hpp"
#include "rest/address_map.hpp"
#include "roster/listing.hpp"

#include <algorithm>
#include <numeric>

namespace patroni::monitoring {
namespace {

using topology::Contact;
using topology::k_late_response;

constexpr Duration k_listing_interval{20'000};

/// For a contact without a response.
Error error_of(const Contact& contact) {
    if (contact.has_result() || !contact.open_since) {
        return contact.seen.answer.error();
    }
    return {.kind = ErrorKind::timeout,
            .message = "no response yet",
            .delivery = Delivery::may_have_been_sent};
}

/// `members` are the indices of one cluster. Without an overview, the report must say so: a cluster
/// whose members are not confirmed cannot replace the chosen one.
void add_answer(const Findings& found, const OverviewNeeds& overview,
                const std::vector<std::size_t>& members) {
    const auto has_route = [&](std::size_t index) {
        const auto& response = found.observations[index].answer;
        return response && topology::has_cluster_route(*response);
    };
    auto sender = std::ranges::find_if(members, [&](std::size_t index) {
        return overview.last() && found.discovery.members[index].api == overview.last()->sender();
    });
    if (sender == members.end()) {
        sender = std::ranges::find_if(members, has_route);
    }
    if (overview.last() && overview.last()->is_current() && !members.empty()) {
        ClusterOverview current =
            found.discovery.seed_overview.value_or(overview.last()->overview());
        current.config = overview.facts().config;
        found.overviews.push_back(
            {sender != members.end() ? *sender : members.front(), std::move(current)});
    } else if (sender != members.end()) {
        found.overviews.push_back(
            {*sender, Error{.kind = ErrorKind::cancelled, .message = "it was not sent"}});
    }
}

}  // namespace

roster::Observations observations_of(roster::Members& members, const topology::Contacts& contacts) {
    roster::Observations observations;
    for (RosterEntry& member : members) {
        const Contact& contact = contacts.at(member.api);
        topology::Observation& seen = observations.emplace_back(contact.seen);
        if (!contact.has_result()) {
            seen = {error_of(contact), wall_now()};
        }
        if (seen.answer) {
            member.memory.silent_since.reset();
        } else if (contact.has_result() || contact.open_since || !member.api) {
            member.memory.silent_since = member.memory.silent_since.value_or(seen.at);
        }
    }
    return observations;
}

MemberList::MemberList(Seeds seeds, roster::Roster& roster, topology::Contacts& contacts,
                       IsWanted is_wanted)
    : roster_(roster),
      contacts_(contacts),
      is_wanted_(std::move(is_wanted)),
      skips_other_clusters_(!roster.members_of(seeds.scope).empty()) {
    seeds.system_identifier.clear();  // An upgrade changes it; see ClusterChoice.
    seeds_ = std::make_shared<const Seeds>(std::move(seeds));
    if (seeds_->kind == Seeds::Kind::api) {
        overview_of_seeds_ = std::make_shared<OverviewNeeds>(roster.config_of(seeds_->scope));
        note_addresses(*list_members());
    }
}

// The list

void MemberList::on_listing(Result<Discovery> listed, Time now) {
    listed_at_ = now;
    has_searched_keys_ = false;
    if (listed) {
        forget_replaced_containers(*listed);
    }
    listing_ = std::move(listed);
    if (const auto members = list_members()) {
        note_addresses(*members);
    }
}

/// The last response at an address says nothing about the container that has it now.
void MemberList::forget_replaced_containers(const Discovery& listed) {
    const auto before = std::exchange(containers_, {});
    roster::Members members = to_entries(listed.members);
    rest::map_addresses(*seeds_, members);
    for (const RosterEntry& member : members) {
        containers_.emplace(member.registrator_id, member.api.value_or(Origin()));
    }
    for (const auto& container : containers_) {
        if (!before.contains(container) && !before.empty()) {
            contacts_.forget(container.second);
            new_containers_.insert(container.second);
        }
    }
    for (const auto& container : before) {
        if (!containers_.contains(container)) {
            unlisted_[container.second] = contacts_.at(container.second).number;
        }
    }
}

void MemberList::recheck_skipped(Time now) {
    listed_at_ = now;
    skips_other_clusters_ = false;
    for (const RosterEntry& member : std::exchange(skipped_, {})) {
        if (member.api && !members_.contains(*member.api)) {
            contacts_.forget(*member.api);
            members_.emplace(*member.api, member.postgres);
        }
    }
}

void MemberList::forget(const std::string& scope) {
    if (overview_of_seeds_) {
        overview_of_seeds_ = std::make_shared<OverviewNeeds>();
    }
    roster::Members members = roster_.members_of(scope);
    rest::map_addresses(*seeds_, members);
    for (const RosterEntry& member : members) {
        const auto& response = contacts_.at(member.api).last_response;
        if (!member.api ||
            (response && !codec::identity_mismatch(*response, scope, "", "").empty())) {
            continue;  // Another cluster has its address by now.
        }
        contacts_.forget(*member.api);
        containers_.erase({member.registrator_id, *member.api});
        if (listing_ && *listing_) {
            std::erase_if((*listing_)->members, [&](const auto& listed) {
                return listed.api == published_api(member.api);
            });
        }
    }
}

void MemberList::list_again(Time now) {
    listing_needed_from_ = now;
    if (!overview_of_seeds_ && !listing_) {
        return;
    }
    if (const auto members = list_members()) {
        note_addresses(*members);
    }
}

Result<Census> MemberList::list_members() {
    if (overview_of_seeds_) {
        SeedList list = list_by_seeds(*seeds_, *overview_of_seeds_, roster_.known(), contacts_);
        spare_ = std::move(list.spare);
        return std::move(list.discovery);
    }
    auto listed = list_addresses();
    if (listed) {
        listed->source = to_string(seeds_->kind);
        rest::map_addresses(*seeds_, *listed);
        skip_other_clusters(*listed);
    }
    return listed;
}

Result<Census> MemberList::list_addresses() const {
    if (*listing_) {
        return roster::make_census(**listing_, roster_.known(), seeds_->kind, wall_now());
    }
    auto known = members_after_failure(*seeds_, listing_->error(), roster_.known(), has_reported_);
    return known ? Result<Census>(*std::move(known)) : listing_->error();
}

/// Only its own response proves that a container is in another cluster.
void MemberList::skip_other_clusters(Census& listed) {
    skipped_.clear();
    if (seeds_->kind != Seeds::Kind::registrator || !skips_other_clusters_) {
        return;
    }
    for (RosterEntry& member : std::exchange(listed.members, {})) {
        const bool is_other = member.scope && member.memory.cluster_source == FactSource::live &&
                              !is_wanted_(*member.scope, member.memory.system_identifier);
        (is_other ? skipped_ : listed.members).push_back(std::move(member));
    }
}

void MemberList::note_addresses(const Census& listed) {
    members_.clear();
    unplaced_.clear();
    for (const RosterEntry& member : listed.members) {
        if (!member.api) {
            continue;
        }
        members_.emplace(*member.api, member.postgres);
        if (roster::lists_addresses(seeds_->kind) && !member.seen_at &&
            member.memory.cluster_source != FactSource::live) {
            unplaced_.insert(*member.api);
        }
    }
    members_.insert(spare_.begin(), spare_.end());
    std::erase_if(unlisted_, [this](const auto& entry) {
        return !members_.contains(entry.first) || contacts_.at(entry.first).number != entry.second;
    });
}

std::set<Origin> MemberList::addresses() const {
    std::set<Origin> all(seeds_->endpoints.begin(), seeds_->endpoints.end());
    for (const auto& [api, postgres] : members_) {
        all.insert(api);
    }
    return all;
}

std::string MemberList::problem() const {
    const auto error = why_not_listed();
    return error && has_reported_ ? to_line(*error) + "; the known members are used" : "";
}

std::optional<Error> MemberList::why_not_listed() const {
    if (!overview_of_seeds_) {
        const bool has_failed =
            listing_ && !*listing_ && listing_->error().kind != ErrorKind::not_found;
        return has_failed ? std::optional(listing_->error()) : std::nullopt;
    }
    const auto has_failed = [this](const Origin& seed) {
        return contacts_.at(seed).failing_since.has_value();
    };
    if (std::ranges::all_of(seeds_->endpoints, has_failed)) {
        return error_of(contacts_.at(seeds_->endpoints.back()));
    }
    return overview_of_seeds_->last() ? std::nullopt : overview_of_seeds_->error();
}

// Needs

/// True if the cluster of this address is open. An overview has already placed its members.
bool MemberList::needs_response(const Origin& api) const {
    if (overview_of_seeds_ && overview_of_seeds_->last()) {
        return false;
    }
    const auto unlisted = unlisted_.find(api);
    return contacts_.at(api).number == (unlisted != unlisted_.end() ? unlisted->second : 0);
}

std::vector<Need> MemberList::needs(Progress progress, Time now) {
    std::vector<Need> needs;
    const Duration interval =
        progress == Progress::leader ? k_listing_interval : 2 * k_search_interval;
    Need read{.query = Query::listing,
              .since = listing_needed_from_,
              .timeout = k_late_response,
              .source = seeds_};
    if (roster::lists_addresses(seeds_->kind)) {
        read.interval = interval;
        needs.push_back(read);
    }
    if (!unread_keys_.empty()) {
        read.query = Query::keys;
        read.interval = k_while_stated;
        read.source = unread_keys_.front();
        needs.push_back(read);
    }
    if (lister_ && now >= lists_others_at_ &&
        now - contacts_.at(lister_).ended_at < k_late_response) {
        needs.push_back({.server = *lister_, .query = Query::overview, .interval = k_while_stated});
    }
    std::size_t first_needs = 0;
    const bool searches_all =
        progress == Progress::no_cluster && seeds_->kind != Seeds::Kind::registrator;
    for (const auto& [api, postgres] : members_) {
        Need need{.server = api, .postgres = postgres, .checks_port = !overview_of_seeds_};
        if (needs_response(api)) {
            if (++first_needs > k_max_first_needs) {
                continue;
            }
            need.since = listed_at_;
            need.interval = k_search_interval;
        } else if (searches_all || (unplaced_.contains(api) && contacts_.at(api).failing_since)) {
            need.interval = searches_all ? k_search_interval : interval;
            need.pace = Pace::search;
        } else {
            continue;
        }
        needs.push_back(std::move(need));
    }
    if (overview_of_seeds_ && progress == Progress::no_cluster && error_of_seeds()) {
        overview_of_seeds_->set_members(members_);
        if (auto need = overview_of_seeds_->update(contacts_, {}, now)) {
            needs.push_back(*std::move(need));
        }
    }
    return needs;
}

/// With registrator, a second cluster of the same scope must not be missed.
Time MemberList::complete_at() const {
    if ((!overview_of_seeds_ && !listing_) || !unread_keys_.empty()) {
        return Time::max();
    }
    std::optional<Time> last_sent_at;
    bool has_response = false;
    for (const auto& [api, postgres] : members_) {
        const Contact& contact = contacts_.at(api);
        has_response = has_response || contact.response() != nullptr;
        if (!needs_response(api)) {
            continue;
        }
        if (!contact.open_since) {
            return Time::max();
        }
        last_sent_at = std::max(last_sent_at, contact.open_since);
    }
    if (!last_sent_at || (has_response && overview_of_seeds_)) {
        return {};
    }
    if (has_response && seeds_->kind != Seeds::Kind::registrator) {
        return *last_sent_at + k_time_for_all_members;
    }
    return *last_sent_at + k_late_response;
}

// The report

Result<topology::ObservedClusters> MemberList::report(Time now) {
    if (overview_of_seeds_) {
        overview_of_seeds_->on_contacts(contacts_, now);
    }
    Result<Census> listed = list_members();
    if (!listed) {
        return std::move(listed).error();
    }
    if (auto error = error_of_seeds()) {
        return *std::move(error);
    }
    roster::Observations observations = observations_of(listed->members, contacts_);
    std::vector<topology::OverviewAnswer> overviews;
    const std::vector<Discovery> stored = std::exchange(stored_, {});
    const Findings found{*seeds_, *listed, observations, overviews, stored, keys_, skipped_};
    if (roster::lists_addresses(seeds_->kind)) {
        place_listed_addresses(*seeds_, listed->members, observations);
        add_overviews(found, now);
    } else if (overview_of_seeds_) {
        add_overview_of_seeds(found);
    } else {
        const auto index = member_to_list_others(*listed, observations);
        lister_ = index ? listed->members[*index].api : std::nullopt;
    }
    update_roster(found, names_, roster_);
    note_addresses(*listed);
    search_keys(found);
    has_reported_ = skips_other_clusters_ = true;
    auto observed =
        topology::observe_clusters(*listed, observations, overviews, found.has_other_clusters());
    roster_.on_observed(observed.clusters);
    return observed;
}

/// Returns nullopt unless member URLs have never led to a member.
std::optional<Error> MemberList::error_of_seeds() const {
    const auto has_responded = [this](const auto& member) {
        return contacts_.at(member.first).last_response.has_value();
    };
    if (!overview_of_seeds_ || overview_of_seeds_->last() ||
        std::ranges::any_of(members_, has_responded)) {
        return std::nullopt;
    }
    std::vector<Error> errors;
    for (const Origin& seed : seeds_->endpoints) {
        errors.push_back(error_of(contacts_.at(seed)));
        errors.back().endpoint = seed.text();
    }
    Error last = std::move(errors.back());
    errors.pop_back();
    if (!errors.empty()) {
        const auto line = [](const Error& error) { return to_line(error); };
        last.message += " (also failed: " + joined(errors, "; ", line) + ")";
    }
    return last;
}

void MemberList::add_overviews(const Findings& found, Time now) {
    auto before = std::exchange(overviews_, {});
    for (const topology::Group& group : found.clusters()) {
        const ClusterKey key(group.scope, group.system_identifier.value_or(""));
        auto& overview = overviews_[key] = std::move(before[key]);
        if (!overview) {
            overview = std::make_shared<OverviewNeeds>();
        }
        Addresses members;
        for (const std::size_t index : group.members) {
            const RosterEntry& member = found.discovery.members[index];
            const auto& response = found.observations[index].answer;
            if (!member.api || (!response && response.error().kind == ErrorKind::conflict)) {
                continue;
            }
            members.emplace(*member.api, member.postgres);
            if (new_containers_.contains(*member.api)) {
                overview->on_new_container(now);
            }
        }
        overview->set_members(std::move(members));
        // Patroni has probably lost its DCS too if this client cannot read registrator's keys.
        overview->set_suspended(found.discovery.is_remembered);
        overview->on_contacts(contacts_, now);
        add_answer(found, *overview, group.members);
    }
    new_containers_.clear();
}

void MemberList::add_overview_of_seeds(const Findings& found) {
    note_addresses(found.discovery);
    Addresses own = members_;
    if (const auto* read = overview_of_seeds_->last()) {  // Another cluster may get an address.
        std::erase_if(own, [&](const auto& member) {
            const MemberStatus* response = contacts_.at(member.first).response();
            return response != nullptr &&
                   !codec::identity_mismatch(*response, read->overview().scope.value_or(""), "", "")
                        .empty();
        });
    }
    overview_of_seeds_->set_members(std::move(own));
    std::vector<std::size_t> all(found.discovery.members.size());
    std::iota(all.begin(), all.end(), 0);
    add_answer(found, *overview_of_seeds_, all);
}

/// At most one search follows each listing, because a failed one would be repeated.
void MemberList::search_keys(const Findings& found) {
    if (seeds_->kind != Seeds::Kind::registrator || found.discovery.is_remembered ||
        std::exchange(has_searched_keys_, true)) {
        return;
    }
    std::vector<std::size_t> wanted;
    for (const topology::Group& group : found.clusters()) {
        if (is_wanted_(group.scope, group.system_identifier.value_or(""))) {
            wanted.insert(wanted.end(), group.members.begin(), group.members.end());
        }
    }
    for (Seeds& source :
         keys_.sources(*seeds_, found.discovery, found.observations, wanted, false)) {
        unread_keys_.push_back(std::make_shared<const Seeds>(std::move(source)));
    }
}

void MemberList::on_keys(Result<Discovery> stored) {
    unread_keys_.pop_front();
    keys_.on_read(stored);
    if (stored) {
        stored_.push_back(*std::move(stored));
    }
}

void MemberList::on_other_members(const Origin& sender, const Result<ClusterOverview>& overview,
                                  Time now) {
    lists_others_at_ = now + k_other_members_interval;
    if (!overview) {
        return;
    }
    remember_other_members(sender, *overview, roster_);
    if (const auto members = list_members()) {
        note_addresses(*members);
    }
}

std::shared_ptr<OverviewNeeds> MemberList::overview_of(
    const topology::ObservedCluster& cluster) const {
    const auto found = overviews_.find({cluster.scope, cluster.system_identifier.value_or("")});
    return found != overviews_.end() ? found->second : overview_of_seeds_;
}

}  // namespace patroni::monitoring
