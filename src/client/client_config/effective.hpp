#pragma once

#include "client_config/configuration.hpp"

#include <patroni/types/result.hpp>

namespace patroni::client_config {

/// Derives the configuration in effect, as Patroni does:
///
/// - An empty top-level value becomes `{}`.
/// - `citus` needs an integer `group` and a string `database`. Patroni silently drops other
///   sections; patctl returns an error.
/// - `zookeeper.exhibitor` becomes `exhibitor`.
/// - `authentication` in `ctl` and `restapi` becomes `auth`: "username:password". It is an error if
///   one of them is missing.
Result<Configuration> make_effective(Configuration local);

}  // namespace patroni::client_config
