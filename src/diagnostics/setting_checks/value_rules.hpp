// Checks of one value in a dynamic configuration. An empty text means that it has no fault.
#pragma once

#include "cluster_settings/dynamic_config.hpp"
#include "setting_checks/config_rules.hpp"

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>

namespace patroni::setting_checks {

/// The problem of a setting that Patroni itself uses.
std::string patroni_setting_fault(const cluster_settings::DynamicSetting& setting,
                                  const Value& value);

/// Why the parameter would be no valid line of postgresql.conf, in any version.
std::string notation_fault(std::string_view name, const Value& value);

/// Patroni omits a parameter that a server does not have, which is harmless. A wrong value is not:
/// Patroni replaces it, or PostgreSQL does not start.
ConfigFault parameter_fault(std::string_view name, const Value& value,
                            const ServerVersions& versions);

/// Without known versions, lines are correct if any version accepts them.
std::string hba_fault(const Value& value, const ServerVersions& versions);

}  // namespace patroni::setting_checks
