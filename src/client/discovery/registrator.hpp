#pragma once

#include "dcs/snapshot.hpp"
#include "discovery/discover.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace patroni::discovery {

/// registrator stores the published ports of Docker containers in a DCS. Each entry is a key below
/// the name of the service, with the value "host:port".
///
/// `postgres`: the entries of the same containers for their PostgreSQL port; may be empty. If two
/// keys have the same address, the newer one is used.
Discovery members_of_registrator(std::string_view directory, const dcs::Snapshot& snapshot,
                                 const dcs::Snapshot& postgres);

/// Returns the directory of the PostgreSQL port: "/name-5432" for "/name-8008". nullopt if the name
/// does not end with a port.
std::optional<std::string> postgres_sibling(std::string_view directory);

Operation read_registrator(transport::HttpClient& http, const Request& request,
                           Callback<void(Result<Discovery>)> done);

}  // namespace patroni::discovery
