#pragma once

#include "setting_checks/config_rules.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/value.hpp>

#include <optional>

namespace patroni::change_rules {

/// For a change after which `synchronous_standby_names` blocks commits, or has no effect. It is no
/// refusal, because a standby such as pg_receivewal needs no Patroni.
std::optional<setting_checks::ConfigFault> standby_names_fault(const Value& config,
                                                               const Value& before,
                                                               const Cluster& seen);

}  // namespace patroni::change_rules
