#pragma once

#include "codec/store_alarm.hpp"
#include "observe/published_view.hpp"

#include <patroni/status.hpp>

#include <vector>

namespace patroni::report {

// Problems of a cluster whose members may all be healthy. docs/reference/problems.md has the
// conditions.

using Problems = std::vector<ClusterProblem>;

/// `unfenced_leader`, `former_leader_unseen`: a former primary may still accept writes.
Problems find_fencing_problems(const ClusterStatus& cluster,
                               const observe::PublishedView& published);
/// `former_leader_unseen`, for a former primary that neither the source nor the history names.
Problems find_unnamed_former_leader(const ClusterStatus& cluster);
Problems find_candidate_problems(const ClusterStatus& cluster,
                                 const observe::PublishedView& published);
/// `writes_wait`, `standby_unseen`, `not_synchronous`, `few_standbys`: from its CommitPath.
Problems find_sync_problems(const ClusterStatus& cluster, const observe::PublishedView& published);
/// `read_only`, `connections_hang`
Problems find_write_problems(const ClusterStatus& cluster, const observe::PublishedView& published);
/// `switchover_overdue`, `switchover_waits`
Problems find_schedule_problems(const ClusterStatus& cluster,
                                const observe::PublishedView& published);
/// `shared_address`: members publish the same address of PostgreSQL.
Problems find_shared_addresses(const ClusterStatus& cluster);
/// `misconfigured`, `shared_address`
Problems find_config_problems(const ClusterStatus& cluster,
                              const observe::PublishedView& published);
/// `slot_keeps_wal`
Problems find_slot_problems(const ClusterStatus& cluster, const observe::PublishedView& published);
/// `service_address`, `role_label`
Problems find_service_problems(const ClusterStatus& cluster,
                               const observe::PublishedView& published);
/// `certificate_expires`
Problems find_certificate_problems(const ClusterStatus& cluster);
/// `bad_value`: the key `initialize` does not match the members.
Problems find_initialize_problems(const ClusterStatus& cluster,
                                  const observe::PublishedView& published);

/// `store_unwritable`. `alarm` is not `none`.
ClusterProblem alarm_problem(StoreAlarm alarm);

/// Adds `store_unseen` if members have not reached the DCS for longer than a ttl, or `store_silent`
/// if it does not respond to this host or to `GET /cluster`. Compares the clocks of several hosts,
/// so it is only for a cluster without a leader (nullptr) or without a responsive DCS.
void add_store_problem(ClusterStatus& cluster, const MemberHealth* leader,
                       bool is_unreachable_here);

}  // namespace patroni::report
