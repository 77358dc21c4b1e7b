#include "report/analysis/partial_view.hpp"

#include "base/redirect.hpp"
#include "base/text.hpp"
#include "observe/member_kind.hpp"
#include "observe/unlisted_leader.hpp"

#include <algorithm>

namespace patroni::report {
namespace {

/// Only the DCS and `GET /cluster` publish the address of PostgreSQL. A member URL and Patroni's
/// file name just a REST API.
bool was_published(const MemberHealth& member) {
    return published_postgres(member.discovered.api, member.discovered.postgres).has_value();
}

/// True if the source has named all members, now or in an earlier run.
bool has_list_of_members(const ClusterStatus& cluster, const Census& census) {
    if (census.source == "api") {
        return cluster.members.size() > 1 && std::ranges::any_of(cluster.members, was_published);
    }
    if (!census.is_remembered || census.source == "registrator") {
        return true;
    }
    // Patroni's file names one member.
    return cluster.members.size() > 1 || std::ranges::any_of(cluster.members, was_published);
}

/// An address that refuses connections has no running Patroni.
bool may_hide_leader(const observe::Observation& seen) {
    if (seen.answer) {
        return observe::runs_as_leader(*seen.answer);
    }
    return seen.answer.error().kind != ErrorKind::connect_refused || seen.postgres_listens == true;
}

/// Returns a listed member whose cluster is unknown, and that may be the leader of `own`.
const RosterEntry* find_unplaced_leader(const observe::ObservedSource& source,
                                        const observe::Group& own) {
    for (const observe::Group& other : source.groups()) {
        if (!other.ambiguous || (!other.scope.empty() && other.scope != own.scope)) {
            continue;
        }
        for (const std::size_t index : other.members) {
            const RosterEntry& member = source.census().members[index];
            if (!member.seen_at && may_hide_leader(source.observations()[index])) {
                return &member;
            }
        }
    }
    return nullptr;
}

/// Replicas go on streaming from a demoted primary, but that one then streams from no server.
bool are_all_streaming(const ClusterStatus& cluster) {
    return std::ranges::all_of(cluster.members, [&](const MemberHealth& member) {
        return member.replication_state &&
               observe::is_stream(observe::kind_of(member, cluster).wal_source);
    });
}

}  // namespace

std::string why_view_is_partial(const ClusterStatus& cluster,
                                const std::vector<std::string>& unlisted,
                                const observe::ObservedSource& source,
                                const observe::Group& group) {
    if (cluster.lock_source != FactSource::none) {
        // Only in a paused cluster can a primary remain without the lock.
        const bool may_lack_lock = cluster.paused == true && !unlisted.empty();
        return may_lack_lock ? "the source does not list " + joined(unlisted) : "";
    }
    if (!has_list_of_members(cluster, source.census())) {
        return source.census().source == "api"
                   ? "the other members are unknown. Use the DCS or a list of all members as the "
                     "source"
                   : "the other members are unknown. Check the cluster from another host";
    }
    if (group.ambiguous) {
        return "they can belong to a cluster with other members";
    }
    if (const RosterEntry* member = find_unplaced_leader(source, group)) {
        return member->display_name() + " may belong to this cluster";
    }
    if (const auto leader =
            observe::unlisted_leader(group, source.census(), source.observations())) {
        return "the source does not list " + *leader + ", the last known leader";
    }
    if (are_all_streaming(cluster)) {
        return "all are streaming, so the source probably does not list the primary";
    }
    return {};
}

}  // namespace patroni::report
