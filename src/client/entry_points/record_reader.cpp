#include "entry_points/record_reader.hpp"

#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "codec/dcs_values.hpp"
#include "observe/cluster_choice.hpp"
#include "observe/dcs_contact.hpp"

#include <patroni/member_queries.hpp>

#include <algorithm>
#include <type_traits>
#include <utility>

namespace patroni {
namespace {

void set_aliases(History& history, const ClusterStatus& cluster) {
    for (HistoryEntry& entry : history.entries) {
        if (!entry.new_leader) {
            continue;
        }
        const auto member =
            std::ranges::find(cluster.members, *entry.new_leader, &MemberHealth::patroni_name);
        if (member != cluster.members.end() && !member->discovered.alias.empty()) {
            entry.new_leader_alias = member->discovered.alias;
        }
    }
}

}  // namespace

Result<Origin> member_with_dcs(const ClusterStatus& cluster) {
    const MemberHealth* chosen = nullptr;
    for (const MemberHealth& member : cluster.members) {
        if (member.observed_at && member.discovered.api &&
            (chosen == nullptr || &member == cluster.leader())) {
            chosen = &member;
        }
    }
    if (topology::may_lack_dcs(cluster) || chosen == nullptr) {
        return Error{.kind = ErrorKind::unreachable,
                     .message = "no member is known to reach the DCS. Run patctl status"};
    }
    return *chosen->discovered.api;
}

RecordReader::RecordReader(Runtime& runtime, const Seeds& seeds, const ClientOptions& options)
    : runtime_(runtime),
      member_options_{.tls = options.member_tls, .trace = options.trace},
      reader_(runtime, seeds, {.client = options}) {
    if (is_store(seeds.kind)) {
        store_.emplace(runtime, seeds, StoreOptions{.trace = options.trace});
    }
}

void RecordReader::history(const Name& name, Callback<void(Result<History>)> done) {
    if (!store_) {
        return ask_member<GetHistory>(name, std::move(done));
    }
    read_store(name, [done = std::move(done)](Result<Cluster> cluster) mutable {
        if (!cluster) {
            return done(std::move(cluster).error());
        }
        const auto key = cluster->keys.find("history");
        done(key != cluster->keys.end() ? codec::decode_history(key->second.value) : History());
    });
}

void RecordReader::config(const Name& name, Callback<void(Result<Value>)> done) {
    if (!store_) {
        return ask_member<GetConfig>(name, std::move(done));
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

void RecordReader::read_store(const Name& name, Callback<void(Result<Cluster>)> done) {
    if (name.scope.empty()) {  // The status finds the only cluster.
        reader_.status("", k_status_timeout, nullptr,
                       [this, name, done = std::move(done)](Result<ClusterStatus> only) mutable {
                           if (!only || only->scope.empty()) {
                               return done(only ? Error{.kind = ErrorKind::config,
                                                        .message = "the cluster has no name"}
                                                : only.error());
                           }
                           read_store({ClusterName::parse(only->scope).scope, name.group},
                                      std::move(done));
                       });
        return;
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
            Cluster cluster = topology::pick_cluster(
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

template <class Request>
void RecordReader::ask_member(const Name& name,
                              Callback<void(Result<typename Request::Data>)> done) {
    const std::string group = name.group ? "/" + std::to_string(*name.group) : "";
    if (std::exchange(scope_, name.scope) != name.scope) {  // Otherwise each name would use memory.
        reader_.forget_overview();
    }
    reader_.status(name.scope + group, k_status_timeout, nullptr,
                   [this, done = std::move(done)](Result<ClusterStatus> cluster) mutable {
                       auto origin =
                           cluster ? member_with_dcs(*cluster) : Result<Origin>(cluster.error());
                       if (!origin) {
                           return done(std::move(origin).error());
                       }
                       if (!member_ || member_->origin() != *origin) {
                           member_.emplace(runtime_, *std::move(origin), member_options_);
                       }
                       member_->start(Request(), {.timeout = k_status_timeout},
                                      [cluster = *std::move(cluster), done = std::move(done)](
                                          Result<Reply<typename Request::Data>> reply) mutable {
                                          if (!reply) {
                                              return done(std::move(reply).error());
                                          }
                                          if constexpr (std::is_same_v<Request, GetHistory>) {
                                              set_aliases(reply->data, cluster);
                                          }
                                          done(std::move(reply->data));
                                      });
                   });
}

}  // namespace patroni
