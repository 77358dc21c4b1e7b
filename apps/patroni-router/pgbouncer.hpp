#pragma once

#include "patroni-router/port_state.hpp"
#include "postgres/connection.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patroni::router {

/// Pauses a PgBouncer database during a planned hold, and replaces its connections after a change
/// of the route. A pause by hand stays in effect. A file marks the router's own pause, so that the
/// next start ends it if the router dies.
class Pgbouncer {
public:
    explicit Pgbouncer(const DriverSettings& settings);

    /// Returns what failed. Call it again every second with `is_new` = false, for regular checks.
    std::optional<std::string> apply(const PortState& state, bool is_new);

    bool has_paused() const noexcept { return pause_ == Pause::in_effect; }

    /// May be empty.
    const std::string& warning() const noexcept { return warning_; }

private:
    /// The router's own pause. After `ended_by_others`, clients wait at the port instead.
    enum class Pause { none, in_effect, ended_by_others };

    std::optional<std::string> pause(patroni::postgres::Connection& console);
    std::optional<std::string> resume(patroni::postgres::Connection& console);
    std::optional<std::string> reconnect(patroni::postgres::Connection& console);
    std::optional<std::string> check(patroni::postgres::Connection& console);
    std::string command(const std::string& word) const;

    const DriverSettings& settings_;
    Pause pause_ = Pause::none;
    bool needs_reconnect_ = true;  ///< The first one also checks the privileges.
    std::vector<Server> servers_ = {};
    std::string warning_;
    std::chrono::steady_clock::time_point next_check_;
};

}  // namespace patroni::router
