#pragma once

#include <patroni/types/version.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::rest {

/// What a health check evaluates. This depends on the version: an older Patroni treats
/// `/read-only-sync` as `/read-only`.
enum class HealthRoute {
    nothing,  ///< An unknown path: always 503.
    primary,
    leader,
    standby_leader,
    replica,
    read_only,
    health,
    sync,
    async,
    quorum,
    read_only_sync,
    read_only_quorum,
    liveness,
    readiness,
};

struct RoutedCheck {
    HealthRoute route = HealthRoute::nothing;
    bool has_query = false;  ///< False if this version ignores the parameters.
    std::vector<std::string> remarks;
};

/// Patroni searches the path for known names in a fixed order, so `/my-primary` is `/primary`.
RoutedCheck route_health_check(std::string_view target, const Version& version);

/// True for paths such as `/cluster`, which are not health checks.
bool is_api_call(std::string_view target, const Version& version);

}  // namespace patroni::rest
