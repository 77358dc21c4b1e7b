#pragma once

#include "transport/http_client.hpp"

#include <patroni/operation.hpp>
#include <patroni/url.hpp>

namespace patroni {

/// Finds out whether `may_lack_route_to_postgres(api)` is needlessly true, by one connection to the
/// port. It runs beside a request to the REST API, which takes longer through a proxy. Cancel it
/// after that request, so that a client without a route loses no time.
Operation try_route_to_postgres(transport::HttpClient& http, const Origin& api,
                                const HostPort& postgres, transport::SteadyTime deadline);

}  // namespace patroni
