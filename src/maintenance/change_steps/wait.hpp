#pragma once

#include "change_steps/changer.hpp"

#include <patroni/maintenance_tasks.hpp>

namespace patroni::change_steps {

Result<ClusterStatus> wait_for(Changer& changer, const WaitFor& task);

}  // namespace patroni::change_steps
