// Why PostgreSQL does not start although each parameter has a valid value.
#pragma once

#include <patroni/types/value.hpp>

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::cluster_settings {

/// Values as in postgresql.conf, by name in lower case.
using Parameters = std::map<std::string, std::string, std::less<>>;

/// The scalars below `postgresql.parameters`, or a similar section, of a dynamic configuration.
Parameters parameters_of(const Value& config, std::string_view section_name = "parameters");

/// One value of `parameters_of(config)`; empty if it is missing.
std::string parameter_of(const Value& config, std::string_view name,
                         std::string_view section_name = "parameters");

/// The same for a primary. Since Patroni 5.0, `parameters_primary` takes precedence there.
std::string parameter_of_primary(const Value& config, std::string_view name);

struct ParameterFault {
    std::string name;
    std::string problem;  ///< Escaped.
};

/// Parameters that contradict each other. A missing one has its default in a cluster of Patroni.
/// `version` is a `server_version`.
std::vector<ParameterFault> parameter_conflicts(const Parameters& parameters, std::int64_t version);

/// Values that need something on each host, such as a locale.
std::vector<ParameterFault> host_requirements(const Parameters& parameters);

}  // namespace patroni::cluster_settings
