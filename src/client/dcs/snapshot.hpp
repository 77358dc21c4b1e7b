#pragma once

#include "codec/cluster_decoder.hpp"
#include "codec/store_alarm.hpp"

#include <patroni/types/timestamp.hpp>
#include <patroni/types/url.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace patroni::dcs {

using codec::Entry;

/// Whether the DCS has left out keys that this user may not read.
enum class HiddenKeys { none, unknown, some };

/// All keys below a prefix at one moment, sorted by key.
struct Snapshot {
    std::vector<Entry> entries = {};
    /// Of the whole DCS; a watch continues after it. It is header.revision in etcd v3, X-Etcd-Index
    /// in v2, X-Consul-Index in Consul and the zxid in ZooKeeper. 0 if unknown.
    std::uint64_t revision = 0;
    /// The cluster id of etcd; revisions of different clusters cannot be compared.
    std::string store = {};
    /// The number of leader elections that the endpoint has seen (etcd).
    std::uint64_t raft_term = 0;
    /// Of Kubernetes: Cluster::objects by Cluster::path. Empty for a cluster that has only pods.
    std::map<std::string, std::vector<std::string>> objects = {};
    /// The client addresses of the DCS servers, if they were requested.
    std::vector<Origin> nodes = {};
    StoreAlarm alarm = StoreAlarm::none;  ///< If it was requested.
    std::string endpoint = {};            ///< That responded.
    std::string forbidden = {};           ///< What could not be read: "list configmaps in default".
    std::optional<ValidityPeriod> certificate = {};  ///< Of this endpoint; nullopt without TLS.
    HiddenKeys hidden = HiddenKeys::none;
};

struct Page {
    std::vector<Entry> entries;  ///< Sorted, after those of the previous page.
    /// Discard all previous pages: the read has started, or started over.
    bool first = false;
    HiddenKeys hidden = HiddenKeys::none;
};

}  // namespace patroni::dcs
