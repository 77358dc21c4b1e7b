#include "listing/other_members.hpp"

#include "base/redirect.hpp"
#include "codec/member_decoder.hpp"
#include "observe/cluster_request.hpp"
#include "observe/dcs_contact.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace patroni {
namespace {

observe::StatusResult result_at(const RosterEntry& member, const observe::Observation& seen) {
    if (!seen.answer) {
        return observe::status_result(seen.answer.error(), seen.at, member.memory.silent_since);
    }
    const bool is_other_member =
        !codec::identity_mismatch(*seen.answer, member.scope.value_or(""), member.name.value_or(""),
                                  member.memory.system_identifier)
             .empty();
    return is_other_member ? observe::StatusResult()
                           : observe::status_result(*seen.answer, seen.at);
}

/// Without the lock, the list would have no leader.
bool can_name_leader(const observe::Observation& seen) {
    return seen.answer && observe::has_cluster_route(*seen.answer) &&
           !observe::sees_no_lock(*seen.answer);
}

/// A member from a configuration file has no address of PostgreSQL. A member that does not respond
/// may be the leader.
bool may_be_listed_leader(const RosterEntry& member, const observe::Observation& seen) {
    return published_postgres(member.api, member.postgres) &&
           (!seen.answer || observe::runs_as_leader(*seen.answer));
}

}  // namespace

std::optional<std::size_t> member_to_list_others(const RosterState& known,
                                                 const roster::Observations& observations) {
    std::map<std::string, std::vector<std::size_t>> clusters;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        clusters[known.members[index].scope.value_or("")].push_back(index);
    }
    const auto may_be_leader = [&](std::size_t index) {
        return may_be_listed_leader(known.members[index], observations[index]);
    };
    for (const auto& [scope, members] : clusters) {
        if (std::ranges::any_of(members, may_be_leader)) {
            continue;
        }
        std::vector<observe::StatusResult> results;
        for (const std::size_t index : members) {
            results.push_back(result_at(known.members[index], observations[index]));
        }
        const auto config = known.configs.find(scope);
        const observe::Recipients recipients = observe::choose_recipients(
            results, config != known.configs.end() ? config->second : Value(), true);
        for (const std::size_t recipient : recipients.members) {
            if (can_name_leader(observations[members[recipient]])) {
                return members[recipient];
            }
        }
    }
    return std::nullopt;
}

void remember_other_members(const Origin& sender, const ClusterOverview& overview,
                            roster::Roster& roster) {
    RosterState known = roster.known();
    const auto own = std::ranges::find(known.members, published_api(sender), &RosterEntry::api);
    if (own == known.members.end()) {
        return;
    }
    const auto scope = own->scope;
    for (const PublishedMember& published : overview.members) {
        auto member = std::ranges::find_if(known.members, [&](const RosterEntry& one) {
            return one.scope == scope && one.name == published.name;
        });
        if (member == known.members.end()) {
            member =
                known.members.insert(member, RosterEntry{.name = published.name, .scope = scope});
        }
        member->api = published.api;
        member->postgres = published.postgres;
    }
    roster.remember(std::move(known));
}

}  // namespace patroni
