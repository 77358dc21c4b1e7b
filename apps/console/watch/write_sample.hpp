// What a status and a login show about writes.
#pragma once

#include "advice/cluster_state.hpp"
#include "sql_check/evidence.hpp"

#include <patroni/status.hpp>

#include <optional>

namespace console {

patroni::advice::Writes writes_in(const patroni::sql_check::Evidence& evidence);
/// `evidence`: that of the last login. A standby cluster refuses writes only if its partner does
/// too.
patroni::advice::Writes write_sample(const patroni::ClusterStatus& status,
                                     const std::optional<patroni::sql_check::Evidence>& evidence,
                                     bool is_standby_cluster);
/// A failed login does not show that a read-only primary accepts writes again.
patroni::sql_check::Evidence with_earlier_facts(patroni::sql_check::Evidence now,
                                                const patroni::sql_check::Evidence& before);
/// The role is unusable, or the options ask only for a login.
bool is_untestable(const patroni::sql_check::Evidence& evidence);
/// Compares the parts that can be critical.
bool differs_urgently(const patroni::sql_check::Evidence& before,
                      const patroni::sql_check::Evidence& now);
/// True if a standby has just replayed a commit.
bool has_fresh_commit(const patroni::ClusterStatus& status);

}  // namespace console
