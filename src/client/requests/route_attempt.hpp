#pragma once

#include "transport/http_client.hpp"

#include <patroni/types/operation.hpp>
#include <patroni/types/url.hpp>

namespace patroni {

/// Opens one connection to PostgreSQL's port, and calls `note_postgres_reached` if that succeeds.
/// It runs beside a request to the REST API, which takes longer through a proxy. Cancel it after
/// that request, so that a client without a route loses no time.
Operation try_route_to_postgres(transport::HttpClient& http, const Origin& api,
                                const HostPort& postgres, transport::SteadyTime deadline);

}  // namespace patroni
