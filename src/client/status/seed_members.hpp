#pragma once

#include "discovery/discover.hpp"
#include "requests/dispatcher.hpp"

namespace patroni::status {

/// Like `discover`, for every kind of source.
///
/// With member URLs, it reads `GET /cluster` of one seed, which observe/cluster_request chooses.
/// Before that, the seeds get `GET /patroni` in order, each with an equal share of the time. With
/// Patroni before 1.6.1 only the seed is known, and a problem says so.
Operation find_members(requests::Dispatcher& dispatcher, const discovery::Request& request,
                       Callback<void(Result<Discovery>)> done);

}  // namespace patroni::status
