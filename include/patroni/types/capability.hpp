#pragma once

#include <patroni/detail/printing.hpp>
#include <patroni/types/version.hpp>

#include <chrono>
#include <optional>
#include <span>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// What Patroni requires of a caller.
enum class Access {
    /// Patroni checks no credentials. Mutual TLS with `verify_client: required` still applies.
    anyone,
    /// Needs `restapi.authentication`, the allowlist and client certificates, where they are set.
    authorized,
};

/// The worst effect that a call can have on the cluster.
enum class Risk {
    none,         ///< Reads.
    settings,     ///< Changes settings, and can be reverted.
    interrupts,   ///< Terminates connections to PostgreSQL.
    destructive,  ///< Deletes a member's data, or can lose transactions.
    internal,     ///< Sent only between members.
};

/// One parameter of a call.
struct Parameter {
    std::string_view name;
    /// True for a query parameter, false for a field of the JSON body.
    bool in_query = false;
    bool required = false;
    Version since;             ///< The first Patroni version that accepts it.
    std::string_view type;     ///< "string", "integer", "boolean", "date-time", "object".
    std::string_view meaning;  ///< One line for people.
};

/// One call of Patroni's REST API. The library takes its default timeouts from this table and
/// rejects calls that a member's version does not support. The rows are constants, so pointers to
/// them stay valid.
struct Capability {
    std::string_view method;
    std::string_view path;
    std::string_view aliases;  ///< Other paths for the same call, separated by spaces.
    Version since;             ///< The first version where the call works as described.
    /// The first version without the call; nullopt if no version has removed it.
    std::optional<Version> until;
    Access access = Access::anyone;  ///< What a caller needs for it.
    Risk risk = Risk::none;
    /// True if repeating the call has no further effect.
    bool idempotent = true;
    std::chrono::milliseconds typical{10};     ///< The usual response time of a healthy member.
    std::chrono::milliseconds timeout{10000};  ///< The default limit for the whole call.
    /// The body of a successful response: "status", "json", "text", "metrics" or "nothing".
    std::string_view answers;
    std::string_view meaning;  ///< One line for people.
    std::span<const Parameter> parameters;

    /// True for the health checks of load balancers, which return 200 or 503.
    bool is_health_check() const {
        return method == "HEAD" || method == "OPTIONS" ||
               (answers == "status" && path != "/patroni");
    }
    /// True if this version of Patroni supports the call.
    bool works_in(const Version& version) const {
        return version >= since && (!until || version < *until);
    }
};

/// The calls of Patroni 0.90 to 5.0, sorted by path. `POST /wakeup` is left out.
std::span<const Capability> capabilities() noexcept;

/// `path` is a path or an alias, without a query. Returns nullptr if no version has the call. HEAD
/// and OPTIONS have one row, `/`, for all health checks.
const Capability* find_capability(std::string_view method, std::string_view path) noexcept;

/// "anyone", "authorized" and "none", "settings", "interrupts", "destructive", "internal".
std::string_view to_string(Access access) noexcept;
std::string_view to_string(Risk risk) noexcept;

}  // namespace patroni
