#include <patroni/types/capability.hpp>

#include <algorithm>
#include <array>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr Version k_first{0, 90, 0};

// The version is the first that supports the field. Older ones ignore it silently, so the library
// refuses to send it.
constexpr std::array k_health = {
    Parameter{"lag", true, false, {2, 0, 0}, "integer", "maximum lag of a replica in bytes"},
    Parameter{"tag_NAME", true, false, {2, 1, 0}, "string", "required value of the NAME tag"},
    Parameter{"replication_state",
              true,
              false,
              {5, 0, 0},
              "string",
              "required state of a replica, such as streaming"},
};
constexpr std::array k_readiness = {
    Parameter{"lag", true, false, {4, 1, 0}, "integer", "maximum lag of a replica in bytes"},
    Parameter{"mode", true, false, {4, 1, 0}, "string", "apply or write: the lag to check"},
};
constexpr std::array k_restart = {
    Parameter{
        "schedule", false, false, {1, 1, 0}, "date-time", "time with time zone; default: now"},
    Parameter{"role", false, false, {1, 1, 0}, "string", "only in this role"},
    Parameter{"postgres_version", false, false, {1, 1, 0}, "string", "only if older than this"},
    Parameter{"restart_pending",
              false,
              false,
              {1, 1, 0},
              "boolean",
              "only if a restart is pending; never send false"},
    Parameter{"timeout", false, false, {1, 2, 0}, "integer", "time limit of the start in seconds"},
};
constexpr std::array k_reinitialize = {
    Parameter{"force", false, false, {1, 4, 0}, "boolean", "cancel what the member is doing first"},
    Parameter{"from_leader", false, false, {4, 1, 0}, "boolean", "copy from the leader only"},
};
constexpr std::array k_switchover = {
    Parameter{"leader", false, true, k_first, "string", "current leader"},
    Parameter{"candidate", false, false, k_first, "string",
              "member to promote; default: the best one"},
    Parameter{
        "site", false, false, {5, 0, 0}, "string", "without a candidate: site to choose from"},
    Parameter{"scheduled_at", false, false, k_first, "date-time",
              "time with time zone; default: now"},
};
constexpr std::array k_failover = {
    Parameter{"candidate", false, true, k_first, "string", "member to promote"},
    Parameter{"leader", false, false, k_first, "string", "before 1.4: makes it a switchover"},
};
constexpr std::array k_failsafe = {
    Parameter{"name", false, true, {3, 0, 0}, "string", "the leader"},
    Parameter{"conn_url", false, true, {3, 0, 0}, "string", "URL of its PostgreSQL"},
    Parameter{"api_url", false, true, {3, 0, 0}, "string", "URL of its REST API"},
    Parameter{"slots", false, false, {3, 0, 0}, "object", "name and position of its slots"},
};
constexpr std::array k_coordinator = {
    Parameter{
        "type", false, true, {3, 0, 0}, "string", "before_demote, before_promote, after_promote"},
    Parameter{"group", false, true, {3, 0, 0}, "integer", "the worker's Citus group"},
    Parameter{"leader", false, true, {3, 0, 0}, "string", "the worker's leader"},
    Parameter{"timeout", false, true, {3, 0, 0}, "integer", "seconds"},
    Parameter{"cooldown", false, true, {3, 0, 0}, "integer", "seconds"},
};

constexpr Capability health(std::string_view path, std::string_view aliases, Version since,
                            std::string_view meaning) {
    return {.method = "GET",
            .path = path,
            .aliases = aliases,
            .since = since,
            .until = {},
            .answers = "status",
            .meaning = meaning,
            .parameters = k_health};
}

constexpr Capability read(std::string_view path, Version since, std::string_view answers,
                          milliseconds timeout, std::string_view meaning) {
    return {.method = "GET",
            .path = path,
            .aliases = {},
            .since = since,
            .until = {},
            .timeout = timeout,
            .answers = answers,
            .meaning = meaning,
            .parameters = {}};
}

struct Write {
    Risk risk;
    bool idempotent;
    milliseconds typical;
    milliseconds timeout;
};

constexpr Capability write(std::string_view method, std::string_view path, Version since, Write how,
                           std::string_view answers, std::string_view meaning,
                           std::span<const Parameter> parameters = {},
                           Access access = Access::authorized) {
    return {.method = method,
            .path = path,
            .aliases = {},
            .since = since,
            .until = {},
            .access = access,
            .risk = how.risk,
            .idempotent = how.idempotent,
            .typical = how.typical,
            .timeout = how.timeout,
            .answers = answers,
            .meaning = meaning,
            .parameters = parameters};
}

// Writes that Patroni's next HA loop applies, and requests between members.
constexpr Write k_quick{Risk::settings, true, milliseconds(20), seconds(30)};
constexpr Write k_internal{Risk::internal, true, milliseconds(10), seconds(10)};

// Sorted by path. `since` is the first version where a call works as described. It matters for
// reads too: Patroni responds to an unknown GET path with 503, like a failed health check.
constexpr std::array k_rows = {
    health("/", "/master", k_first, "the primary with the leader lock; fails in a standby cluster"),
    health("/async", "/asynchronous", {1, 4, 0}, "a replica that is not synchronous"),
    read("/cluster", {1, 6, 1}, "json", seconds(30), "the cluster as the DCS shows it"),
    write("POST", "/citus", {3, 0, 0}, k_internal, "text", "an event for the Citus coordinator",
          k_coordinator),
    read("/config", {1, 0, 0}, "json", seconds(30), "the dynamic configuration"),
    write("PATCH", "/config", {1, 0, 0}, k_quick, "json",
          "merges into the dynamic configuration; null deletes"),
    write("PUT", "/config", {1, 0, 0}, k_quick, "json", "replaces the dynamic configuration"),
    write("POST", "/failover", k_first, {Risk::destructive, false, seconds(3), seconds(120)},
          "text", "promotes a member, even if the leader is healthy", k_failover),
    read("/failsafe", {3, 0, 0}, "json", seconds(10), "the members that failsafe mode asks"),
    write("POST", "/failsafe", {3, 0, 0}, k_internal, "text",
          "sent by a leader that has lost its DCS", k_failsafe),
    health("/health", "", {1, 6, 0}, "PostgreSQL is running"),
    read("/history", {1, 6, 1}, "json", seconds(30), "the history of timelines"),
    health("/leader", "", {1, 5, 0},
           "the member with the leader lock; since 2.1.0 also a standby leader"),
    read("/liveness", {2, 0, 0}, "nothing", seconds(5),
         "the HA loop is running (before 2.1.5: always passes)"),
    read("/metrics", {2, 1, 0}, "metrics", seconds(10), "metrics for Prometheus"),
    write("POST", "/mpp", {3, 3, 0}, k_internal, "text",
          "the same as /citus, but without a check of access", k_coordinator, Access::anyone),
    read("/patroni", k_first, "status", seconds(10), "status of the member; always 200"),
    health("/primary", "", {1, 5, 0}, "the same as /"),
    health("/quorum", "", {4, 0, 0}, "a standby that counts for the quorum"),
    health("/read-only", "", {1, 6, 0}, "passes if /primary or /replica does"),
    health("/read-only-quorum", "", {4, 0, 0}, "passes if /primary or /quorum does"),
    health("/read-only-sync", "/read-only-synchronous", {2, 1, 5},
           "passes if /primary or /sync does"),
    health("/read-write", "", {1, 6, 0}, "the same as /primary"),
    Capability{
        .method = "GET",
        .path = "/readiness",
        .aliases = {},
        .since = {2, 0, 0},
        .until = {},
        .answers = "nothing",
        .meaning =
            "PostgreSQL accepts queries; since 4.1.0 a replica must be streaming with little lag",
        .parameters = k_readiness},
    write("POST", "/reinitialize", k_first,
          {Risk::destructive, false, milliseconds(100), seconds(60)}, "text",
          "deletes a replica's data and rebuilds it", k_reinitialize),
    write("POST", "/reload", {1, 0, 0}, k_quick, "text", "reloads the configuration file"),
    health("/replica", "", k_first, "a running replica without the noloadbalance tag"),
    write("POST", "/restart", k_first, {Risk::interrupts, false, seconds(3), seconds(600)}, "text",
          "restarts PostgreSQL, now or at a given time", k_restart),
    write("DELETE", "/restart", {1, 1, 0}, k_quick, "text", "cancels the scheduled restart"),
    write("POST", "/sigterm", {2, 1, 5}, k_internal, "text",
          "does nothing outside Patroni's own tests"),
    health("/standby-leader", "/standby_leader", {1, 5, 0},
           "leader of a standby cluster (before 2.0.0 also a primary)"),
    write("POST", "/switchover", {1, 4, 0}, {Risk::interrupts, false, seconds(3), seconds(120)},
          "text", "switches the leader role to another member", k_switchover),
    write("DELETE", "/switchover", {2, 0, 0}, k_quick, "text", "cancels the scheduled switchover"),
    health("/sync", "/synchronous", {1, 4, 0}, "a synchronous standby"),
    Capability{.method = "HEAD",
               .path = "/",
               .aliases = {},
               .since = {2, 1, 5},
               .until = {},
               .answers = "nothing",
               .meaning = "a health check without a body, on any health check path",
               .parameters = k_health},
    Capability{.method = "OPTIONS",
               .path = "/",
               .aliases = {},
               .since = {1, 0, 0},
               .until = {},
               .answers = "nothing",
               .meaning = "a health check without a body, on any health check path",
               .parameters = k_health},
};

bool is_named(const Capability& row, std::string_view path) {
    if (row.path == path) {
        return true;
    }
    for (std::string_view rest = row.aliases; !rest.empty();) {
        const auto end = rest.find(' ');
        if (rest.substr(0, end) == path) {
            return true;
        }
        rest = end == std::string_view::npos ? std::string_view() : rest.substr(end + 1);
    }
    return false;
}

bool is_health_path(std::string_view path) {
    return std::ranges::any_of(k_rows, [&](const Capability& row) {
        return row.method == "GET" && row.parameters.data() == k_health.data() &&
               is_named(row, path);
    });
}

}  // namespace

std::span<const Capability> capabilities() noexcept {
    return k_rows;
}

const Capability* find_capability(std::string_view method, std::string_view path) noexcept {
    // HEAD and OPTIONS have one row for all health checks.
    if ((method == "HEAD" || method == "OPTIONS") && is_health_path(path)) {
        path = "/";
    }
    const auto* row = std::ranges::find_if(k_rows, [&](const Capability& candidate) {
        return candidate.method == method && is_named(candidate, path);
    });
    return row == k_rows.end() ? nullptr : row;
}

}  // namespace patroni
