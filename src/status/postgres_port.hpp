#pragma once

#include "transport/http_client.hpp"

#include <patroni/callback.hpp>
#include <patroni/operation.hpp>
#include <patroni/url.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <vector>

namespace patroni {

/// Usually enough for the response of a PostgreSQL server.
constexpr std::chrono::milliseconds k_port_timeout{300};

struct PostgresPort {
    /// nullopt: no response. The host may be off, or behind a firewall.
    std::optional<bool> listens;
    /// The IP addresses of the host. Empty: its name was not resolved in time.
    std::vector<std::string> addresses;
};

/// Checks whether a PostgreSQL server listens at the address: it responds to a TLS request before
/// the client logs in.
Operation check_postgres_port(transport::HttpClient& http, const HostPort& address,
                              std::chrono::milliseconds timeout, Callback<void(PostgresPort)> done);

}  // namespace patroni
