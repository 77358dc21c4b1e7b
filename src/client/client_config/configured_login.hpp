#pragma once

#include "client_config/configuration.hpp"

#include <patroni/sql_options.hpp>

#include <string>

namespace patroni::config {

/// Returns `postgresql.authentication.PURPOSE`, where `purpose` is such as "superuser".
ConfiguredLogin configured_login(const Configuration& configuration, const std::string& purpose);

}  // namespace patroni::config
