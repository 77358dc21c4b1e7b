#include "monitor/record_reader.hpp"

#include "base/cluster_name.hpp"
#include "base/deadline_after.hpp"
#include "base/text.hpp"
#include "codec/dcs_values.hpp"
#include "entry_points/cluster_reader.hpp"
#include "entry_points/member_reads.hpp"
#include "monitor/monitor_impl.hpp"
#include "monitor/until_stopped.hpp"
#include "observe/cluster_choice.hpp"

#include <utility>

namespace patroni {
namespace {

Result<History> history_in(const Cluster& cluster) {
    const auto key = cluster.keys.find("history");
    return key != cluster.keys.end() ? codec::decode_history(key->second.value) : History();
}

Result<History> watched_history(ClusterWatcher& watcher, const RecordName& name) {
    const auto found = watcher.find_cluster({.scope = name.scope, .group = name.group});
    if (!found) {
        return found.error();
    }
    if (*found == nullptr || !(*found)->stored) {
        return Error{.kind = ErrorKind::not_found,
                     .message = "the Monitor has no keys of this cluster. Check the DCS"};
    }
    return history_in(*(*found)->stored);
}

void start_cluster_status(const Monitor::Impl& monitor, const RecordName& name,
                          Callback<void(Result<ClusterStatus>)> done) {
    const std::string group = name.group ? "/" + std::to_string(*name.group) : "";
    monitor.start_status(ClusterName::parse(name.scope).scope, k_status_timeout,
                         [cluster = name.scope + group,
                          done = std::move(done)](Result<StatusReport> report) mutable {
                             if (!report) {
                                 return done(std::move(report).error());
                             }
                             done(observe::select_cluster(report->clusters, cluster));
                         });
}

/// `request` is `request_history` or `request_config`.
template <class Record, class Request>
void ask_member(const Monitor::Impl& monitor, const RecordName& name, Request request,
                Callback<void(Result<Record>)> done) {
    // The callback of a status does not outlive its Monitor.
    start_cluster_status(
        monitor, name,
        [&monitor, request, done = std::move(done)](Result<ClusterStatus> cluster) mutable {
            if (!cluster) {
                return done(std::move(cluster).error());
            }
            request(monitor.watcher().dispatcher(), *cluster,
                    {.tls = std::make_shared<const TlsSettings>(monitor.source().member_tls),
                     .deadlines = {.total = deadline_after(k_status_timeout)}},
                    std::move(done));
        });
}

}  // namespace

void start_history(const Monitor::Impl& monitor, RecordName name,
                   Callback<void(Result<History>)> done) {
    if (!is_store(monitor.source().seeds.kind)) {
        return ask_member(monitor, name, request_history, std::move(done));
    }
    monitor.post([name = std::move(name), done = std::move(done)](ClusterWatcher& watcher) mutable {
        done(watched_history(watcher, name));
    });
}

RecordReader::RecordReader(const Monitor::Impl& monitor, StoreOptions options) : monitor_(monitor) {
    if (is_store(monitor.source().seeds.kind)) {
        store_.emplace(monitor.runtime(), monitor.source().seeds, std::move(options));
    }
}

void RecordReader::history(const RecordName& name, Callback<void(Result<History>)> done) {
    if (!store_) {
        return start_history(monitor_, name,
                             until_stopped(destroyed_.get_token(), std::move(done)));
    }
    read_store(name, [done = std::move(done)](const Result<Cluster>& cluster) mutable {
        done(cluster ? history_in(*cluster) : cluster.error());
    });
}

void RecordReader::config(const RecordName& name, Callback<void(Result<Value>)> done) {
    if (!store_) {
        return ask_member(monitor_, name, request_config,
                          until_stopped(destroyed_.get_token(), std::move(done)));
    }
    read_store(name, [done = std::move(done)](Result<Cluster> cluster) mutable {
        if (!cluster) {
            return done(std::move(cluster).error());
        }
        if (cluster->config.is_null()) {
            return done(Error{.kind = ErrorKind::not_found,
                              .message = in_quotes(cluster->scope) +
                                         " has no valid dynamic configuration. Run patctl doctor"});
        }
        done(std::move(cluster->config));
    });
}

void RecordReader::read_store(const RecordName& name, Callback<void(Result<Cluster>)> done) {
    if (name.scope.empty()) {  // The status finds the only cluster.
        Callback<void(Result<ClusterStatus>)> on_status = [this, name, done = std::move(done)](
                                                              Result<ClusterStatus> only) mutable {
            if (!only) {
                return done(std::move(only).error());
            }
            if (only->scope.empty()) {
                return done(Error{.kind = ErrorKind::config, .message = "the cluster has no name"});
            }
            read_store({ClusterName::parse(only->scope).scope, name.group}, std::move(done));
        };
        return start_cluster_status(monitor_, {},
                                    until_stopped(destroyed_.get_token(), std::move(on_status)));
    }
    try {
        store_->path(name.scope, name.group);
    } catch (const Failure& failure) {  // The name is not valid.
        return done(failure.error());
    }
    store_->start_clusters(
        name.scope, Store::default_timeout,
        [name, done = std::move(done)](Result<std::vector<Cluster>> groups) mutable {
            if (!groups) {
                return done(std::move(groups).error());
            }
            const bool is_citus = !groups->empty() && groups->back().group;
            Cluster cluster = observe::pick_cluster(
                *std::move(groups), name.scope,
                is_citus ? std::optional(name.group.value_or(0)) : name.group);
            if (cluster.keys.empty()) {
                return done(Error{.kind = ErrorKind::not_found,
                                  .message = "the DCS has no cluster " + in_quotes(name.scope) +
                                             ". Check its name, group and namespace"});
            }
            done(std::move(cluster));
        });
}

}  // namespace patroni
