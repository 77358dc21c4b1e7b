#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <optional>
#include <string>

namespace console {

/// The true time without writes lies between them.
struct OutageLimits {
    std::chrono::milliseconds at_least{0};
    std::optional<std::chrono::milliseconds> at_most = {};  ///< nullopt: unknown.

    friend bool operator==(const OutageLimits&, const OutageLimits&) = default;
};

/// A time without writes.
struct Outage {
    patroni::WallTime began{};  ///< The last sample at which writes were accepted.
    /// The upper limit, unless `is_estimate`; nullopt: the console could not measure all of it.
    std::optional<std::chrono::milliseconds> length = {};
    std::string old_leader = {};
    std::optional<bool> is_planned = {};
    bool is_crash = false;     ///< PostgreSQL has stopped, and its member has kept the leader lock.
    bool is_estimate = false;  ///< It may have begun earlier. Only older releases estimated.
    OutageLimits limits = {};
    /// Set if the polls have shown the cause, so that no log is needed. It is stored as the cause
    /// of the event.
    std::string observed_cause = {};
    /// No test write has committed, but the network of the console may be the cause.
    bool is_unconfirmed = false;

    friend bool operator==(const Outage&, const Outage&) = default;
};

}  // namespace console
