#pragma once

#include "patctl/options/options.hpp"
#include "patctl/source/cluster_access.hpp"
#include "patctl/terminal.hpp"
#include "postgres/server_login.hpp"

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/result.hpp>

#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace patctl {

/// Returns the checked plan of a change, without carrying it out.
using Preview = std::function<patroni::Result<patroni::OperationPlan>(patroni::ChangeConfig)>;

/// Makes an action from the present state of the cluster, for example from an edited configuration.
using ActionMaker = std::function<patroni::Result<patroni::Action>(
    const patroni::Cluster& seen, const patroni::postgres::ServerLogin& login,
    const Preview& preview)>;

/// Runs a command that makes one change: shows the plan, asks for confirmation, carries the change
/// out, and waits until the cluster shows it. The result of `make_action` replaces `action`.
///
/// Exit codes: 0 done, scheduled, or shown with --dry-run; 1 refused, or with another result; 2
/// wrong options; 4 the result is unknown; 5 nothing could be reached.
int run_change(std::string_view command, patroni::Action action, const Options& options,
               Terminal& terminal, const ActionMaker& make_action = {});

/// The members that the options select.
patroni::WhichMembers selected_members(const Options& options);

}  // namespace patctl
