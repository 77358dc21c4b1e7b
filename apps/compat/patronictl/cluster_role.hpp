#pragma once

#include "patronictl/session.hpp"

#include <patroni/types/value.hpp>

#include <string>

namespace patronictl {

/// Runs `demote-cluster` and `promote-cluster` (Patroni 4.1). `standby` is the `standby_cluster`
/// section, or null for an independent cluster. Shows the members, asks for confirmation unless
/// `force` is set, and waits for the change without a time limit. Returns the exit code. Throws
/// Fail and Abort.
int change_cluster_role(Session& session, const std::string& name, bool force,
                        const patroni::Value& standby);

}  // namespace patronictl
