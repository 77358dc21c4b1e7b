#pragma once

#include <patroni/types/cluster.hpp>

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

namespace patroni::codec {

/// What an object of Kubernetes has besides the values of keys.
struct ObjectFacts {
    /// Chooses the way to the REST API of a pod.
    std::shared_ptr<const Proxy> proxy = nullptr;
    std::optional<Pod> pod = {};
    std::optional<std::vector<std::string>> service_addresses = {};  ///< See Cluster.
    std::string managed_by = {};                                     ///< See Cluster.
    std::optional<std::vector<std::string>> missing_labels = {};     ///< See Cluster.
    /// When the leader lock in this object expires, or has expired, by the clock of its holder.
    std::optional<WallTime> lock_expires_at = {};
    std::optional<WallTime> lock_renewed_at = {};    ///< See Cluster.
    std::map<std::string, std::string> labels = {};  ///< Of a pod.
    std::string uid = {};        ///< Of a pod. Its predecessor had the same name.
    std::string subdomain = {};  ///< Of a pod: the headless Service that gives it a name.
};

/// A key in the form that all kinds of DCS share.
struct Entry {
    /// Absolute. `decode_cluster` needs it relative to the cluster's path: "leader", "members/pg1".
    std::string key;
    std::string value;
    /// Grows with each change: mod_revision in etcd v3, modifiedIndex in v2, ModifyIndex in Consul,
    /// mzxid in ZooKeeper.
    std::uint64_t revision = 0;
    std::shared_ptr<const ObjectFacts> object = nullptr;  ///< Only in Kubernetes.
};

/// False if a difference of the objects changes the decoded Cluster.
bool has_same_facts(const Entry& left, const Entry& right);

/// Whether a Cluster keeps the keys that it was decoded from. They need much memory. A cluster
/// with a delayed replica always keeps `history`, on which the health of that replica depends.
enum class RawKeys { dropped, kept };

/// Decodes the keys below `path`, which ends with a slash, as Patroni does: roles come from the
/// leader lock and the key `sync`, lag from the leader's last published position. Never fails: an
/// invalid value becomes an entry of `problems`.
Cluster decode_cluster(std::string scope, std::string path, std::vector<Entry> keys,
                       RawKeys raw_keys = RawKeys::dropped);

}  // namespace patroni::codec
