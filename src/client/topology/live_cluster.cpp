#include "topology/live_cluster.hpp"

#include "base/earlier.hpp"
#include "base/host.hpp"
#include "base/own_name.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "codec/member_decoder.hpp"
#include "topology/member_health.hpp"
#include "topology/member_identity.hpp"
#include "topology/possible_successor.hpp"
#include "topology/selection.hpp"

#include <algorithm>
#include <iterator>
#include <set>

namespace patroni::topology {
namespace {

std::uint64_t revision_of(const Cluster& cluster, const std::string& key) {
    const auto found = cluster.keys.find(key);
    return found == cluster.keys.end() ? 0 : found->second.revision;
}

TopologyMember make_member(const PublishedMember& published) {
    TopologyMember member;
    member.name = published.name;
    member.patroni_name = published.name;
    member.role = published.role;
    member.state = published.state;
    member.postgres = published.postgres;
    member.api = published.api;
    member.timeline = published.timeline;
    member.lag = std::max(published.lag, published.replay_lag);
    member.tags = published.tags;
    member.pooler = published.pooler;
    return member;
}

TopologyMember make_member(const MemberHealth& health) {
    TopologyMember member;
    member.name = health.name;
    member.patroni_name = health.patroni_name;
    member.alias = health.discovered.alias;
    member.role = health.role;
    member.state = health.replication_state.value_or(health.state);
    member.postgres = health.postgres;
    member.api = health.discovered.api;
    member.timeline = health.timeline;
    member.lag = std::max(health.lag_bytes, health.replay_lag_bytes);
    member.tags = health.tags;
    member.round_trip = health.round_trip;
    return member;
}

std::vector<TopologyMember> make_members(const std::vector<PublishedMember>& published) {
    std::vector<TopologyMember> members;
    members.reserve(published.size());
    for (const PublishedMember& one : published) {
        members.push_back(make_member(one));
    }
    return members;
}

/// A moving average in which the newest value has a weight of 20%, as in the drivers of MongoDB.
void add_round_trip(TopologyMember& member, LiveCluster::Time::duration time) {
    const auto newest = std::chrono::duration_cast<std::chrono::microseconds>(time);
    member.round_trip = member.round_trip ? (*member.round_trip * 4 + newest) / 5 : newest;
}

/// The leader, if a switchover from it was requested. Patroni deletes the request a moment after
/// the switchover.
std::string leader_handing_over(const Cluster& cluster) {
    const auto& request = cluster.waiting_switchover;
    if (!request || !cluster.leader) {
        return {};
    }
    const bool is_done =
        request->from ? request->from != cluster.leader : request->to == cluster.leader;
    return is_done ? "" : *cluster.leader;
}

/// Two members can publish one PostgreSQL address. The leader's is wrong if it is on the host of
/// the other member's REST API, and not on that of its own.
std::string owner_of_leader_address(const std::vector<TopologyMember>& members,
                                    const std::optional<std::string>& leader_name) {
    const auto is_on_own_host = [](const TopologyMember& member) {
        return host_key(member.api->address.host) == host_key(member.postgres->host);
    };
    const auto leader = std::ranges::find(members, leader_name.value_or(""), &TopologyMember::name);
    if (leader == members.end() || !leader->api || !leader->postgres || is_on_own_host(*leader)) {
        return {};
    }
    const auto owner = std::ranges::find_if(members, [&](const TopologyMember& member) {
        return member.api && member.postgres && member.role != Role::gone &&
               member.postgres->port == leader->postgres->port &&
               host_key(member.postgres->host) == host_key(leader->postgres->host) &&
               is_on_own_host(member);
    });
    return owner != members.end() ? owner->name : "";
}

RouteRules::Config route_config(const Cluster& cluster,
                                const std::vector<TopologyMember>& members) {
    const auto unseen = std::ranges::find(cluster.gone, true, &GoneMember::may_have_led);
    return {.standby_cluster = cluster.standby_cluster,
            .paused = cluster.paused == true,
            .failsafe_mode = settings::is_truthy(cluster.config.find("failsafe_mode")),
            .handing_over = leader_handing_over(cluster),
            .unseen_leader = unseen != cluster.gone.end() ? unseen->name : "",
            .address_owner = owner_of_leader_address(members, cluster.leader)};
}

std::optional<RouteRules::Lock> lock_of(const Cluster& cluster) {
    if (!cluster.leader) {
        return std::nullopt;
    }
    const PublishedMember* leader = cluster.find(*cluster.leader);
    return RouteRules::Lock{*cluster.leader, revision_of(cluster, "leader"),
                            leader != nullptr ? leader->timeline : std::nullopt};
}

MemberStatus member_status(const MemberHealth& member, const ClusterStatus& cluster) {
    MemberStatus status;
    status.state = member.state;
    status.role = member.role;
    status.paused = cluster.paused == true;
    status.failsafe_mode_is_active = cluster.failsafe == true;
    if (member.store_seen_at) {
        status.dcs_last_seen = std::chrono::floor<std::chrono::seconds>(*member.store_seen_at)
                                   .time_since_epoch()
                                   .count();
    }
    return status;
}

}  // namespace

LiveCluster::LiveCluster(std::string scope, std::optional<int> group, Options options)
    : scope_(std::move(scope)), group_(group), rules_(options.rules), stops_(options.stops) {
    topology_ = std::make_shared<const Topology>(build());
}

// Events

void LiveCluster::set_clock(WallTime clock, Time now) {
    rules_.lock_expiry().set_clock(clock, now);
    stops_.set_clock(clock, now);
}

void LiveCluster::set_source(RouteRules::Source source, Time now) {
    source_ = source;
    rules_.set_source(source, now);
    update(now);
}

void LiveCluster::on_cluster_changed(const Cluster* cluster, Time now) {
    exists_ = cluster != nullptr;
    if (cluster == nullptr) {
        members_.clear();
        rules_.on_lock_changed(std::nullopt, now);
        stops_.set_plans({}, {}, now);
        return update(now);
    }
    update_system_identifier(cluster->initialize.value_or(""));
    is_standby_cluster_ = cluster->standby_cluster;
    is_paused_ = cluster->paused == true;
    scheduled_switchover_ = cluster->scheduled_switchover;
    set_members(make_members(cluster->members));
    find_failsafe_leader(*cluster);
    rules_.lock_expiry().set_timing(lock_timing(cluster->config));
    rules_.on_config_changed(route_config(*cluster, members_), now);
    rules_.on_lock_changed(lock_of(*cluster), now);
    for (const PublishedMember& member : cluster->members) {
        rules_.on_member_key(member.name, parse_role(member.role_reported), member.state_reported,
                             revision_of(*cluster, "members/" + member.name), now);
    }
    if (const std::string leader = rules_.last_leader(); !leader.empty() && !is_listed(leader)) {
        rules_.on_member_key_expired(leader, now);
    }
    set_announced_stops(cluster->members, cluster->config, now);
    update(now);
}

/// For a start while only the primary has lost the DCS. Its lock and member key have expired, but
/// the key `failsafe` still has its REST API.
void LiveCluster::find_failsafe_leader(const Cluster& cluster) {
    if (cluster.leader || !rules_.last_leader().empty() ||
        !settings::is_truthy(cluster.config.find("failsafe_mode"))) {
        return;
    }
    const auto found = std::ranges::find_if(
        cluster.gone, [](const GoneMember& gone) { return gone.may_have_led && gone.api; });
    if (found == cluster.gone.end()) {
        return;
    }
    leader_.emplace();
    leader_->name = found->name;
    leader_->patroni_name = found->name;
    leader_->api = found->api;
    if (const auto known = known_addresses_.find(found->name); known != known_addresses_.end()) {
        leader_->postgres = known->second;
    }
    rules_.assume_last_leader(found->name);
}

void LiveCluster::update_system_identifier(const std::string& identifier) {
    if (identifier.empty() || identifier == system_identifier_) {
        return;
    }
    if (!system_identifier_.empty()) {
        rules_.on_cluster_replaced();
    }
    system_identifier_ = identifier;
}

void LiveCluster::on_status(const ClusterStatus& status, const Overview& overview, Time probed_at,
                            Time now) {
    if (source_ == RouteRules::Source::store) {
        return;
    }
    exists_ = true;
    update_system_identifier(status.system_identifier.value_or(""));
    is_paused_ = status.paused.value_or(is_paused_);
    scheduled_switchover_ = status.scheduled_switchover;
    set_members(status);
    const auto lock = reported_lock_.find(status, overview.leader);
    update_lock_expiry(status, overview, lock ? lock->holder : rules_.last_leader(), probed_at);
    if (source_ == RouteRules::Source::members) {
        is_standby_cluster_ = status.standby_leader.has_value();
        const auto leader = lock ? std::optional(lock->holder) : std::nullopt;
        rules_.on_config_changed({.standby_cluster = is_standby_cluster_,
                                  .paused = is_paused_,
                                  .address_owner = owner_of_leader_address(members_, leader),
                                  .is_lock_unknown = status.lock_source == FactSource::none,
                                  .is_leader_unlisted = leader && find(*leader) == nullptr},
                                 now);
    }
    if (lock || status.lock_source != FactSource::none) {
        rules_.on_lock_changed(lock, now);
    }
    rules_.on_split(!lock && status.primaries_seen.size() > 1, now);
    for (const MemberHealth& member : status.members) {
        if (member.observed_at && member.role_source == FactSource::live) {
            rules_.on_member_status(member.name, member_status(member, status), probed_at, now);
        }
    }
    set_announced_stops(status.members, {}, now);
    update(now);
}

void LiveCluster::update_lock_expiry(const ClusterStatus& status, const Overview& overview,
                                     const std::string& leader, Time polled_at) {
    LockExpiry& expiry = rules_.lock_expiry();
    if (!overview.config.is_null()) {
        expiry.set_timing(lock_timing(overview.config));
    }
    expiry.on_poll(find_successor(status, leader, overview.config), status.paused, polled_at);
    if (overview.read_at && status.lock_holder && leader == rules_.last_leader()) {
        expiry.on_lock_read(*overview.read_at);
    }
}

void LiveCluster::on_silent_poll(Time polled_at, Time now) {
    rules_.lock_expiry().on_poll(Successor::unknown, std::nullopt, polled_at);
    on_timer(now);
}

void LiveCluster::reject_other_member(std::string_view name, Result<MemberStatus>& response) const {
    if (!response) {
        return;
    }
    const TopologyMember* member = find_by_own_name(*topology_, name);
    const std::string expected = member != nullptr ? member->patroni_name : "";
    std::string other = codec::identity_mismatch(*response, scope_, expected, "");
    // A DCS lists its own members, and gets a new identifier only after them.
    if (other.empty() && source_ != RouteRules::Source::store &&
        !codec::identity_mismatch(*response, "", "", system_identifier_).empty()) {
        other = "a cluster with the same name, but another system identifier";
    }
    if (!other.empty()) {
        response = Error{.kind = ErrorKind::conflict, .message = other};
    }
}

void LiveCluster::on_probe(std::string_view name, const Result<MemberStatus>& response,
                           Time probed_at, Time now) {
    if (response) {
        if (TopologyMember* member = find(name)) {
            add_round_trip(*member, now - probed_at);
        }
        if (response->name && name == rules_.last_leader()) {
            reported_lock_.on_leader_named(*response->name, std::string(name));
        }
        rules_.on_member_status(name, *response, probed_at, now);
        stops_.on_member_status(name, *response);
    } else {
        rules_.on_probe_failed(name, response.error(), now);
    }
    update(now);
}

void LiveCluster::on_patroni_hung(std::string_view name, Time now) {
    rules_.on_patroni_hung(name, now);
    update(now);
}

void LiveCluster::on_connect(std::string_view name, std::optional<ErrorKind> failure,
                             Time started_at, Time now) {
    if (TopologyMember* member = find(name)) {
        member->unreachable = failure.has_value();
        if (!failure) {
            add_round_trip(*member, now - started_at);
        }
    }
    rules_.on_connect(name, failure, now);
    update(now);
}

void LiveCluster::on_timer(Time now) {
    rules_.on_timer(now);
    update(now);
}

/// Patroni ignores scheduled changes in maintenance mode.
template <class Members>
void LiveCluster::set_announced_stops(const Members& members, const Value& config, Time now) {
    std::set<AnnouncedStops::Plan> plans;
    const auto add = [&](const std::string& member, const std::string& at, bool is_restart) {
        const auto time = Timestamp::parse(at);
        if (time && time->time && !is_paused_) {
            plans.insert({member, *time->time, is_restart});
        }
    };
    for (const auto& member : members) {
        add(member.name, codec::text_field(member.scheduled_restart, "schedule"), true);
    }
    const std::string leader = rules_.lock() ? rules_.lock()->holder : "";
    if (scheduled_switchover_) {
        const std::string from = scheduled_switchover_->from.value_or(leader);
        const TopologyMember* member = find(leader);
        if (from == leader || (member != nullptr && from == member->patroni_name)) {
            add(leader, scheduled_switchover_->at, false);
        }
    }
    stops_.set_plans(plans, settings::loop_wait(config), now);
}

// Members

void LiveCluster::set_members(std::vector<TopologyMember> members) {
    for (TopologyMember& member : members) {
        if (const TopologyMember* before = find(member.name)) {
            member.round_trip = before->round_trip ? before->round_trip : member.round_trip;
            member.unreachable = before->unreachable;
        }
    }
    members_ = std::move(members);
}

void LiveCluster::set_members(const ClusterStatus& status) {
    std::vector<TopologyMember> members;
    for (const MemberHealth* row : one_row_for_each_name(status)) {
        // Another server can get its address. The leader's probes would notice that.
        const bool is_leader = row->name == rules_.last_leader() || row->holds_lock == true;
        if (is_missing_container(*row) && !is_leader) {
            continue;
        }
        TopologyMember& member = members.emplace_back(make_member(*row));
        const TopologyMember* before = find(member.name);
        if (before == nullptr) {
            continue;
        }
        member.pooler = before->pooler;
        // In failsafe mode, a primary outlives its member key.
        if (!member.postgres && !is_container(row->discovered)) {
            member.postgres = before->postgres;
        }
        if (row->role_source == FactSource::none) {
            member.role = before->role;
            member.state = before->state;
        }
    }
    set_members(std::move(members));
}

TopologyMember* LiveCluster::find(std::string_view member) {
    const auto found = std::ranges::lower_bound(members_, member, {}, &TopologyMember::name);
    if (found != members_.end() && found->name == member) {
        return &*found;
    }
    return leader_ && leader_->name == member ? &*leader_ : nullptr;
}

bool LiveCluster::is_listed(std::string_view member) const {
    return std::ranges::binary_search(members_, member, {}, &TopologyMember::name);
}

// Results

std::optional<Probe> LiveCluster::probe() const {
    const auto probe = rules_.probe();
    return probe ? probe : stops_.probe();
}

std::optional<LiveCluster::Time> LiveCluster::due() const {
    return earlier(rules_.due(), stops_.due());
}

void LiveCluster::start_events() {
    has_events_ = true;
    update_topology();
    events_ = {{TopologyEvent::Kind::current, topology_, topology_, "", ""}};
}

void LiveCluster::update(Time now) {
    const auto& lock = rules_.lock();
    stops_.update(is_standby_cluster_ && lock ? lock->holder : rules_.route().writable.value_or(""),
                  now);
    update_topology();
}

/// A change of numbers only (lag, round trip) has no event and no new version.
void LiveCluster::update_topology() {
    const TopologyMember* leader = find(rules_.last_leader());
    leader_ = leader != nullptr ? std::optional(*leader) : std::nullopt;
    rules_.remove_members_unless([this](const std::string& name) { return is_listed(name); });
    const auto next = std::make_shared<Topology>(build());
    next->version = topology_->version;
    if (*next == *topology_) {
        return;
    }
    if (has_events_) {
        auto changes = changes_between(topology_, next);
        next->version += changes.empty() ? 0 : 1;
        std::ranges::move(changes, std::back_inserter(events_));
    }
    topology_ = next;
}

Topology LiveCluster::build() const {
    Topology topology;
    const auto& lock = rules_.lock();
    const Route& route = rules_.route();
    if (exists_) {
        topology.kind = !lock                 ? Topology::Kind::no_leader
                        : is_standby_cluster_ ? Topology::Kind::with_standby_leader
                                              : Topology::Kind::with_leader;
    }
    topology.scope = scope_;
    topology.group = group_;
    topology.standby_cluster = is_standby_cluster_;
    topology.paused = is_paused_;
    topology.failsafe = rules_.is_failsafe();
    topology.store_lost = source_ == RouteRules::Source::store_lost;
    topology.split = route.split;
    topology.writable = route.writable;
    topology.why_not_writable = route.why_not_writable;
    if (is_outlived_ && !route.writable) {
        topology.why_not_writable =
            "no member responds, and the other cluster of this name has another system identifier. "
            "If it has replaced this one, restart this program";
    }
    topology.scheduled_switchover = scheduled_switchover_;
    topology.members = members_;
    add_unlisted_members(topology);
    for (TopologyMember& member : topology.members) {
        member.holds_lock = lock && lock->holder == member.name;
        member.writable = topology.writable == member.name;
        member.generation = rules_.generation(member.name);
        member.draining = stops_.reason(member.name);
        // Patroni publishes a primary without the lock as a replica.
        if (!member.holds_lock && (is_standby(member.role) || member.role == Role::unknown) &&
            rules_.runs_as_primary(member.name)) {
            member.role = Role::primary;
        }
    }
    return topology;
}

/// Adds members without a member key: the last leader, and those whose sessions became stale just
/// now, so that there is an event for them.
void LiveCluster::add_unlisted_members(Topology& topology) const {
    if (leader_ && !is_listed(leader_->name)) {
        topology.members.push_back(*leader_);
    }
    for (const TopologyMember& member : topology_->members) {
        if (member.generation < rules_.generation(member.name) && !is_listed(member.name) &&
            !(leader_ && leader_->name == member.name)) {
            topology.members.push_back(member);
        }
    }
    std::ranges::sort(topology.members, {}, &TopologyMember::name);
}

}  // namespace patroni::topology
