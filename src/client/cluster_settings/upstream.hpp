// The server from which a standby cluster replicates.
#pragma once

#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <string>
#include <string_view>

namespace patroni::cluster_settings {

/// `standby_cluster` of a dynamic configuration as "10.0.0.1:5432". Both parts can be lists with
/// commas. Empty without a host.
std::string upstream_of(const Value& config);

/// True if `standby_cluster` has a `recovery_min_apply_delay`.
bool delays_standby_leader(const Value& config);

/// True if `upstream` names this server. Names are not resolved.
bool is_upstream(std::string_view upstream, const HostPort& server);

}  // namespace patroni::cluster_settings
