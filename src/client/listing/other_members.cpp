#include "listing/other_members.hpp"

#include "base/redirect.hpp"
#include "codec/member_decoder.hpp"
#include "observe/contacts.hpp"
#include "observe/dcs_contact.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace patroni {
namespace {

bool can_list_others(const RosterEntry& member, const topology::Observation& seen,
                     const Value& config) {
    if (!seen.answer) {
        return false;
    }
    const MemberStatus& status = *seen.answer;
    if (!codec::identity_mismatch(status, member.scope.value_or(""), member.name.value_or(""),
                                  member.memory.system_identifier)
             .empty()) {
        return false;
    }
    return topology::has_cluster_route(status) && !topology::sees_no_lock(status) &&
           !topology::has_lost_dcs(status, config, seen.at, true);
}

/// A member from a configuration file has no address of PostgreSQL. A member that does not respond
/// may be the leader.
bool may_be_listed_leader(const RosterEntry& member, const topology::Observation& seen) {
    return published_postgres(member.api, member.postgres) &&
           (!seen.answer || topology::runs_as_leader(*seen.answer));
}

}  // namespace

std::optional<std::size_t> member_to_list_others(const RosterState& known,
                                                 const roster::Observations& observations) {
    std::set<std::optional<std::string>> scopes_with_leader;
    for (std::size_t index = 0; index < observations.size(); ++index) {
        if (may_be_listed_leader(known.members[index], observations[index])) {
            scopes_with_leader.insert(known.members[index].scope);
        }
    }
    for (std::size_t index = 0; index < observations.size(); ++index) {
        const RosterEntry& member = known.members[index];
        if (scopes_with_leader.contains(member.scope)) {
            continue;
        }
        const auto config = known.configs.find(member.scope.value_or(""));
        if (can_list_others(member, observations[index],
                            config != known.configs.end() ? config->second : Value())) {
            return index;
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
