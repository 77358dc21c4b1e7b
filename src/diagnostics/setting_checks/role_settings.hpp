// Since Patroni 5.0, some sections below `postgresql` also exist for one role.
#pragma once

#include <patroni/types/member_status.hpp>
#include <patroni/types/value.hpp>

#include <array>
#include <optional>
#include <string>
#include <string_view>

namespace patroni::setting_checks {

inline constexpr std::array k_roles{Role::primary, Role::replica, Role::standby_leader};

/// Returns "parameters_replica" for "parameters".
std::string section_for_role(std::string_view section, Role role);

/// For "postgresql.parameters_replica.work_mem", returns "postgresql.parameters.work_mem". nullopt
/// if the setting is not for one role.
std::optional<std::string> name_for_all_roles(std::string_view name);

/// True for the parameters that Patroni passes on the command line. Paths are not among them.
bool is_same_for_all_roles(std::string_view name);

/// Returns the dynamic configuration as a member with this role applies it. The parameters of the
/// role are added to the general ones, and its lists replace the general ones.
Value config_for_role(Value config, Role role);

}  // namespace patroni::setting_checks
