// Questions about the status of a cluster, on which advice and changes depend.
#pragma once

#include <patroni/status.hpp>

namespace patroni::advice {

/// True if the state of the member comes from itself, not from the DCS or another member.
bool is_responding(const MemberHealth& member);

/// True if its PostgreSQL is starting, for example in crash recovery.
bool is_starting(const MemberHealth& member);

/// The best member for a manual failover if there will be no automatic one. nullptr: there is none.
const MemberHealth* last_resort(const ClusterStatus& cluster);

/// The same among the members whose tags forbid a promotion.
const MemberHealth* withheld_by_tag(const ClusterStatus& cluster);

/// The member to which a manual failover is advised, during a pause too. nullptr: there is none.
const MemberHealth* manual_successor(const ClusterStatus& cluster);

/// True if a start would make this member a primary. While a cluster is paused, Patroni starts
/// PostgreSQL in its last role.
bool starts_as_primary(const ClusterStatus& cluster, const MemberHealth& member);

/// The same, while another member is the leader.
bool starts_as_second_primary(const ClusterStatus& cluster, const MemberHealth& member);

/// The stopped leader of a paused cluster, which Patroni does not start again. It has all data.
/// nullptr: there is none, or there may be another leader.
const MemberHealth* stopped_leader(const ClusterStatus& cluster);

/// True if Patroni cannot reach its DCS: then no leader change is possible.
bool is_dcs_loss(const ClusterProblem& problem);
/// The problem if the DCS rejects writes, so that Patroni cannot change the leader. Or nullptr.
const ClusterProblem* find_dcs_alarm(const ClusterStatus& cluster);

/// True if Patroni will promote a replica on its own.
bool awaits_failover(const ClusterStatus& cluster);

/// True if all members respond and their PostgreSQL is running, as `restart --rolling` requires.
bool are_all_running(const ClusterStatus& cluster);

/// True if the address that the primary publishes can be that of another member.
bool is_primary_misaddressed(const ClusterStatus& cluster);

/// True if its port is open, but Patroni cannot query it. A full disk can fail each login.
bool is_primary_unresponsive(const ClusterStatus& cluster);
/// True if the primary's member key has expired, and another member holds the leader lock.
bool is_primary_replaced(const ClusterStatus& cluster);
/// Patroni reports it as running, but a login has found it starting or shutting down.
bool is_primary_not_ready(const ClusterStatus& cluster);

/// True if the primary is running, but a client that connects now is known to be unable to write.
bool fails_writers(const ClusterStatus& cluster);

/// True if `status` reports that the primary accepts writes: it has responded, it is the only one,
/// and nothing is known to block its commits or to misdirect its clients.
bool accepts_writes(const ClusterStatus& cluster);

/// True if this problem proves that the leader of the cluster accepts no writes.
bool stops_writes(const ClusterStatus& cluster, const ClusterProblem& problem);

enum class Writes { accepted, refused, unknown };

/// What one status shows about writes. An unreachable primary is `unknown`, because its clients
/// may still reach it.
Writes writes_of(const ClusterStatus& cluster);

/// True if the primary has the leader lock, and nothing is known to block its commits.
bool has_writable_primary(const ClusterStatus& cluster);

/// True if this host or the members cannot reach the DCS.
bool has_dcs_problem(const ClusterStatus& cluster);

/// Returns "The last promotion was 3 min ago"; empty if there was none within a day.
std::string recent_promotion(const ClusterStatus& cluster, WallTime now);

/// True if a replica has started together with the last promotion, as a leader does that hands
/// over. Patroni's history does not tell a switchover from a failover.
bool shows_handover(const ClusterStatus& cluster);

/// True for a missing member that neither the source nor Patroni names: only this client knows it.
bool is_only_remembered(const MemberHealth& member);
/// A sentence that names `--forget`, without a full stop. Untrusted text is escaped.
std::string forget_advice(const MemberHealth& member);

}  // namespace patroni::advice
