#pragma once

#include "codec/documents.hpp"
#include "server_files/server_settings.hpp"

#include <patroni/status.hpp>
#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patctl {

using patroni::codec::SettingSource;

/// Returns the PostgreSQL parameter: "work_mem" for "postgresql.parameters.work_mem". nullopt if
/// Patroni reads the setting itself, such as `ttl`.
std::optional<std::string> parameter_of(std::string_view setting, const patroni::Value& config);

/// Returns the source of a setting that Patroni reads itself. Below `postgresql`, a member's own
/// configuration can override it, which cannot be read.
std::vector<SettingSource> sources_in(const patroni::Value& config, const std::string& setting);

/// Returns the value of a parameter in the dynamic configuration.
SettingSource configured_parameter(const patroni::Value& config, const std::string& parameter);

/// Returns what the REST API of a member reports: only parameters that wait for a restart.
std::vector<SettingSource> sources_in(const patroni::MemberHealth& member,
                                      const patroni::Value& config, const std::string& parameter);

/// Returns what PostgreSQL reports. `own_file` is the configuration file that Patroni writes.
std::vector<SettingSource> sources_in(const patroni::server_files::ServerSetting& server,
                                      const SettingSource& configured, std::string_view own_file);

}  // namespace patctl
