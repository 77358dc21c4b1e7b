#pragma once

namespace [[gnu::visibility("default")]] patroni {

/// The values of `ClusterProblem::kind` and `MemberHealth::reasons`, so that a typing error does
/// not compile. docs/reference/problems.md describes each of them. Later releases can add more.
///
///     if (member.has_reason(patroni::problem_kind::lagging)) { ... }
namespace problem_kind {

inline constexpr const char* ambiguous_cluster = "ambiguous_cluster";
inline constexpr const char* archiving_fails = "archiving_fails";
inline constexpr const char* bad_value = "bad_value";
inline constexpr const char* certificate_expires = "certificate_expires";
inline constexpr const char* cluster_unread = "cluster_unread";
inline constexpr const char* connections_hang = "connections_hang";
inline constexpr const char* connections_used_up = "connections_used_up";
inline constexpr const char* demoted = "demoted";
inline constexpr const char* failsafe = "failsafe";
inline constexpr const char* few_standbys = "few_standbys";
inline constexpr const char* former_leader_unseen = "former_leader_unseen";
inline constexpr const char* gone = "gone";
inline constexpr const char* lagging = "lagging";
inline constexpr const char* leader_unseen = "leader_unseen";
inline constexpr const char* lock_without_primary = "lock_without_primary";
inline constexpr const char* misconfigured = "misconfigured";
inline constexpr const char* name_mismatch = "name_mismatch";
inline constexpr const char* no_address = "no_address";
inline constexpr const char* no_answer = "no_answer";
inline constexpr const char* no_candidate = "no_candidate";
inline constexpr const char* no_leader = "no_leader";
inline constexpr const char* no_writable_site = "no_writable_site";
inline constexpr const char* nobody_answered = "nobody_answered";
inline constexpr const char* not_running = "not_running";
inline constexpr const char* not_streaming = "not_streaming";
inline constexpr const char* not_synchronous = "not_synchronous";
inline constexpr const char* other_timeline = "other_timeline";
inline constexpr const char* pod_not_ready = "pod_not_ready";
inline constexpr const char* promotion_overdue = "promotion_overdue";
inline constexpr const char* read_only = "read_only";
inline constexpr const char* replay_lag = "replay_lag";
inline constexpr const char* replay_paused = "replay_paused";
inline constexpr const char* role_label = "role_label";
inline constexpr const char* role_unknown = "role_unknown";
inline constexpr const char* scope_mismatch = "scope_mismatch";
inline constexpr const char* service_address = "service_address";
inline constexpr const char* shared_address = "shared_address";
inline constexpr const char* slot_keeps_wal = "slot_keeps_wal";
inline constexpr const char* sql_unread = "sql_unread";
inline constexpr const char* standby_unseen = "standby_unseen";
inline constexpr const char* store_silent = "store_silent";
inline constexpr const char* store_unseen = "store_unseen";
inline constexpr const char* store_unwritable = "store_unwritable";
inline constexpr const char* switchover_overdue = "switchover_overdue";
inline constexpr const char* switchover_waits = "switchover_waits";
inline constexpr const char* test_write_failed = "test_write_failed";
inline constexpr const char* tls_failed = "tls_failed";
inline constexpr const char* two_primaries = "two_primaries";
inline constexpr const char* two_system_identifiers = "two_system_identifiers";
inline constexpr const char* unfenced_leader = "unfenced_leader";
inline constexpr const char* uninitialized = "uninitialized";
inline constexpr const char* unlisted_member = "unlisted_member";
inline constexpr const char* without_lock = "without_lock";
inline constexpr const char* writable_partner = "writable_partner";
inline constexpr const char* writes_wait = "writes_wait";

}  // namespace problem_kind
}  // namespace patroni
