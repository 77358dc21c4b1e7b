#pragma once

#include <patroni/types/url.hpp>

#include <string>
#include <vector>

namespace patroni {

/// The cluster ID and the client addresses of an etcd cluster; empty for any other source. With it,
/// a client finds etcd even if the configured endpoints are down.
struct KnownStore {
    std::string id;             ///< The cluster ID, as etcd reports it.
    std::vector<Origin> nodes;  ///< The client addresses.
};

}  // namespace patroni
