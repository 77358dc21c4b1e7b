#pragma once

#include "observe/lag_limits.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/topology.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <map>
#include <memory>
#include <optional>

namespace patroni::requests {

using Time = std::chrono::steady_clock::time_point;
using Duration = std::chrono::milliseconds;

/// Giving up saves a busy member no work, so a request gets much time. No rule waits for this
/// limit.
inline constexpr Duration k_request_timeout{10'000};
/// The leader's probe must tell a firewall from a hang within `observe::k_leader_silence`.
inline constexpr Duration k_short_connect_timeout{1000};
/// PostgreSQL counts as hung after this time; see PortChecks.
inline constexpr Duration k_hang_check_timeout{1000};
/// Between the requests to a server while a leader or the cluster itself is missing.
inline constexpr Duration k_search_interval{1000};
/// A selection waits this long for the first responses of all members. A dead host takes longer.
inline constexpr Duration k_time_for_all_members{300};

/// REST APIs, each with the address of its PostgreSQL if that is known.
using Addresses = std::map<Origin, std::optional<HostPort>>;

enum class Query {
    status,     ///< `GET /patroni`
    overview,   ///< `GET /cluster`
    config,     ///< `GET /config`
    connect,    ///< Does PostgreSQL's port accept a connection?
    probe_gss,  ///< Does PostgreSQL respond? See PortRequest.
    probe_tls,
    listing,  ///< The members of a source.
    keys,     ///< Patroni's keys beside those of registrator.
};

/// What can delay a request beyond the time of its Need.
enum class Pace {
    punctual,  ///< Nothing: the rule itself keeps it rare.
    leader,    ///< The budget, and a short pause after a slow response.
    search,    ///< The budget, and a long pause after a slow response.
};

/// What a rule must know, and by when. The Scheduler decides when the request is sent.
struct Need {
    /// The REST API, or the port of PostgreSQL for its own queries. Empty: the source.
    Origin server = {};
    Query query = Query::status;
    /// Earlier requests do not count.
    Time since = {};
    /// The request is due at a random point of this time after `since`, because other clients
    /// probably have the same need.
    Duration spread = {};
    /// It is due again about this long after each result. nullopt: one result is enough.
    std::optional<Duration> interval = std::nullopt;
    Pace pace = Pace::punctual;

    Duration timeout = k_request_timeout;
    Duration connect_timeout = k_short_connect_timeout;
    std::optional<HostPort> postgres = std::nullopt;  ///< For `status`: it is checked for a hang.
    bool checks_port = false;  ///< For `status`: PostgreSQL is also checked after a failure.
    std::shared_ptr<const Seeds> source = nullptr;  ///< For `listing` and `keys`.
};

/// The interval of a need that its rule withdraws after the result.
inline constexpr Duration k_while_stated{0};

/// What a program uses of a cluster. A cluster without any use gets no requests.
struct Interest {
    bool is_selected = false;  ///< The program may have sessions there.
    bool is_observed = false;  ///< It reads from replicas, or uses the topology or its events.
    bool reads = false;
    observe::LagLimits limits = {};  ///< The lowest ones of its selectors.

    bool is_any() const noexcept { return is_selected || is_observed; }
    Interest operator|(Interest other) const noexcept {
        return {is_selected || other.is_selected, is_observed || other.is_observed,
                reads || other.reads, limits | other.limits};
    }
    friend bool operator==(Interest, Interest) = default;
};

inline Interest interest_of(const Selector& selector) {
    if (selector.target == Selector::Target::primary) {
        return {.is_selected = true};
    }
    return {.is_selected = true,
            .is_observed = true,
            .reads = true,
            .limits = observe::LagLimits::of(selector)};
}

}  // namespace patroni::requests
