#pragma once

#include <patroni/log.hpp>
#include <patroni/runtime.hpp>
#include <patroni/seeds.hpp>
#include <patroni/types/callback.hpp>
#include <patroni/types/cluster.hpp>
#include <patroni/types/fleet.hpp>
#include <patroni/types/operation.hpp>
#include <patroni/types/result.hpp>
#include <patroni/types/store_watch.hpp>
#include <patroni/types/store_write.hpp>

#include <chrono>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace [[gnu::visibility("default")]] patroni {

/// Options of a Store.
struct StoreOptions {
    /// Enables writes. Otherwise they throw Failure (config), which protects clusters from mistakes
    /// of programs that only read.
    bool writable = false;
    /// Receives events with a level, including one for each request.
    Log log = {};
};

/// Access to Patroni's keys in etcd, Consul, ZooKeeper or Kubernetes. Its writes are unchecked:
/// prefer Maintenance for a change, and Client for the status.
///
///     patroni::Store store{seeds, {.writable = true}};
///     const auto clusters = store.clusters("batman");
///     const auto& config = clusters.at(0).keys.at("config");
///     auto outcome = store.write(StoreWrite::put_if(clusters[0].path + "config", text,
///                                                   config.revision));
///
/// Endpoints are tried in order, and the timeout is divided among them. A write is never repeated
/// if it may have been carried out; see `StoreOutcome`.
///
/// Blocking functions run the store's own event loop on the calling thread. Several threads may use
/// such a store; their calls wait for each other. The `start_` functions need a store on a Runtime,
/// which may be used only on the Runtime's thread.
///
/// Runtime describes exceptions from callbacks, and `fork`: a child process needs its own object.
/// @ingroup raw_requests
class Store {
public:
    /// Calls use this if their timeout is omitted or zero.
    static constexpr std::chrono::milliseconds default_timeout{10000};

    /// `source` is the URL of a DCS; see `Seeds::from_url`. Throws Failure (config or unsupported).
    explicit Store(std::string_view source, StoreOptions options = {});
    /// Needs seeds with is_store(). Their scope is ignored. Throws Failure (config or unsupported).
    explicit Store(Seeds seeds, StoreOptions options = {});
    /// Uses the caller's event loop, which must outlive the store.
    Store(Runtime& runtime, Seeds seeds, StoreOptions options = {});
    ~Store();
    Store(Store&&) noexcept;
    Store& operator=(Store&&) noexcept;

    /// The key prefix of a cluster: "/service/batman/", or "/service/batman/0/" for a Citus group.
    /// Throws Failure (config) for an invalid scope ("", ".", "a/../b").
    std::string path(std::string_view scope, std::optional<int> group = std::nullopt) const;

    /// The clusters of a scope with all their keys, read in one consistent state. A Citus cluster
    /// has one entry for each group, in order, after the cluster without a group. Empty if there
    /// are no keys of Patroni. Throws Failure of kind resolve, connect_refused, unreachable,
    /// timeout, reset, tls, protocol, decode, http_status, unauthorized, unsupported, limit or
    /// config.
    std::vector<Cluster> clusters(std::string_view scope,
                                  std::chrono::milliseconds timeout = default_timeout);

    /// All keys with a prefix, which must end with a slash. The result has absolute names. Throws
    /// like `clusters`.
    std::map<std::string, StoredKey> snapshot(std::string_view prefix,
                                              std::chrono::milliseconds timeout = default_timeout);

    /// A summary of every cluster in the namespace, as published. Members are not queried. It
    /// supports thousands of clusters: it keeps the keys of only one in memory, and reads etcd v3
    /// in pages at one revision. The user must have access to the whole namespace. Throws like
    /// `clusters`.
    Fleet fleet(std::chrono::milliseconds timeout = default_timeout);

    /// Unchecked: prefer an action of Maintenance, such as ChangeConfig.
    ///
    /// Writes or removes one key of the namespace. The result is a StoreOutcome if the write was
    /// refused or may have been carried out. Throws Failure like `clusters` if nothing was changed.
    ///
    /// The keys `leader` and `members/` cannot be written: Failure (config). Only members may write
    /// them, because the keys must expire when their member dies.
    StoreOutcome write(StoreWrite write, std::chrono::milliseconds timeout = default_timeout);

    /// Unchecked: prefer the action RemoveCluster, which Maintenance checks first.
    ///
    /// Removes all keys below `path(scope, group)`. Without a group, this includes all groups. Stop
    /// the members first, because running members write their keys again. Throws like `write`.
    StoreOutcome remove_cluster(std::string_view scope, std::optional<int> group = std::nullopt,
                                std::chrono::milliseconds timeout = default_timeout);

    /// Asynchronous versions. The callback is called once on the Runtime's thread, never from
    /// within these functions. It is dropped if the store is destroyed first. Cancelling a write
    /// that was already sent gives an `unknown` outcome. They throw Failure (config) without a
    /// Runtime.
    Operation start_clusters(std::string_view scope, std::chrono::milliseconds timeout,
                             Callback<void(Result<std::vector<Cluster>>)> done);
    /// Asynchronous version of `snapshot`; see `start_clusters`.
    Operation start_snapshot(std::string_view prefix, std::chrono::milliseconds timeout,
                             Callback<void(Result<std::map<std::string, StoredKey>>)> done);
    /// Asynchronous version of `fleet`; see `start_clusters`.
    Operation start_fleet(std::chrono::milliseconds timeout, Callback<void(Result<Fleet>)> done);
    /// Asynchronous version of `write`; see `start_clusters`.
    Operation start_write(StoreWrite write, std::chrono::milliseconds timeout,
                          Callback<void(Result<StoreOutcome>)> done);
    /// Asynchronous version of `remove_cluster`; see `start_clusters`.
    Operation start_remove_cluster(std::string_view scope, std::optional<int> group,
                                   std::chrono::milliseconds timeout,
                                   Callback<void(Result<StoreOutcome>)> done);

    /// Watches one scope, including all groups of a Citus cluster, until the watch is cancelled or
    /// the store is destroyed. An empty scope means every cluster of the namespace. A watch uses
    /// one connection.
    ///
    /// `told` is called for every event in the order of the DCS: `connected`, each existing
    /// cluster, `current`, then every change; see `StoreEvent`. If an endpoint fails, the watch
    /// continues at another one without lost or wrong events. If the DCS cannot report every change
    /// since then, there is a `gap` event.
    ///
    /// The callback is called on the Runtime's thread, never from within this function. It may
    /// cancel the watch and destroy the store. After `cancel()`, the last event is `ended`
    /// (cancelled). Throws Failure (config) for an invalid scope or without a Runtime.
    Operation start_watch(std::string_view scope, WatchOptions options,
                          Callback<void(const StoreEvent&)> told);

private:
    class Impl;
    std::unique_ptr<Impl> impl_;
};

}  // namespace patroni
