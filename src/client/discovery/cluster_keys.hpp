#pragma once

#include "base/cluster_name.hpp"
#include "codec/cluster_decoder.hpp"

#include <patroni/types/cluster.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::discovery {

/// `relative` is the key below the path of the cluster, such as "members/pg1". It points into the
/// argument of locate().
struct LocatedKey {
    ClusterName cluster;
    std::string_view relative;
};

/// Returns "/service/demo/", or "/service/" with an empty scope. The last slash excludes the
/// cluster "demo2".
std::string dcs_prefix(std::string_view name_space, std::string_view scope);

/// `prefix` belongs to `only_scope`, or to the namespace if that is empty. Returns nullopt if the
/// key belongs to no cluster there.
std::optional<LocatedKey> locate(std::string_view key, std::string_view prefix,
                                 const std::string& only_scope);

/// Other tools may keep keys in the same namespace.
bool has_patroni_key(const std::vector<codec::Entry>& keys);

/// `raw_keys`: whether the Cluster keeps the texts that it was decoded from.
Cluster decode_keys(const std::string& name_space, const ClusterName& name,
                    std::vector<codec::Entry> keys, codec::RawKeys raw_keys);

}  // namespace patroni::discovery
