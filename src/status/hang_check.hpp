#pragma once

#include "status/port_response.hpp"
#include "transport/http_client.hpp"

#include <patroni/callback.hpp>
#include <patroni/operation.hpp>
#include <patroni/result.hpp>
#include <patroni/url.hpp>

#include <chrono>

namespace patroni {

/// Sends the request to PostgreSQL's port, without a login. The only error is `cancelled`.
///
/// An unanswered connection stays open, and later probes are `unanswered` immediately until it gets
/// a response, or for two minutes. New connections would fill the queue of the server, which then
/// looks unreachable.
Operation probe_port(transport::HttpClient& http, const HostPort& postgres, PortRequest request,
                     std::chrono::milliseconds connect_timeout, transport::SteadyTime deadline,
                     Callback<void(Result<PortResponse>)> done);

/// Fails with `timeout` if PostgreSQL accepts a connection but does not respond until `deadline`.
/// The only other error is `cancelled`. A port that refuses the connection or cannot be reached
/// within `connect_timeout` is not hung. See `probe_port`.
Operation check_for_hang(transport::HttpClient& http, const HostPort& postgres,
                         std::chrono::milliseconds connect_timeout, transport::SteadyTime deadline,
                         Callback<void(Result<void>)> done);

}  // namespace patroni
