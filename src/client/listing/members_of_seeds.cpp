#include "listing/members_of_seeds.hpp"

#include "base/text.hpp"
#include "codec/member_decoder.hpp"
#include "listing/seed_list.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace patroni::listing {

MembersOfSeeds::MembersOfSeeds(Seeds source, roster::Roster& known, observe::Contacts& results)
    : MemberList(std::move(source), known, results),
      overview_(std::make_shared<OverviewNeeds>(known.config_of(seeds().scope))) {
    update_addresses();
}

void MembersOfSeeds::forget(const std::string& scope) {
    overview_ = std::make_shared<OverviewNeeds>();
    forget_contacts(scope);
}

Result<Census> MembersOfSeeds::list_members() {
    SeedList list = list_by_seeds(seeds(), *overview_, roster().known(), contacts());
    spare_ = std::move(list.spare);
    return std::move(list.discovery);
}

void MembersOfSeeds::note_addresses(const Census& listed) {
    MemberList::note_addresses(listed);
    for (const auto& [api, postgres] : spare_) {
        add_member(api, postgres);
    }
}

std::optional<Error> MembersOfSeeds::why_not_listed() const {
    const auto has_failed = [this](const Origin& seed) {
        return contacts().at(seed).failing_since.has_value();
    };
    if (std::ranges::all_of(seeds().endpoints, has_failed)) {
        return error_of(contacts().at(seeds().endpoints.back()));
    }
    return overview_->last() != nullptr ? std::nullopt : overview_->error();
}

/// An overview has already placed its members.
bool MembersOfSeeds::needs_response(const Origin& api) const {
    return overview_->last() == nullptr && MemberList::needs_response(api);
}

std::vector<requests::Need> MembersOfSeeds::needs(Progress progress, requests::Time now) {
    std::vector<requests::Need> needs;
    add_member_needs(needs, progress, false);
    if (progress == Progress::no_cluster && error_of_seeds()) {
        overview_->set_members(members());
        if (auto need = overview_->update(contacts(), {}, now)) {
            needs.push_back(*std::move(need));
        }
    }
    return needs;
}

Result<Census> MembersOfSeeds::list_for_report(requests::Time now) {
    overview_->on_contacts(contacts(), now);
    Result<Census> listed = list_members();
    if (auto error = error_of_seeds()) {
        return *std::move(error);
    }
    return listed;
}

/// Returns nullopt unless the seeds have never led to a member.
std::optional<Error> MembersOfSeeds::error_of_seeds() const {
    const auto has_responded = [this](const auto& member) {
        return contacts().at(member.first).last_response.has_value();
    };
    if (overview_->last() != nullptr || std::ranges::any_of(members(), has_responded)) {
        return std::nullopt;
    }
    std::vector<Error> errors;
    for (const Origin& seed : seeds().endpoints) {
        errors.push_back(error_of(contacts().at(seed)));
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

bool MembersOfSeeds::examine(Census& listed, roster::Observations& observations,
                             Overviews& overviews, requests::Time /*now*/) {
    note_addresses(listed);
    overview_->set_members(own_members(listed));
    const Findings found{seeds(), listed, observations, overviews, {}, {}};
    std::vector<std::size_t> all(listed.members.size());
    std::iota(all.begin(), all.end(), 0);
    add_overview_answer(found, *overview_, all);
    roster::ContainerNames no_names;
    update_roster(found, no_names, roster());
    return false;
}

/// A member without a key counts while it responds, because its responses show when it has reached
/// the DCS again. Another cluster may get an address.
requests::Addresses MembersOfSeeds::own_members(const Census& listed) const {
    requests::Addresses own = members();
    if (listed.seed_overview) {
        for (const GoneMember& gone : listed.seed_overview->gone) {
            if (contacts().at(gone.api).response() != nullptr) {
                own.emplace(*gone.api, gone.postgres);
            }
        }
    }
    if (const KnownOverview* last = overview_->last()) {
        const std::string scope = last->overview().scope.value_or("");
        std::erase_if(own, [&](const auto& member) {
            const MemberStatus* response = contacts().at(member.first).response();
            return response != nullptr &&
                   !codec::identity_mismatch(*response, scope, "", "").empty();
        });
    }
    return own;
}

}  // namespace patroni::listing
