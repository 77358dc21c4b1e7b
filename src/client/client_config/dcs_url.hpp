// The option --dcs-url and the variable DCS_URL.
#pragma once

#include "client_config/configuration.hpp"

#include <patroni/types/result.hpp>

#include <string>

namespace patroni::client_config {

/// Converts `[SCHEME://]HOST[:PORT][/NAMESPACE]` to the DCS section that Patroni makes of it.
/// Without a scheme, the port decides, with `etcd` as default. patctl also accepts user and
/// password, which Patroni ignores. Error `config` for an unknown scheme, with Patroni's message.
Result<Configuration> read_dcs_url(const std::string& url, const Place& place, Dialect dialect);

/// Replaces all DCS sections that a URL can name. As in Patroni, this removes their credentials and
/// certificates.
void apply_dcs_url(const Configuration& store, Configuration& configuration);

}  // namespace patroni::client_config
