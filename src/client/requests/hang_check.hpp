#pragma once

#include "transport/http_client.hpp"

#include <patroni/types/callback.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/url.hpp>

#include <chrono>

namespace patroni {

/// Fails with `timeout` if PostgreSQL accepts a connection but does not respond until `deadline`.
/// The only other error is `cancelled`. A port that refuses the connection or cannot be reached
/// within `connect_timeout` is not hung. See `probe_port`.
Operation check_for_hang(transport::HttpClient& http, const HostPort& postgres,
                         std::chrono::milliseconds connect_timeout, transport::SteadyTime deadline,
                         Callback<void(Result<void>)> done);

}  // namespace patroni
