// The checks of PromoteCluster and DemoteCluster, which move the writes to another site.
// ChangeConfig can do the same.
#pragma once

#include "change_steps/session.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/finding.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::change_steps {

struct SiteCheck {
    std::vector<Finding> findings;
    /// Whether the promoted cluster lacks WAL of its partner; nullopt if that is unknown.
    std::optional<bool> loses_wal;
};

/// True if the plan makes a standby cluster writable, or a writable cluster a standby cluster.
bool moves_writes(const OperationPlan& plan);

/// Replaces `check_sites` if the status of the plan's own cluster could not be read.
Finding unchecked_move(const OperationPlan& plan, const Error& error);

/// Compares `own`, the cluster of the plan, with its partners. A demotion needs evidence that it
/// loses nothing. A promotion is refused only on evidence of a loss, because after a disaster the
/// other site is unreachable. The only Error is an interruption.
Result<SiteCheck> check_sites(Session& session, const OperationPlan& plan, const ClusterStatus& own,
                              const std::optional<Seeds>& named_partner);

}  // namespace patroni::change_steps
