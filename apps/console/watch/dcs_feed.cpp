#include "console/watch/dcs_feed.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::StoreEvent;

constexpr std::chrono::seconds k_watch_retry{10};
/// A DCS that refuses watches can usually be read, which a new watch does first.
constexpr std::chrono::seconds k_reread_delay{5};

}  // namespace

DcsFeed::DcsFeed(patroni::Runtime& runtime, const StoreParts& store, ClusterPolls& polls)
    : store_(store),
      polls_(polls),
      backend_(patroni::dcs::make_backend(store.loop.http(), store.seeds).value()),
      retry_timer_(impl_of(runtime).context),
      certificate_(runtime, store, *backend_),
      alarm_(runtime, store, polls, *backend_) {
    if (impl_of(runtime).awaits_logins) {
        backend_->await_login().value();
    }
}

void DcsFeed::start() {
    store_.clusters.begin_listing();
    phase_ = Phase::listing;
    watch_alive_ = std::make_shared<const char>();
    if (watch_) {
        watch_->cancel();
    }
    watch_ = std::make_shared<patroni::StoreWatcher>(
        store_.loop.http().context(), watch_alive_,
        patroni::discovery::ClusterMirror(store_.seeds.name_space, store_.seeds.scope, false,
                                          backend_->removal_hold()),
        patroni::close_watch_silence(store_.seeds.kind),
        [this, alive = std::weak_ptr(alive_)](const StoreEvent& event) {
            if (!alive.expired()) {
                on_event(event);
            }
        });
    watch_->start(*backend_);
}

void DcsFeed::stop() {
    retry_timer_.stop();
    certificate_.stop();
    alarm_.stop();
    if (watch_) {
        watch_->cancel();
    }
}

std::vector<patroni::ClusterProblem> DcsFeed::warnings() const {
    std::vector<patroni::ClusterProblem> all;
    for (const auto& warning : {certificate_.warning(), alarm_.warning()}) {
        if (warning) {
            all.push_back(*warning);
        }
    }
    return all;
}

void DcsFeed::on_event(const StoreEvent& event) {
    polls_.check_for_absence();
    note_revision(event);
    switch (event.kind) {
        case StoreEvent::Kind::cluster:
            ++store_.counts.changes;
            return store_.clusters.on_published({event.scope, event.group}, event.cluster,
                                                is_store_reset_);
        case StoreEvent::Kind::current:
            set_read_problems(event.problems);
            return on_current();
        case StoreEvent::Kind::connected:
            retry_timer_.stop();
            if (store_.clusters.is_current()) {
                store_.outage.on_read();
            }
            return;
        case StoreEvent::Kind::lost:
            // A listing must not start again and again.
            if (phase_ == Phase::following) {
                retry_timer_.start(k_reread_delay, [this] { start(); });
            }
            return on_error(event);
        case StoreEvent::Kind::gap:
            ++store_.counts.gaps;
            return;
        case StoreEvent::Kind::ended:
            // The DCS has unreadable data, which a user may repair.
            store_.clusters.on_updates_ended();
            on_error(event);
            return retry_timer_.start(k_watch_retry, [this] { start(); });
        case StoreEvent::Kind::keys:
            return;
    }
}

void DcsFeed::note_revision(const StoreEvent& event) {
    std::uint64_t& revision = store_.counts.revision;
    const bool is_snapshot =
        event.kind == StoreEvent::Kind::gap || event.kind == StoreEvent::Kind::current;
    if (is_snapshot && event.revision < revision) {
        is_store_reset_ = true;  // Revisions restart in an empty store, and in a restored one.
        revision = event.revision;
    }
    revision = std::max(revision, event.revision);
}

void DcsFeed::on_current() {
    const bool is_new = !store_.clusters.is_current();
    if (is_new && std::ranges::any_of(store_.seeds.endpoints, &patroni::Origin::tls)) {
        certificate_.start();
    }
    phase_ = Phase::following;
    store_.clusters.end_listing(is_store_reset_);
    is_store_reset_ = false;
    store_.outage.on_read();
    if (is_new && backend_->has_alarms()) {
        alarm_.start();
    }
}

void DcsFeed::on_error(const StoreEvent& event) {
    if (event.error) {
        store_.outage.on_error(*event.error);
    } else {
        store_.outage.on_read();
    }
}

}  // namespace console
