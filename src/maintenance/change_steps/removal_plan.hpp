#pragma once

#include "change_steps/changer.hpp"

#include <patroni/maintenance_tasks.hpp>

#include <string>

namespace patroni::change_steps {

/// Like `Changer::plan`, but first waits until the keys of stopped members have expired. The plan
/// is refused as soon as a member responds, and if the keys outlive their ttl. Error `timeout` if
/// the time limit of the task passes before.
Result<OperationPlan> plan_removal(Changer& changer, const std::string& cluster,
                                   const RemoveCluster& task);

}  // namespace patroni::change_steps
