#pragma once

#include <patroni/outcome.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/history.hpp>
#include <patroni/types/member_status.hpp>
#include <patroni/types/metrics.hpp>
#include <patroni/types/url.hpp>
#include <patroni/types/value.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// @file
/// Queries for one member. Each struct is one query, and its `Data` is the type of the response.
/// Pass them to `Member::call`, or to `MemberGroup::first_good` if any member can answer. All of
/// them are read-only and safe to repeat. If the member's version does not support a query, the
/// Error is of kind `unsupported`.

/// `GET /patroni`: the member's own status. The library also learns the member's version from it.
/// @ingroup raw_requests
struct GetStatus {
    using Data = MemberStatus;
};

/// `GET /cluster` (Patroni >= 1.6.1): the cluster as published in the DCS. Since 2.0.0 the member
/// reads the DCS for each call. If it cannot, the Error has the kind `reset`. Since Patroni 4.1.6,
/// it has the kind `http_status`, with the status 503.
/// @ingroup raw_requests
struct GetCluster {
    using Data = ClusterOverview;
};

/// `GET /history` (Patroni >= 1.6.1): the past timelines, oldest first.
/// @ingroup raw_requests
struct GetHistory {
    using Data = History;
};

/// `GET /config` (Patroni >= 1.0): the dynamic configuration, an object. Error `not_found` if the
/// DCS has none. Servers before 3.3.8, 4.0.7 and 4.1.0 may return `{}` instead.
/// @ingroup raw_requests
struct GetConfig {
    using Data = Value;
};

/// `GET /metrics` (Patroni >= 2.1.0): the metrics for Prometheus.
/// @ingroup raw_requests
struct GetMetrics {
    using Data = Metrics;
};

/// `GET /failsafe` (Patroni >= 3.0.0): the members that a leader must reach to remain primary if
/// the DCS fails. The value is a member's REST API; nullopt if its URL is invalid. Error
/// `not_found` if the DCS has no key `failsafe`.
/// @ingroup raw_requests
struct GetFailsafe {
    using Data = std::map<std::string, std::optional<Origin>>;
};

/// Health checks. Some have several paths in Patroni, but only one name here.
enum class HealthCheck {
    primary,           ///< `/` (any version): holds the leader lock, and is not a standby leader.
    leader,            ///< >= 1.5.0; since 2.1.0 also a standby leader.
    standby_leader,    ///< >= 1.5.0; before 2.0.0 also a primary.
    replica,           ///< A running replica without the `noloadbalance` tag.
    read_write,        ///< >= 1.6.0; like primary.
    read_only,         ///< >= 1.6.0; primary or replica.
    read_only_sync,    ///< >= 2.1.5; primary or sync.
    read_only_quorum,  ///< >= 4.0.0; primary or quorum.
    sync,              ///< >= 1.4; a synchronous standby.
    async,             ///< >= 1.4; an asynchronous replica.
    quorum,            ///< >= 4.0.0; a standby that is part of the quorum.
    health,            ///< >= 1.6.0; PostgreSQL is running.
};

std::string_view to_string(HealthCheck check) noexcept;

/// The path, such as "/read-only-sync".
std::string_view path_of(HealthCheck check) noexcept;

/// A health check, as sent by load balancers. Status 200 means healthy and 503 unhealthy; neither
/// is an Error. `head` and `options` return no document.
/// @ingroup raw_requests
struct CheckHealth {
    enum class Method {
        get,
        head,     ///< Patroni >= 2.1.5.
        options,  ///< Patroni >= 1.0; used by HAProxy.
    };

    HealthCheck check = HealthCheck::primary;
    /// The maximum lag of a healthy replica in bytes (Patroni >= 2.0.0).
    std::optional<std::uint64_t> max_lag_bytes = std::nullopt;
    /// The member must have all of these tags, compared as text (Patroni >= 2.1.0). Checks for the
    /// leader ignore them.
    std::vector<std::pair<std::string, std::string>> tags = {};
    Method method = Method::get;

    /// The result of the health check.
    struct Data {
        bool healthy = false;  ///< True for status 200, false for 503.
        /// The member's own status; nullopt for HEAD and OPTIONS.
        std::optional<MemberStatus> status;
    };
};

std::string_view to_string(CheckHealth::Method method) noexcept;

/// `GET /liveness` (Patroni >= 2.0.0): true if Patroni's HA loop is running. A supervisor such as
/// Kubernetes restarts Patroni otherwise. Always true before 2.1.5.
/// @ingroup raw_requests
struct CheckLiveness {
    /// The result of the check.
    struct Data {
        bool healthy = false;  ///< True for status 200, false for 503.
    };
};

/// `GET /readiness` (Patroni >= 2.0.0): true if PostgreSQL accepts clients. Since 4.1.0 a replica
/// must also be streaming, and its lag must be below the limit.
/// @ingroup raw_requests
struct CheckReadiness {
    enum class Mode { apply, write };

    /// In bytes (Patroni >= 4.1.0); nullopt: `maximum_lag_on_failover`.
    std::optional<std::uint64_t> max_lag_bytes = std::nullopt;
    /// The lag to compare (Patroni >= 4.1.0): `apply` is the replay lag, `write` the receive lag.
    Mode mode = Mode::apply;

    using Data = CheckLiveness::Data;
};

std::string_view to_string(CheckReadiness::Mode mode) noexcept;

/// Unchecked: prefer a Change, which Maintenance checks first.
///
/// Any request, for calls without a struct or to get the original response. The Reply has its
/// status, headers and body. An HTTP error status is not an Error. The member's version is not
/// checked. Patroni before 2.0.0 treats a query as part of the path.
/// @ingroup raw_requests
struct RawRequest {
    std::string method = "GET";
    std::string target = "/";  ///< Path and query, percent-encoded.
    /// Not for GET, HEAD and OPTIONS.
    std::string body = {};
    /// Names and values. Error `config` for control characters and for headers that the library
    /// sets itself: Content-Length, Transfer-Encoding, Connection, Keep-Alive, Expect.
    std::vector<std::pair<std::string, std::string>> headers = {};

    /// Patroni changes nothing for GET, HEAD and OPTIONS. Other methods are writes: they are sent
    /// only once, with the member's credentials.
    bool is_read() const { return method == "GET" || method == "HEAD" || method == "OPTIONS"; }

    /// The Reply has the response itself.
    struct Data {
        /// The result of a write; nullopt for a read. For a call that is not in `capabilities()`,
        /// it is `unknown` unless the server refused the request.
        std::optional<Outcome> outcome;
    };
};

}  // namespace patroni
