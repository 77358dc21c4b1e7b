#include "monitor/cluster_watcher.hpp"

#include "base/clock.hpp"
#include "base/proxy.hpp"
#include "base/wall_now.hpp"
#include "codec/member_names.hpp"
#include "discovery/kubernetes_advice.hpp"
#include "rest/address_map.hpp"
#include "roster/listing.hpp"
#include "routing/selection.hpp"

#include <algorithm>
#include <utility>

namespace patroni {
namespace {

using monitor::text_of;
using requests::Answer;
using std::chrono::milliseconds;

/// Detecting a hung DCS takes seconds. Known members are queried earlier.
constexpr milliseconds k_first_response_timeout{800};
/// The time in which a DCS that responds again sends what has changed.
constexpr milliseconds k_catch_up_time{1000};

bool has_older_leader(const Cluster& stored, const Topology& now) {
    const PublishedMember* leader = stored.leader ? stored.find(*stored.leader) : nullptr;
    const TopologyMember* holder = now.lock_holder();
    return leader != nullptr && holder != nullptr && leader->name != holder->name &&
           leader->timeline && leader->timeline < holder->timeline;
}

}  // namespace

ClusterWatcher::ClusterWatcher(transport::HttpClient& http, Seeds seeds, dcs::Backend* store,
                               std::shared_ptr<const TlsSettings> member_tls, const Known& known,
                               routing::LiveCluster::Options options)
    : http_(http),
      seeds_(std::move(seeds)),
      store_(store),
      roster_(std::make_shared<roster::Roster>(roster::adopt(known, seeds_.kind), seeds_.scope)),
      options_(options),
      source_(store_ ? Source::store : Source::members),
      store_timer_(http.context()),
      store_warning_(http.context(), [this] { return has_found_cluster(); }),
      dispatcher_(std::make_shared<requests::Dispatcher>(http, store, member_tls)),
      source_check_(std::make_shared<monitor::SourceCheck>(*dispatcher_, seeds_, member_tls,
                                                           roster_->known())),
      witness_(std::make_shared<monitor::MemberWitness>(
          *dispatcher_, std::move(member_tls), std::bind_front(&ClusterWatcher::members_on, this))),
      clusters_(std::bind_front(&ClusterWatcher::make_cluster, this)),
      renewal_timer_(http.context(), transport::LoopTimer::Kind::background) {}

void ClusterWatcher::start(Log log) {
    source_check_->start(weak_from_this(), std::move(log));
    http_.add_witness(witness_);
    members_.emplace(weak_from_this(), seeds_, *roster_, clusters_, *dispatcher_, http_.context());
    if (!store_) {
        return members_->start();
    }
    RosterState known = roster_->known();
    rest::map_addresses(seeds_, known.members);
    for (const RosterEntry& member : known.members) {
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
    watch_->start(*store_, dcs::Resumption::newest_state);
    if (!known.members.empty()) {
        store_timer_.start(k_first_response_timeout, [this] {
            const auto self = shared_from_this();
            on_store_lost(
                Error{.kind = ErrorKind::timeout, .message = "the DCS has not responded yet"});
        });
    }
}

void ClusterWatcher::stop() {
    is_stopped_ = true;
    listeners_.clear();
    selections_.clear();
    store_timer_.stop();
    renewal_timer_.stop();
    store_warning_.stop();
    witness_.reset();
    source_check_->stop();
    dispatcher_->stop();
    if (members_) {
        members_->stop();
    }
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
            return clusters_.for_each(
                [](const Name&, WatchedCluster& cluster) { cluster.live.on_watch_gap(); });
        case StoreEvent::Kind::cluster:
            // Before its groups are known, a Citus cluster looks like one without a group.
            if (event.group) {
                clusters_.remove({event.scope, std::nullopt});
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
    store_endpoint_ = endpoint;
    members_->stop();
    store_error_.reset();
    store_timer_.stop();
    if (is_catching_up_) {
        store_timer_.start(k_catch_up_time, [this] { on_store_caught_up(); });
    }
    set_source(Source::store);
    store_warning_.on_connected();
}

void ClusterWatcher::on_store_lost(std::optional<Error> error) {
    store_error_ = std::move(error);
    store_warning_.on_lost(store_error_.value_or(Error()));
    store_timer_.stop();
    is_catching_up_ = true;
    set_source(Source::store_lost);
    if (!has_read_store_ && !is_stopped_) {
        members_->start(store_error_.value_or(Error()));
    }
}

void ClusterWatcher::on_store_read() {
    has_read_store_ = true;
    for (const std::string& scope : roster_->scopes()) {
        if (!clusters_.contains(monitor::name_of(scope, seeds_))) {
            roster_->on_cluster_removed(scope);
        }
    }
    publish_initial_state();
}

/// Replaces what the members reported by the data of the DCS, even where that has not changed.
void ClusterWatcher::on_store_caught_up() {
    if (!has_read_store_) {
        return store_timer_.start(k_catch_up_time, [this] { on_store_caught_up(); });
    }
    const auto self = shared_from_this();  // A callback may destroy the Monitor.
    is_catching_up_ = false;
    clusters_.for_each([this](const Name& name, WatchedCluster& cluster) {
        const auto stored = cluster.stored;  // `cluster` may be removed in the call.
        on_cluster_changed(name, stored);
    });
}

void ClusterWatcher::on_cluster_changed(const Name& name,
                                        const std::shared_ptr<const Cluster>& stored) {
    WatchedCluster& cluster = clusters_.entry(name);
    cluster.stored = stored;
    if (stored) {
        missing_in_store_.clear();
        roster_->on_cluster(*stored, wall_now());
        clusters_.set_leftover(
            name, observe::is_leftover(*stored) && roster_->members_of(text_of(name)).empty());
        clusters_.choices.insert_or_assign(name,
                                           observe::ClusterChoice(stored->initialize.value_or("")));
    } else if (store_) {
        roster_->on_cluster_removed(text_of(name));
        clusters_.choices.erase(name);
    }
    if (is_catching_up_ && stored && has_older_leader(*stored, *cluster.live.topology())) {
        return;  // The DCS repeats what it has missed; see `on_store_caught_up`.
    }
    cluster.live.set_missing_state(stored ? discovery::missing_state_text(seeds_, *stored) : "");
    cluster.live.on_cluster_changed(rest::with_mapped_addresses(seeds_, stored).get(),
                                    steady_now());
    publish_changes(cluster);
    // A cluster that was requested by name is kept, because it may be created again.
    if (!stored && seeds_.scope.empty() && !is_stopped_) {
        clusters_.remove(name);
    }
}

void ClusterWatcher::on_watch_ended(const Error& error) {
    watch_error_ = error;
    store_warning_.stop();
    store_error_.reset();
    store_timer_.stop();
    clusters_.clear();
    members_->stop();
    notify_listeners(end_event());
    listeners_.clear();
    retry_selections();
}

void ClusterWatcher::set_source(Source source) {
    if (std::exchange(source_, source) == source) {
        return;
    }
    clusters_.for_each([this](const Name&, WatchedCluster& cluster) {
        cluster.addresses.clear();
        cluster.live.set_source(source_, steady_now());
        if (source_ == Source::store_lost) {
            members_->on_store_lost(cluster);
            cluster.live.on_contacts(dispatcher_->contacts(), steady_now());
        }
        publish_changes(cluster);
    });
}

/// When the cluster does not exist, the discovery error lists those that do.
void ClusterWatcher::find_missing_reason() {
    const auto owner =
        dispatcher_->add_owner([this](const requests::Request& request, const Answer& answer) {
            const auto* found = std::get_if<Result<Discovery>>(&answer);
            if (found == nullptr) {
                return;
            }
            dispatcher_->remove_owner(request.owner);
            if (!*found && found->error().kind == ErrorKind::not_found) {
                missing_in_store_ = found->error().message;
            }
        });
    dispatcher_->set_demand(owner, {.needs = {{.query = requests::Query::listing,
                                               .since = steady_now(),
                                               .source = std::make_shared<const Seeds>(seeds_)}}});
}

// The members

void ClusterWatcher::on_answer(const Name& name, const requests::Request& request,
                               const Answer& answer) {
    const auto self = shared_from_this();  // A callback may destroy the Monitor.
    if (source_ != Source::store && request.need.query != requests::Query::connect) {
        members_->on_answer(name, request, answer);
    }
    if (is_stopped_ || !clusters_.contains(name)) {
        return;
    }
    WatchedCluster& cluster = clusters_.entry(name);
    if (std::holds_alternative<requests::Sent>(answer)) {
        return cluster.state_needs();
    }
    if (const auto* connected = std::get_if<requests::Connected>(&answer)) {
        const auto topology = cluster.live.topology();
        for (const TopologyMember& member : topology->members) {
            if (member.postgres != request.need.server.address) {
                continue;
            }
            if (!connected->failure) {
                note_postgres_reached(member.api);
            }
            if (!may_lack_route_to_postgres(member.api)) {
                cluster.live.on_connect(member.name, connected->failure, request.sent_at,
                                        steady_now());
            }
        }
    } else {
        cluster.live.on_contacts(dispatcher_->contacts(), steady_now());
        if (dispatcher_->contacts().size() > 2 * kept_contacts_) {
            drop_unused_contacts();
        }
    }
    publish_changes(cluster);
}

/// Limits the memory while containers come and go.
void ClusterWatcher::drop_unused_contacts() {
    std::set<Origin> in_use = members_->addresses();
    clusters_.for_each([&](const Name&, WatchedCluster& cluster) {
        for (const TopologyMember& member : cluster.live.topology()->members) {
            in_use.insert(member.api.value_or(Origin()));
        }
    });
    dispatcher_->keep_only(in_use);
    kept_contacts_ = in_use.size();
}

/// A proxy resolves the name itself, so its members prove nothing about an address.
std::vector<monitor::MemberWitness::Expected> ClusterWatcher::members_on(const std::string& host) {
    std::vector<monitor::MemberWitness::Expected> found;
    clusters_.for_each([&](const Name& name, WatchedCluster& cluster) {
        const Topology& now = *cluster.live.topology();
        const auto choice = clusters_.choices.find(name);
        const std::string identifier =
            choice != clusters_.choices.end() ? choice->second.system_identifier() : "";
        for (const TopologyMember& member : now.members) {
            if (!member.api || member.api->way || member.api->proxy || now.scope.empty()) {
                continue;
            }
            if (member.api->address.host == host ||
                (member.postgres && member.postgres->host == host)) {
                found.push_back(
                    {*member.api, member.postgres, now.scope, member.patroni_name, identifier});
            }
        }
    });
    return found;
}

// Clusters

std::unique_ptr<monitor::WatchedCluster> ClusterWatcher::make_cluster(const Name& name) {
    routing::LiveCluster live(name.first, name.second, options_);
    if (seeds_.kind == Seeds::Kind::kubernetes) {
        live.use_pods();
    }
    live.set_source(source_, steady_now());
    if (const auto known = known_addresses_.find(text_of(name)); known != known_addresses_.end()) {
        live.set_known_addresses(known->second);
    }
    const auto on_due = [this, name] {
        const auto self = shared_from_this();
        WatchedCluster& cluster = clusters_.entry(name);
        cluster.live.on_timer(steady_now());
        publish_changes(cluster);
    };
    return std::make_unique<WatchedCluster>(std::move(live), http_.context(), *dispatcher_,
                                            std::bind_front(&ClusterWatcher::on_answer, this, name),
                                            on_due);
}

void ClusterWatcher::add_interest(const std::string& scope, requests::Interest interest) {
    const bool is_first_selection = interest.is_selected && !clusters_.has_selection();
    if (!clusters_.add_interest(scope, interest)) {
        return;
    }
    if (is_first_selection) {  // The other clusters need less from now on.
        renew_write_permissions();
        return publish_all();
    }
    clusters_.for_each_of(
        scope, [this](const Name&, WatchedCluster& cluster) { publish_changes(cluster); });
}

void ClusterWatcher::renew_write_permissions() {
    const auto self = shared_from_this();  // A callback may destroy the Monitor.
    const auto& last = clusters_.last_renewal();
    const milliseconds pause = last ? last->age() : milliseconds(0);
    if (pause >= monitor::k_min_write_permission) {
        clusters_.for_each([&](const Name&, WatchedCluster& cluster) {
            if (cluster.interest().is_selected &&
                pause >= monitor::WritePermission(cluster.live).longest()) {
                cluster.live.on_thawed(steady_now());
                publish_changes(cluster);
            }
        });
    }
    if (!is_stopped_ && clusters_.has_selection()) {
        clusters_.renew_write_permissions();
        renewal_timer_.start(monitor::k_renewal_interval, [this] { renew_write_permissions(); });
    }
}

/// A cluster that was requested by name has events even before it exists.
void ClusterWatcher::publish_initial_state() {
    is_complete_ = true;
    if (clusters_.empty() && !seeds_.scope.empty()) {
        clusters_.entry({seeds_.scope, std::nullopt});
        if (source_ == Source::store) {
            find_missing_reason();
        }
    }
    publish_all();
    retry_selections();
}

void ClusterWatcher::publish_all() {
    clusters_.for_each([this](const Name&, WatchedCluster& cluster) { publish_changes(cluster); });
}

/// Called after each change of `cluster`: states its needs, notifies the listeners, and retries the
/// selections.
void ClusterWatcher::publish_changes(WatchedCluster& cluster) {
    if (is_stopped_) {
        return;
    }
    if (is_complete_) {
        cluster.set_interest(clusters_.interest_in(*cluster.live.topology()));
    }
    state_needs(cluster);
    if (!cluster.live.has_events() && !cluster.overviews.empty() && cluster.addresses.empty()) {
        return;  // Its first status waits for an overview.
    }
    if (is_complete_ && !cluster.live.has_events()) {
        cluster.live.start_events();
    }
    clusters_.publish(cluster.live);
    const auto published = cluster.live.topology();
    for (TopologyEvent& event : cluster.live.take_events()) {
        if (event.kind == TopologyEvent::Kind::store_lost ||
            event.kind == TopologyEvent::Kind::current) {
            event.why = source_remark(*event.now);
        }
        notify_listeners(event);
    }
    warn_of_rest_apis(*published);
    retry_selections();
}

void ClusterWatcher::state_needs(WatchedCluster& cluster) {
    using monitor::Awaited;
    const Topology& topology = *cluster.live.topology();
    const Name name{topology.scope, topology.group};
    cluster.awaited = Awaited::nothing;
    for (const auto& [number, pending] : selections_) {
        if (pending.awaited_cluster == name) {
            const bool needs_primary =
                !topology.writable || pending.selector.target == Selector::Target::primary;
            cluster.awaited =
                std::max(cluster.awaited, needs_primary ? Awaited::primary : Awaited::member);
        }
    }
    cluster.state_needs();
    members_->note_leader(name, cluster);
}

std::string ClusterWatcher::source_remark(const Topology& now) const {
    if (const auto choice = clusters_.choices.find({now.scope, now.group});
        choice != clusters_.choices.end() && !choice->second.remark().empty()) {
        return choice->second.remark();
    }
    if (const auto* live = live_cluster(now.scope, now.group);
        live != nullptr && !live->missing_state().empty()) {
        return live->missing_state();
    }
    return now.store_lost && store_error_ ? to_line(*store_error_) : members_->problem();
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
    clusters_.for_each([&](const Name&, WatchedCluster& cluster) {
        if (cluster.live.has_events() && listeners_.contains(number)) {
            const auto& now = cluster.live.topology();
            (*shared)({TopologyEvent::Kind::current, now, now, "", source_remark(*now)});
        }
    });
    return number;
}

int ClusterWatcher::add(Observer observer) {
    const int number = add(std::move(observer.listener));
    observers_.insert(number);
    if (observers_.size() == 1) {
        clusters_.set_observes_all(true);
        publish_all();
    }
    return number;
}

void ClusterWatcher::remove(int number) {
    listeners_.erase(number);
    if (observers_.erase(number) > 0 && observers_.empty()) {
        clusters_.set_observes_all(false);
        publish_all();
    }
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
    report(pool, postgres, [&](WatchedCluster& cluster, const std::string& name) {
        const auto now = steady_now();
        cluster.identities.on_refused(postgres, now);
        cluster.live.on_connect(name, kind, now, now);
    });
}

void ClusterWatcher::report_lost_session(const Selector& pool, const HostPort& postgres) {
    report(pool, postgres, [&](WatchedCluster& cluster, const std::string& name) {
        cluster.identities.on_dropped(postgres, steady_now());
        cluster.live.on_session_lost(name, steady_now());
    });
}

void ClusterWatcher::report_dropped(const Selector& pool, const HostPort& postgres) {
    report(pool, postgres, [&](WatchedCluster& cluster, const std::string&) {
        cluster.identities.on_dropped(postgres, steady_now());
    });
}

void ClusterWatcher::report_former_leader(const Selector& cluster, const PublishedMember& former) {
    const auto known = topology(cluster.scope, cluster.group);
    const TopologyMember* primary =
        known && known->writable ? known->find(*known->writable) : nullptr;
    if (primary == nullptr || !primary->postgres) {
        return;
    }
    const codec::MemberNames names = codec::all_names(*primary);
    if (names.has(former.name) || (former.api && former.api == primary->api)) {
        report_refused(cluster, *primary->postgres, ErrorKind::connect_refused);
    }
}

void ClusterWatcher::report_hung(const Selector& pool, const HostPort& postgres, bool is_hung) {
    if (const auto found = find_cluster(pool); found && *found != nullptr) {
        (*found)->set_hung(postgres, is_hung);
        state_needs(**found);
    }
}

template <class Function>
void ClusterWatcher::report(const Selector& pool, const HostPort& postgres, Function function) {
    const auto found = find_cluster(pool);
    if (!found || *found == nullptr) {
        return;
    }
    WatchedCluster& cluster = **found;
    const auto topology = cluster.live.topology();
    if (const TopologyMember* member = routing::member_at(*topology, postgres)) {
        function(cluster, member->name);
        publish_changes(cluster);
    }
}

}  // namespace patroni
