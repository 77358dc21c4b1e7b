// The PATRONI_* variables: PATRONI_SCOPE is the key `scope`, PATRONI_ETCD3_HOSTS is `etcd3.hosts`.
#pragma once

#include "client_config/configuration.hpp"
#include "client_config/environment.hpp"

#include <patroni/types/result.hpp>

namespace patroni::client_config {

/// Reads the variables that clients need, with Patroni's types. Patroni ignores invalid ones,
/// patctl returns an error. Unknown ones are warnings.
Result<Configuration> read_variables(const Environment& environment, Dialect dialect);

/// Adds variables that don't create a section themselves, which could select another DCS: user and
/// password of etcd, the scheme of Consul (which Patroni documents but never reads), and
/// CONSUL_HTTP_*.
void add_to_sections(const Environment& environment, Configuration& configuration);

}  // namespace patroni::client_config
