#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/lsn.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// The input of `explain_health_check`. The caller collects it with `GetStatus`, `GetCluster` and
/// `GetConfig`. Leave unavailable facts empty.
struct HealthFacts {
    MemberStatus status;  ///< `GET /patroni`, or the document of the health check itself.
    /// The member's name. If empty, the name in `status` is used (Patroni >= 3.2.0).
    std::string name;
    std::optional<ClusterOverview> cluster;  ///< `GET /cluster` (Patroni >= 1.6.1).
    /// Set this if `GET /cluster` got a closed connection or the status 503. Patroni responds in
    /// these ways if it cannot reach its DCS.
    bool dcs_lost = false;
    Value config;  ///< `GET /config`, an object; null if unknown.
    /// The end of the leader's WAL, for checks that limit the lag; nullopt: taken from `cluster`.
    std::optional<Lsn> leader_position;
};

/// One requirement of a health check, and whether the member meets it.
struct HealthCondition {
    std::string what;           ///< "it holds the leader lock"
    std::optional<bool> holds;  ///< nullopt if the facts do not decide it.
    /// "GET /cluster: pg1 is the leader". Can contain names: escape it before printing.
    std::string evidence;
};

/// One way to pass the check: all of its conditions must hold. For example, both a primary and a
/// replica pass `/read-only`.
struct HealthAlternative {
    std::string as;  ///< "primary", "standby leader", "replica", "synchronous standby", ...
    std::vector<HealthCondition> conditions;

    /// False if a condition fails, else nullopt if one is undecided, else true.
    std::optional<bool> holds() const;
};

/// Why Patroni answers a health check with 200 or 503. The check passes if at least one alternative
/// in `any_of` holds and all conditions in `all_of` hold.
struct HealthExplanation {
    /// What the check requires in the member's version: "a running replica ...".
    std::string asks;
    std::vector<HealthAlternative> any_of;  ///< If empty, the check never passes.
    std::vector<HealthCondition> all_of;    ///< Filters by tag.
    /// Unexpected behavior, such as a parameter that this version ignores.
    std::vector<std::string> remarks;

    /// The expected response: true for 200, false for 503, nullopt if the facts do not decide it.
    /// Compare it with the member's actual response.
    std::optional<bool> expected() const;
};

/// Evaluates a health check like the member's version of Patroni, 0.90 to 5.0. It sends no
/// requests. `target` is the path with its query: "/replica?lag=1MB", "/sync",
/// "/readiness?mode=write". An unknown version is treated as 5.0. nullopt if the target is not a
/// health check, such as "/cluster".
std::optional<HealthExplanation> explain_health_check(std::string_view target,
                                                      const HealthFacts& facts);

}  // namespace patroni
