#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_notes.hpp"
#include "report/analysis/cluster_problems.hpp"

#include <algorithm>

namespace patroni::report {
namespace {

/// Replication connections with the name of a member.
struct NamedConnections {
    bool is_member = false;    ///< One belongs to the member, so it is a standby.
    std::string other_server;  ///< Describes one that may belong to another server.
};

NamedConnections find_connections(const MemberHealth& member, const ClusterStatus& cluster) {
    NamedConnections found;
    for (const MemberHealth& upstream : cluster.members) {
        for (const ReplicationConnection& standby : upstream.replication) {
            if (observe::is_connection_of(member, standby, upstream) == true) {
                found.is_member = true;
            } else if (observe::has_name_of(standby, member)) {
                found.other_server = "a standby of that name at " +
                                     standby.client_address.value_or("an unknown address") +
                                     " streams from " + upstream.name;
            }
        }
    }
    return found;
}

bool is_renamed(const MemberHealth& member, const ClusterStatus& cluster) {
    return std::ranges::any_of(cluster.members, [&](const MemberHealth& other) {
        return &other != &member && other.role_source == FactSource::live &&
               other.role != Role::primary && other.postgres && other.postgres == member.postgres;
    });
}

/// The primary, or the member that is being promoted.
const std::optional<std::string>& successor(const ClusterStatus& cluster) {
    return cluster.primary ? cluster.primary : cluster.lock_holder;
}

bool may_have_led(const MemberHealth& member, const ClusterStatus& cluster) {
    if (observe::notes_of(member).may_have_led || !cluster.primary) {
        return observe::notes_of(member).may_have_led;
    }
    // In Kubernetes, a pod keeps its last annotation, and member keys do not expire.
    const bool is_published_as_primary = member.role != Role::gone &&
                                         member.role_source == FactSource::dcs &&
                                         parse_role(member.role_reported) == Role::primary;
    // Without the DCS, only the members that were remembered from it are known.
    const bool is_remembered_as_leader = member.error && cluster.lock_source == FactSource::none &&
                                         observe::entry_of(member).was_primary();
    return is_published_as_primary || is_remembered_as_leader;
}

std::string postgres_state(const MemberHealth& member) {
    const std::string where = member.postgres         ? " at " + member.postgres->text()
                              : member.discovered.api ? " on " + member.discovered.api->address.host
                                                      : std::string();
    if (observe::notes_of(member).postgres_refuses_logins) {
        return "its PostgreSQL" + where + " is shutting down or starting, and refuses logins";
    }
    if (member.postgres_listens == true) {
        return "its PostgreSQL still accepts connections" + where;
    }
    return "this host cannot tell whether its PostgreSQL is running" + where;
}

ClusterProblem make_problem(const MemberHealth& member, const ClusterStatus& cluster,
                            const std::string& other_server) {
    const std::string message =
        "may have been the primary " +
        (successor(cluster) ? "before " + *successor(cluster) : std::string("last")) + ", and " +
        postgres_state(member) +
        (other_server.empty() ? ". " : "; " + other_server + ", but may be another server. ");
    // Sessions outlast a smart shutdown, and a server that starts can become a second primary.
    if (member.postgres_listens != true || observe::notes_of(member).postgres_refuses_logins) {
        return {problem_kind::former_leader_unseen, member.name,
                message + "Make sure that it is stopped"};
    }
    // While paused there is no failover, so it may be the only primary.
    return {problem_kind::unfenced_leader, member.name,
            message + (cluster.paused == true && !cluster.primary
                           ? "Start its Patroni before you resume or fail over"
                           : "Stop PostgreSQL on that host in immediate mode: transactions "
                             "committed there since the failover are lost")};
}

}  // namespace

/// A stopped server or a standby accepts no writes, even if it was the leader.
Problems find_fencing_problems(const ClusterStatus& cluster,
                               const observe::PublishedView& /*published*/) {
    if (!cluster.primary && (cluster.standby_leader || !cluster.primaries_seen.empty())) {
        return {};
    }
    Problems problems;
    for (const MemberHealth& member : cluster.members) {
        if (!may_have_led(member, cluster) || successor(cluster) == member.name ||
            member.postgres_listens == false || member.state == "stopped" ||
            (member.pod && member.pod->is_running == false) || is_renamed(member, cluster)) {
            continue;
        }
        const NamedConnections connections = find_connections(member, cluster);
        if (!connections.is_member) {
            problems.push_back(make_problem(member, cluster, connections.other_server));
        }
    }
    return problems;
}

/// A primary must restart to become a replica. If only it has lost the DCS, it does so at most a
/// ttl before the promotion. A longer outage of the whole DCS looks like a missing primary.
Problems find_unnamed_former_leader(const ClusterStatus& cluster) {
    // It has no name that a user could forget.
    constexpr std::chrono::minutes k_max_age{5};
    if (!cluster.primary || !cluster.promoted_at ||
        cluster.leader()->observed_at > *cluster.promoted_at + k_max_age) {
        return {};
    }
    const auto may_be_former_leader = [&](const MemberHealth& member) {
        const auto& started = member.postmaster_start_time;
        return !started || !started->time || *started->time > *cluster.promoted_at - cluster.ttl;
    };
    if (std::ranges::any_of(cluster.members, may_be_former_leader)) {
        return {};
    }
    return {{problem_kind::former_leader_unseen, "",
             *cluster.primary + " has just been promoted, and the primary before it is unknown. If "
                                "that is none of these members, make sure that it is stopped"}};
}

}  // namespace patroni::report
