#pragma once

#include "client_config/settings.hpp"

#include <patroni/types/sql_options.hpp>

#include <string>

namespace patroni::client_config {

/// Returns `postgresql.authentication.PURPOSE`, where `purpose` is such as "superuser".
ConfiguredLogin configured_login(const Configuration& configuration, const std::string& purpose);

/// Two lines of postmaster.pid.
struct Listener {
    std::string socket_directory;
    std::string listen_address;  ///< The first one; empty without TCP.
};

/// Returns the host or the socket directory at which Patroni logs in to its own PostgreSQL.
std::string local_host(const Configuration& configuration, const Listener& listener);

/// The superuser, unless an option has replaced the DCS or the namespace of the configuration.
/// There, another cluster can have the same name.
ConfiguredLogin superuser_for(const Settings& settings, const Seeds& source);

}  // namespace patroni::client_config
