#pragma once

#include <patroni/types/cluster.hpp>
#include <patroni/types/store_watch.hpp>

#include <map>
#include <string>

namespace patroni {

/// Patroni 0.90 publishes its replication login in each member key. These functions replace it with
/// "...". Call them before you print the values of keys.
std::map<std::string, StoredKey> without_passwords(std::map<std::string, StoredKey> keys);
StoreEvent without_passwords(StoreEvent event);

}  // namespace patroni
