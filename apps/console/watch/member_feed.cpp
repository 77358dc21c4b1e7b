#include "console/watch/member_feed.hpp"

#include "base/wall_now.hpp"

#include <utility>

namespace console {

MemberFeed::MemberFeed(patroni::Runtime& runtime, const StoreParts& store, ClusterPolls& polls)
    : store_(store),
      polls_(polls),
      source_(std::make_shared<StatusSource>(store.seeds, store.member_tls)),
      roster_(source_->roster()),
      retry_timer_(impl_of(runtime).context) {}

void MemberFeed::stop() {
    source_.reset();
    retry_timer_.stop();
}

void MemberFeed::poll(const WatchedCluster& cluster) {
    if (cluster.has_lost_keys()) {
        polls_.start(cluster);
    } else {
        read(&cluster);
    }
}

void MemberFeed::read(const WatchedCluster* cluster) {
    source_->read(store_.loop.dispatcher(), response_timeout(cluster, patroni::wall_now()),
                  [this, alive = std::weak_ptr(alive_), began = std::chrono::steady_clock::now()](
                      patroni::Result<StatusSource::Reading> reading) {
                      if (!alive.expired() && source_) {
                          on_reading(began, std::move(reading));
                      }
                  });
}

void MemberFeed::on_reading(PollSchedule::Time began,
                            patroni::Result<StatusSource::Reading> reading) {
    polls_.check_for_absence();
    if (polls_.was_interrupted(began)) {
        return read(nullptr);
    }
    polls_.set_works_without_dcs(reading && reading->works_without_dcs);
    if (!reading) {
        store_.outage.on_error(reading.error());
        return poll_without_status();
    }
    const ClusterId id{reading->status.scope, std::nullopt};
    update_keys(id, *reading);
    if (store_.clusters.find(id) == nullptr) {
        return poll_without_status();
    }
    store_.schedule.remove(id);
    polls_.finish({.id = id,
                   .began = began,
                   .targets = std::move(reading->targets),
                   .responses = std::move(reading->responses),
                   .status = std::move(reading->status)});
}

void MemberFeed::update_keys(const ClusterId& id, const StatusSource::Reading& reading) {
    if (!reading.dcs_error) {
        ++store_.counts.changes;
        store_.clusters.on_listed(id, reading.published);
        store_.clusters.end_listing(false);
        return store_.outage.on_read();
    }
    if (store_.clusters.all().empty() && !id.first.empty()) {
        store_.clusters.add_without_keys(id, reading.published);
    }
    store_.outage.on_error(*reading.dcs_error);
}

/// A status has no report after an error such as an expired certificate, but the pages must still
/// show the state of each member.
void MemberFeed::poll_without_status() {
    if (store_.clusters.all().empty()) {
        retry_timer_.start(k_unwatched_poll_interval, [this] { read(nullptr); });
    }
    for (const auto& [id, cluster] : store_.clusters.all()) {
        store_.schedule.remove(id);
        polls_.start(*cluster);
    }
}

}  // namespace console
