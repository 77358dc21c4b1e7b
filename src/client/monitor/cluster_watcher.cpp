#include "monitor/cluster_watcher.hpp"

#include "base/clock.hpp"
#include "base/wall_now.hpp"
#include "roster/listing.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

using std::chrono::milliseconds;
using topology::RouteRules;

/// Detecting a hung DCS takes seconds. Known members are polled earlier.
constexpr milliseconds k_first_response_timeout{800};
/// The time in which a DCS that responds again sends what has changed.
constexpr milliseconds k_catch_up_time{1000};
constexpr milliseconds k_discovery_timeout{2000};
/// Limits the probes of all clusters to 100 per second while the DCS does not respond.
constexpr milliseconds k_probe_interval_without_store{10};
/// Otherwise to 1,000 per second. More would delay the events of the DCS if the members of
/// thousands of clusters are unreachable.
constexpr milliseconds k_probe_interval{1};

bool has_older_leader(const Cluster& stored, const Topology& now) {
    const PublishedMember* leader = stored.leader ? stored.find(*stored.leader) : nullptr;
    const TopologyMember* holder = now.lock_holder();
    return leader != nullptr && holder != nullptr && leader->name != holder->name &&
           leader->timeline && leader->timeline < holder->timeline;
}

}  // namespace

ClusterWatcher::ClusterEntry::ClusterEntry(ClusterWatcher& watcher, const Name& name)
    : live(name.first, name.second, watcher.options_),
      prober(watcher.http_, watcher.member_tls_, live, budget,
             [weak = watcher.weak_from_this(), name] {
                 if (const auto self = weak.lock()) {
                     self->publish_changes(self->entry(name));
                 }
             }) {}

ClusterWatcher::ClusterWatcher(transport::HttpClient& http, Seeds seeds, dcs::Backend* store,
                               std::shared_ptr<const TlsSettings> member_tls, Discovery known,
                               topology::LiveCluster::Options options)
    : http_(http),
      seeds_(std::move(seeds)),
      store_(store),
      member_tls_(std::move(member_tls)),
      roster_(std::make_shared<roster::Roster>(roster::with_keys(std::move(known), seeds_.kind))),
      options_(options),
      source_(store_ ? RouteRules::Source::store : RouteRules::Source::members),
      poll_timer_(http.context()) {}

void ClusterWatcher::start() {
    if (seeds_.kind == Seeds::Kind::registrator) {
        prepare_polls_of_containers();
    }
    if (!store_) {
        return poll_members();
    }
    const Discovery known = roster_->known();
    for (const DiscoveredMember& member : known.members) {
        if (member.name && member.postgres) {
            known_addresses_[member.scope.value_or(seeds_.scope)][*member.name] = *member.postgres;
        }
    }
    store_->set_known(known.store);
    store_->choose_random_endpoint();
    watch_ = std::make_shared<StoreWatcher>(
        http_.context(), shared_from_this(),
        discovery::ClusterMirror(seeds_.name_space, seeds_.scope, false, store_->removal_hold()),
        close_watch_silence(seeds_.kind), [weak = weak_from_this()](const StoreEvent& event) {
            if (const auto self = weak.lock()) {
                self->on_store_event(event);
            }
        });
    watch_->start(*store_);
    if (!known.members.empty()) {
        poll_timer_.start(k_first_response_timeout, [this] {
            on_store_lost(
                Error{.kind = ErrorKind::timeout, .message = "the DCS has not responded yet"});
        });
    }
}

void ClusterWatcher::stop() {
    is_stopped_ = true;
    listeners_.clear();
    selections_.clear();
    poll_timer_.stop();
    if (watch_) {
        watch_->cancel();
    }
}

// The DCS

void ClusterWatcher::on_store_event(const StoreEvent& event) {
    switch (event.kind) {
        case StoreEvent::Kind::connected:
            return on_store_connected(event.endpoint);
        case StoreEvent::Kind::lost:
            return on_store_lost(event.error);
        case StoreEvent::Kind::gap:
            for (auto& [name, cluster] : clusters_) {
                cluster->live.on_watch_gap();
            }
            return;
        case StoreEvent::Kind::cluster:
            // Before its groups are known, a Citus cluster looks like one without a group.
            if (event.group) {
                remove_cluster({event.scope, std::nullopt});
            }
            return on_cluster_changed({event.scope, event.group}, event.cluster);
        case StoreEvent::Kind::current:
            return on_store_read();
        case StoreEvent::Kind::ended:
            return on_watch_ended(event.error.value_or(Error()));
        case StoreEvent::Kind::keys:
            break;
    }
}

void ClusterWatcher::on_store_connected(const std::string& endpoint) {
    endpoint_ = endpoint;
    source_error_.reset();
    poll_timer_.stop();
    if (has_polled_) {
        poll_timer_.start(k_catch_up_time, [this] { on_store_caught_up(); });
    }
    set_source(RouteRules::Source::store);
}

void ClusterWatcher::on_store_lost(std::optional<Error> error) {
    source_error_ = std::move(error);
    set_source(RouteRules::Source::store_lost);
    schedule_poll();
}

void ClusterWatcher::on_store_read() {
    is_complete_ = has_read_store_ = true;
    poll_timeout_ = k_poll_timeout;
    for (const std::string& scope : roster_->scopes()) {
        if (!clusters_.contains(name_of(scope))) {
            roster_->on_cluster_removed(scope);
        }
    }
    publish_initial_state();
}

/// Replaces what the members reported by the data of the DCS, even where that has not changed.
void ClusterWatcher::on_store_caught_up() {
    if (!has_read_store_) {
        return poll_timer_.start(k_catch_up_time, [this] { on_store_caught_up(); });
    }
    has_polled_ = false;
    for_each_cluster([this](const Name& name, ClusterEntry& cluster) {
        const auto stored = cluster.stored;  // `cluster` may be removed in the call.
        on_cluster_changed(name, stored);
    });
}

void ClusterWatcher::on_cluster_changed(const Name& name,
                                        const std::shared_ptr<const Cluster>& stored) {
    ClusterEntry& cluster = entry(name);
    cluster.stored = stored;
    if (stored) {
        missing_reason_.clear();
        roster_->on_cluster(*stored, wall_now());
        choices_.insert_or_assign(name, topology::ClusterChoice(stored->initialize.value_or("")));
    } else if (store_) {
        roster_->on_cluster_removed(text_of(name));
        choices_.erase(name);
    }
    if (has_polled_ && stored && has_older_leader(*stored, *cluster.live.topology())) {
        return;  // The DCS repeats what it has missed; see `on_store_caught_up`.
    }
    cluster.live.on_cluster_changed(stored.get(), steady_now());
    publish_changes(cluster);
    // A cluster that was requested by name is kept, because it may be created again.
    if (!stored && seeds_.scope.empty() && !is_stopped_) {
        remove_cluster(name);
    }
}

void ClusterWatcher::on_watch_ended(const Error& error) {
    watch_error_ = error;
    source_error_.reset();
    poll_timer_.stop();
    clusters_.clear();
    {
        const std::lock_guard lock(mutex_);
        newest_.clear();
    }
    notify_listeners(end_event());
    listeners_.clear();
    retry_selections();
}

void ClusterWatcher::set_source(RouteRules::Source source) {
    source_ = source;
    for_each_cluster([this](const Name&, ClusterEntry& cluster) {
        if (source_ == RouteRules::Source::store) {
            cluster.overload = Overload::none;  // No poll would show its end.
        }
        cluster.live.set_source(source_, steady_now());
        publish_changes(cluster);
    });
}

/// When the cluster does not exist, the discovery error lists those that do.
void ClusterWatcher::find_missing_reason() {
    discovery::Request request{seeds_, member_tls_, steady_now() + k_discovery_timeout};
    request.store = store_;
    discovery::discover(http_, request, [weak = weak_from_this()](Result<Discovery> found) {
        if (const auto self = weak.lock();
            self && !found && found.error().kind == ErrorKind::not_found) {
            self->missing_reason_ = std::move(found).error().message;
        }
    });
}

// Clusters

ClusterWatcher::ClusterEntry& ClusterWatcher::entry(const Name& name) {
    auto& cluster = clusters_[name];
    if (!cluster) {
        cluster = std::make_unique<ClusterEntry>(*this, name);
        cluster->live.set_source(source_, steady_now());
        if (const auto known = known_addresses_.find(text_of(name));
            known != known_addresses_.end()) {
            cluster->live.set_known_addresses(known->second);
        }
    }
    cluster->live.set_clock(wall_now(), steady_now());
    return *cluster;
}

void ClusterWatcher::remove_cluster(const Name& name) {
    if (const auto removed = clusters_.extract(name)) {
        probed_clusters_ -= removed.mapped()->needs_probe ? 1 : 0;
    }
    const std::lock_guard lock(mutex_);
    newest_.erase(name);
}

/// A cluster that was requested by name has events even before it exists.
void ClusterWatcher::publish_initial_state() {
    if (clusters_.empty() && !seeds_.scope.empty()) {
        entry({seeds_.scope, std::nullopt});
        if (store_ && !source_error_) {
            find_missing_reason();
        }
    }
    for_each_cluster([this](const Name&, ClusterEntry& cluster) { publish_changes(cluster); });
}

/// Called after each change of `cluster`: probes a member if necessary, notifies the listeners, and
/// retries the selections.
void ClusterWatcher::publish_changes(ClusterEntry& cluster) {
    if (is_stopped_) {
        return;
    }
    if (is_complete_ && !cluster.live.has_events()) {
        cluster.live.start_events();
    }
    const auto events = cluster.live.take_events();
    const auto topology = cluster.live.topology();
    {
        const std::lock_guard lock(mutex_);
        newest_[{topology->scope, topology->group}] = {topology, cluster.live.timing()};
    }
    update_requests(cluster);
    for (TopologyEvent event : events) {
        if (event.kind == TopologyEvent::Kind::store_lost ||
            event.kind == TopologyEvent::Kind::current) {
            event.why = source_remark(*event.now);
        }
        notify_listeners(event);
    }
    retry_selections();
}

/// Adapts probes and polls to the state of the cluster, and to the selections that wait for it.
void ClusterWatcher::update_requests(ClusterEntry& cluster) {
    const Topology& topology = *cluster.live.topology();
    bool is_awaited = false;
    bool is_urgent = false;
    for (const auto& [number, pending] : selections_) {
        if (pending.cluster == &cluster) {
            is_awaited = true;
            is_urgent = is_urgent || !topology.writable ||
                        pending.selector.target == Selector::Target::primary;
        }
    }
    cluster.budget.set(is_urgent, topology.members.size(), steady_now());
    const bool needed_probe = std::exchange(cluster.needs_probe, cluster.live.probe().has_value());
    probed_clusters_ += cluster.needs_probe ? 1 : 0;
    probed_clusters_ -= needed_probe ? 1 : 0;
    cluster.prober.update({.min_interval = source_ == RouteRules::Source::store_lost
                                               ? k_probe_interval_without_store * clusters_.size()
                                               : k_probe_interval * probed_clusters_,
                           .is_polled = needs_polls()});
    const bool is_unsettled =
        is_awaited || !topology.writable || cluster.prober.needs_poll(cluster.overload);
    if (is_unsettled && !cluster.is_unsettled && cluster.overload == Overload::lasting) {
        cluster.overload = Overload::seen_once;  // It may be over, so one poll need not wait.
    }
    const bool has_changed = cluster.is_urgent != is_urgent || cluster.is_unsettled != is_unsettled;
    cluster.is_urgent = is_urgent;
    cluster.is_unsettled = is_unsettled;
    if (has_changed) {
        schedule_poll();
    }
}

std::string ClusterWatcher::source_remark(const Topology& now) const {
    if (const auto choice = choices_.find({now.scope, now.group});
        choice != choices_.end() && !choice->second.remark().empty()) {
        return choice->second.remark();
    }
    return now.store_lost && source_error_ ? to_line(*source_error_) : source_problem_;
}

std::shared_ptr<const Topology> ClusterWatcher::topology(const std::string& scope,
                                                         std::optional<int> group) const {
    const std::lock_guard lock(mutex_);
    const auto* found = find(newest_, scope.empty() ? default_scope_ : scope, group);
    return found != nullptr ? found->cluster : nullptr;
}

std::chrono::milliseconds ClusterWatcher::write_permission(const std::string& scope,
                                                           std::optional<int> group) const {
    const std::lock_guard lock(mutex_);
    const auto* found = find(newest_, scope.empty() ? default_scope_ : scope, group);
    if (found == nullptr) {
        return {};
    }
    return std::max(found->timing.ttl - 2 * found->timing.loop_wait, std::chrono::seconds(0));
}

// Listeners

int ClusterWatcher::add(Listener listener) {
    const int number = ++last_number_;
    const auto shared = std::make_shared<Listener>(std::move(listener));
    if (watch_error_) {
        (*shared)(end_event());
        return number;
    }
    listeners_[number] = shared;
    for_each_cluster([&](const Name&, ClusterEntry& cluster) {
        if (cluster.live.has_events() && listeners_.contains(number)) {
            const auto& now = cluster.live.topology();
            (*shared)({TopologyEvent::Kind::current, now, now, "", source_remark(*now)});
        }
    });
    return number;
}

void ClusterWatcher::remove(int number) {
    listeners_.erase(number);
    end_selection(number, selection_cancelled());
}

void ClusterWatcher::notify_listeners(const TopologyEvent& event) {
    for (const auto& [number, listener] : std::map(listeners_)) {
        if (listeners_.contains(number)) {
            (*listener)(event);
        }
    }
}

TopologyEvent ClusterWatcher::end_event() const {
    const auto last = std::make_shared<const Topology>();
    return {TopologyEvent::Kind::ended, last, last, "", watch_error_ ? watch_error_->message : ""};
}

// Reports of a PoolGuard

void ClusterWatcher::report_refused(const Selector& pool, const HostPort& postgres,
                                    ErrorKind kind) {
    report(pool, postgres, [kind](topology::LiveCluster& live, const std::string& name) {
        const auto now = steady_now();
        live.on_connect(name, kind, now, now);
    });
}

void ClusterWatcher::report_lost_session(const Selector& pool, const HostPort& postgres) {
    report(pool, postgres, [](topology::LiveCluster& live, const std::string& name) {
        live.on_session_lost(name, steady_now());
    });
}

void ClusterWatcher::report_hung(const Selector& pool, const HostPort& postgres, bool is_hung) {
    if (const auto found = find_cluster(pool); found && *found != nullptr) {
        (*found)->prober.set_hung(postgres, is_hung);
        update_requests(**found);
    }
}

template <class Function>
void ClusterWatcher::report(const Selector& pool, const HostPort& postgres, Function function) {
    const auto found = find_cluster(pool);
    if (!found || *found == nullptr) {
        return;
    }
    ClusterEntry& cluster = **found;
    const auto topology = cluster.live.topology();
    const auto member = std::ranges::find(topology->members, postgres, &TopologyMember::postgres);
    if (member != topology->members.end()) {
        function(cluster.live, member->name);
        publish_changes(cluster);
    }
}

}  // namespace patroni
