#include "listing/members_of_lost_dcs.hpp"

#include "listing/other_members.hpp"
#include "listing/source_failure.hpp"
#include "rest/address_map.hpp"

#include <utility>

namespace patroni::listing {

MembersOfLostDcs::MembersOfLostDcs(Seeds source, roster::Roster& known, observe::Contacts& results)
    : MemberList(std::move(source), known, results) {}

void MembersOfLostDcs::on_listing(const Result<Discovery>& listed, requests::Time now) {
    error_ = listed.error();
    query_from(now);
    update_addresses();
}

void MembersOfLostDcs::on_other_members(const Origin& sender,
                                        const Result<ClusterOverview>& overview,
                                        requests::Time now) {
    lists_others_at_ = now + k_other_members_interval;
    if (overview) {
        remember_other_members(sender, *overview, roster());
        update_addresses();
    }
}

Result<Census> MembersOfLostDcs::list_members() {
    auto known = members_after_failure(seeds(), error_, roster().known(), has_reported());
    if (!known) {
        return error_;
    }
    rest::map_addresses(seeds(), *known);
    return *std::move(known);
}

std::optional<Error> MembersOfLostDcs::why_not_listed() const {
    return error_.kind != ErrorKind::not_found ? std::optional(error_) : std::nullopt;
}

std::vector<requests::Need> MembersOfLostDcs::needs(Progress progress, requests::Time now) {
    std::vector<requests::Need> needs;
    if (lister_ && now >= lists_others_at_ &&
        now - contacts().at(lister_).ended_at < observe::k_late_response) {
        needs.push_back({.server = *lister_,
                         .query = requests::Query::overview,
                         .interval = requests::k_while_stated});
    }
    add_member_needs(needs, progress, true);
    return needs;
}

bool MembersOfLostDcs::examine(Census& listed, roster::Observations& observations,
                               Overviews& /*overviews*/, requests::Time /*now*/) {
    const auto index = member_to_list_others(listed, observations);
    lister_ = index ? listed.members[*index].api : std::nullopt;
    return false;
}

}  // namespace patroni::listing
