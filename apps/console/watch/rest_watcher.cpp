#include "console/watch/rest_watcher.hpp"

#include "advice/reported_cluster.hpp"
#include "base/redirect.hpp"
#include "entry_points/runtime_impl.hpp"
#include "observe/cluster_choice.hpp"

#include <algorithm>
#include <utility>

namespace console {
namespace {

using patroni::Cluster;
using patroni::Result;
using patroni::StatusReport;
using patroni::StoreEvent;

constexpr std::chrono::milliseconds k_rest_interval{3000};

}  // namespace

RestWatcher::RestWatcher(patroni::Runtime& runtime, patroni::Seeds seeds,
                         patroni::ClientOptions options, Listener listener)
    : scope_(seeds.scope),
      client_(runtime, std::move(seeds), std::move(options)),
      listener_(std::move(listener)),
      timer_(runtime.impl().context) {
    poll();
}

void RestWatcher::poll() {
    client_.start_status(
        patroni::Client::default_timeout, [this](const Result<StatusReport>& report) {
            timer_.start(std::max(k_rest_interval, client_.status_delay()), [this] { poll(); });
            publish(report ? cluster_in(*report) : report.error());
        });
}

Result<Cluster> RestWatcher::cluster_in(const StatusReport& report) const {
    const auto status = patroni::topology::select_cluster(report.clusters, scope_);
    if (!status) {
        return status.error();
    }
    if (status->lock_source == patroni::FactSource::none) {
        return patroni::Error{.kind = patroni::ErrorKind::unreachable,
                              .message = "no member has returned GET /cluster. Run patctl status"};
    }
    Cluster cluster = patroni::advice::cluster_of(*status);
    cluster.leader = status->lock_holder;  // A primary can have lost its lock.
    std::erase_if(cluster.members,
                  [](const auto& member) { return member.role == patroni::Role::gone; });
    patroni::restore_published_addresses(cluster.members);
    cluster.config = client_.known().configs[cluster.scope];
    return cluster;
}

void RestWatcher::publish(const Result<Cluster>& cluster) {
    StoreEvent event;
    if (!cluster) {
        event.kind = StoreEvent::Kind::lost;
        event.error = cluster.error();
        return listener_(event);
    }
    event.kind = StoreEvent::Kind::cluster;
    event.scope = scope_ = cluster->scope;
    event.cluster = std::make_shared<const Cluster>(*cluster);
    listener_(event);
    event.kind = StoreEvent::Kind::current;
    listener_(event);
}

}  // namespace console
