#pragma once

#include "rest/member_access.hpp"
#include "topology/grouping.hpp"
#include "transport/http_client.hpp"

#include <patroni/callback.hpp>
#include <patroni/operation.hpp>
#include <patroni/url.hpp>

#include <optional>

namespace patroni {

/// Queries a member (`GET /patroni`). If its Patroni does not respond or cannot reach PostgreSQL,
/// also checks the port at `postgres`. Without `api` the result is an error (config).
Operation observe_member(transport::HttpClient& http, const std::optional<Origin>& api,
                         const std::optional<HostPort>& postgres, rest::MemberAccess access,
                         Callback<void(topology::Observation)> done);

}  // namespace patroni
