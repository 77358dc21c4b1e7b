#include "listing/member_list.hpp"

#include "base/wall_now.hpp"
#include "codec/member_decoder.hpp"
#include "listing/members_of_list.hpp"
#include "listing/members_of_lost_dcs.hpp"
#include "listing/members_of_registrator.hpp"
#include "listing/members_of_seeds.hpp"
#include "observe/dcs_contact.hpp"
#include "rest/address_map.hpp"

#include <algorithm>
#include <utility>

namespace patroni::listing {

using observe::Contact;

Error error_of(const Contact& contact) {
    if (contact.has_result() || !contact.open_since) {
        return contact.seen.answer.error();
    }
    return {.kind = ErrorKind::timeout,
            .message = "no response yet",
            .delivery = Delivery::may_have_been_sent};
}

void add_overview_answer(const Findings& found, const OverviewNeeds& overview,
                         const std::vector<std::size_t>& members) {
    const auto has_route = [&](std::size_t index) {
        const auto& response = found.observations[index].answer;
        return response && observe::has_cluster_route(*response);
    };
    const KnownOverview* last = overview.last();
    auto sender = std::ranges::find_if(members, [&](std::size_t index) {
        return last != nullptr && found.discovery.members[index].api == last->sender();
    });
    if (sender == members.end()) {
        sender = std::ranges::find_if(members, has_route);
    }
    if (last != nullptr && last->is_current() && !members.empty()) {
        ClusterOverview current = found.discovery.seed_overview.value_or(last->overview());
        current.config = overview.facts().config;
        found.overviews.push_back(
            {sender != members.end() ? *sender : members.front(), std::move(current)});
    } else if (sender != members.end()) {
        found.overviews.push_back(
            {*sender, Error{.kind = ErrorKind::cancelled, .message = "it was not sent"}});
    }
}

roster::Observations observations_of(roster::Members& members, const observe::Contacts& contacts) {
    roster::Observations observations;
    for (RosterEntry& member : members) {
        const Contact& contact = contacts.at(member.api);
        observe::Observation& seen = observations.emplace_back(contact.seen);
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

std::unique_ptr<MemberList> MemberList::make(Seeds seeds, roster::Roster& roster,
                                             observe::Contacts& contacts,
                                             IsWantedCluster is_wanted) {
    seeds.registrator_options.system_identifier
        .clear();  // An upgrade changes it; see ClusterChoice.
    if (is_store(seeds.kind)) {
        return std::make_unique<MembersOfLostDcs>(std::move(seeds), roster, contacts);
    }
    if (seeds.kind == Seeds::Kind::api) {
        return std::make_unique<MembersOfSeeds>(std::move(seeds), roster, contacts);
    }
    if (seeds.kind == Seeds::Kind::registrator) {
        return std::make_unique<MembersOfRegistrator>(std::move(seeds), roster, contacts,
                                                      std::move(is_wanted));
    }
    return std::make_unique<MembersOfList>(std::move(seeds), roster, contacts);
}

MemberList::MemberList(Seeds seeds, roster::Roster& roster, observe::Contacts& contacts)
    : seeds_(std::make_shared<const Seeds>(std::move(seeds))),
      roster_(roster),
      contacts_(contacts) {}

// The list

void MemberList::update_addresses() {
    if (const auto listed = list_members()) {
        note_addresses(*listed);
    }
}

void MemberList::note_addresses(const Census& listed) {
    members_.clear();
    for (const RosterEntry& member : listed.members) {
        if (member.api) {
            add_member(*member.api, member.postgres);
        }
    }
}

void MemberList::add_member(const Origin& api, const std::optional<HostPort>& postgres) {
    members_.emplace(api, postgres);
}

roster::Members MemberList::forget_contacts(const std::string& scope) {
    roster::Members own = roster_.members_of(scope);
    rest::map_addresses(*seeds_, own);
    // Another cluster may have an address by now.
    std::erase_if(own, [&](const RosterEntry& member) {
        const auto& response = contacts_.at(member.api).last_response;
        return !member.api ||
               (response && !codec::identity_mismatch(*response, scope, "", "").empty());
    });
    for (const RosterEntry& member : own) {
        contacts_.forget(*member.api);
    }
    return own;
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

// Needs

std::optional<requests::Duration> MemberList::search_interval(const Origin& /*api*/,
                                                              Progress progress) const {
    return progress == Progress::no_cluster ? std::optional(requests::k_search_interval)
                                            : std::nullopt;
}

void MemberList::add_member_needs(std::vector<requests::Need>& needs, Progress progress,
                                  bool checks_port) const {
    std::size_t first_needs = 0;
    for (const auto& [api, postgres] : members_) {
        requests::Need need{.server = api, .postgres = postgres, .checks_port = checks_port};
        if (needs_response(api)) {
            if (++first_needs > k_max_first_needs) {
                continue;
            }
            need.since = queried_from_;
            need.interval = requests::k_search_interval;
        } else if (const auto interval = search_interval(api, progress)) {
            need.interval = interval;
            need.pace = requests::Pace::search;
        } else {
            continue;
        }
        needs.push_back(std::move(need));
    }
}

requests::Time MemberList::complete_at() const {
    if (awaits_source()) {
        return requests::Time::max();
    }
    std::optional<requests::Time> last_sent_at;
    bool has_response = false;
    for (const auto& [api, postgres] : members_) {
        const Contact& contact = contacts_.at(api);
        has_response = has_response || contact.response() != nullptr;
        if (!needs_response(api)) {
            continue;
        }
        if (!contact.open_since) {
            return requests::Time::max();
        }
        last_sent_at = std::max(last_sent_at, contact.open_since);
    }
    if (!last_sent_at) {
        return {};
    }
    return *last_sent_at + (has_response ? wait_for_others() : observe::k_late_response);
}

// The report

Result<observe::ObservedClusters> MemberList::report(requests::Time now) {
    Result<Census> listed = list_for_report(now);
    if (!listed) {
        return std::move(listed).error();
    }
    roster::Observations observations = observations_of(listed->members, contacts_);
    Overviews overviews;
    const bool has_other_clusters = examine(*listed, observations, overviews, now);
    note_addresses(*listed);
    has_reported_ = true;
    auto observed = observe::observe_clusters(*listed, observations, overviews, has_other_clusters);
    roster_.on_observed(observed.clusters);
    return observed;
}

}  // namespace patroni::listing
