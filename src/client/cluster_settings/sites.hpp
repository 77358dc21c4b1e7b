// The sites of Patroni 5.0: groups of members, such as those of one data center.
#pragma once

#include <patroni/types/value.hpp>

#include <array>
#include <string>
#include <string_view>

namespace patroni::cluster_settings {

/// The values of `synchronous_cross_site`. Patroni ignores their case, and treats others as `any`.
inline constexpr auto k_cross_site_modes = std::to_array<std::string_view>(
    {"any", "balanced", "local_only", "remote_only", "prefer_local", "prefer_remote"});

/// The site in a field of one of Patroni's documents, which can be a number. Empty: none.
std::string site_in(const Value& document, std::string_view key = "site");

/// False if this value of `synchronous_cross_site` never lets such a replica be a synchronous
/// standby.
bool allows_standby_site(const Value& cross_site, std::string_view primary_site,
                         std::string_view replica_site);

}  // namespace patroni::cluster_settings
