#pragma once

// Takes the source and the TLS settings of a cluster from Patroni's own file.

#include "client_config/load.hpp"
#include "patroni-router/router_settings.hpp"

#include <optional>
#include <string>
#include <vector>

namespace patroni::router {

Error config_error(std::string message, const std::string& place = "");

/// An empty `file` is searched for, as patctl does.
Result<client_config::Settings> load_patroni_file(const std::string& file);

/// `has_store`: use the DCS and not only the settings for members.
std::optional<Error> use_patroni_settings(Result<client_config::Settings> settings,
                                          ClusterSettings& cluster, bool has_store,
                                          std::vector<std::string>* warnings = nullptr);

/// Returns a router for the one cluster of this file, with the default ports.
Result<RouterSettings> read_patroni_file(const std::string& file);

}  // namespace patroni::router
