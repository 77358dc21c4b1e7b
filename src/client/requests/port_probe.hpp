#pragma once

#include "codec/roster_types.hpp"
#include "requests/port_response.hpp"
#include "transport/http_client.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patroni {

/// Sends the request to PostgreSQL's port, without a login. The only error is `cancelled`.
///
/// An unanswered connection stays open, and later probes are `unanswered` immediately until it gets
/// a response, or for two minutes. New connections would fill the queue of the server, which then
/// looks unreachable.
Operation probe_port(transport::HttpClient& http, const HostPort& postgres, PortRequest request,
                     std::chrono::milliseconds connect_timeout, transport::SteadyTime deadline,
                     Callback<void(Result<PortResponse>)> done);

/// Usually enough for the response of a PostgreSQL server.
constexpr std::chrono::milliseconds k_port_timeout{300};

struct PostgresPort {
    /// nullopt: no response. The host may be off, or behind a firewall.
    std::optional<bool> listens;
    /// The IP addresses of the host. Empty: its name was not resolved in time.
    std::vector<std::string> addresses;
    bool refuses_logins = false;  ///< It listens, but is shutting down or starting.
};

enum class PortDepth {
    listener,
    login,  ///< A server that listens gets a second connection, with `PortRequest::login`.
};

/// `k_port_timeout`, or less if the deadline is near.
std::chrono::milliseconds port_timeout_until(transport::SteadyTime deadline);

/// A listening port is not a writable server. That matters for a former leader.
PortDepth port_depth_for(const RosterEntry& member);

/// Checks whether a PostgreSQL server listens at the address: it responds to a TLS request before
/// the client logs in. No connection stays open, because its timeout is too short for a hang.
Operation check_postgres_port(transport::HttpClient& http, const HostPort& address, PortDepth depth,
                              std::chrono::milliseconds timeout, Callback<void(PostgresPort)> done);

}  // namespace patroni
