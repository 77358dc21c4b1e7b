// Sentences about the status of a cluster. Text from servers is escaped in them.
#pragma once

#include <patroni/status.hpp>

#include <string>
#include <vector>

namespace patroni::advice {

/// Returns what a failover to this member would lose: "has all WAL". If the leader does not
/// respond, the text is about its last published position.
std::string missing_wal_text(const MemberHealth& member);

/// Returns "OK", "NO LEADER".
std::string verdict_text(Verdict verdict);

/// Why this candidate is not eligible; nullptr: why no member is.
std::string ineligible_reasons(const ClusterStatus& cluster, const MemberHealth* candidate);

/// How much WAL this candidate must replay before it accepts writes.
std::string late_replay_line(const MemberHealth& member);

/// Why a failover does not help while the leader is starting; empty: it is not starting.
std::string starting_line(const ClusterStatus& cluster);

/// A warning that a former leader may still accept writes.
std::string fencing_line(const std::string& member);

/// The same for each such member of the cluster.
std::vector<std::string> fencing_lines(const ClusterStatus& cluster);

/// Why a switchover is not possible: the primary does not have the leader lock. Empty: it does, or
/// the lock holder is unknown. Normal during a switchover.
std::string lock_mismatch(const ClusterStatus& cluster);

/// Changes of the leader lock, roles and states: "pg1 no longer holds the leader lock". Empty:
/// none.
std::string state_changes(const Cluster& before, const Cluster& now);

/// Returns "restart pending: max_connections 100 -> 200".
std::string pending_restart_text(const MemberHealth& member);

/// The lag behind this partner, or else its role.
std::string partner_text(const PartnerStatus& partner);

/// What was seen of a primary without a known fault: "is running".
std::string evidence_text(WriteEvidence evidence);

/// Names `ClusterStatus::unchecked`, and the remedy.
std::string unchecked_text(const ClusterStatus& cluster);

}  // namespace patroni::advice
