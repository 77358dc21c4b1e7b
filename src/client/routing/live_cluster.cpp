#include "routing/live_cluster.hpp"

#include "base/earlier.hpp"
#include "base/own_name.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "codec/member_decoder.hpp"
#include "observe/cluster_choice.hpp"
#include "observe/member_health.hpp"
#include "observe/member_identity.hpp"
#include "observe/member_kind.hpp"
#include "routing/key_facts.hpp"
#include "routing/member_address.hpp"
#include "routing/possible_successor.hpp"
#include "routing/topology_members.hpp"

#include <algorithm>
#include <iterator>
#include <set>

namespace patroni::routing {
namespace {

/// A moving average in which the newest value has a weight of 20%, as in the drivers of MongoDB.
void add_round_trip(TopologyMember& member, LiveCluster::Time::duration time) {
    const auto newest = std::chrono::duration_cast<std::chrono::microseconds>(time);
    member.round_trip = member.round_trip ? (*member.round_trip * 4 + newest) / 5 : newest;
}

/// In Kubernetes, a lock that was released or removed by hand had at least 6 s left. Half of that
/// is allowed for the difference between the clocks.
bool has_lease_expired(const Cluster& cluster, WallTime now) {
    return !cluster.leader && cluster.lock_expired_at &&
           *cluster.lock_expired_at <= now + std::chrono::seconds(3);
}

Successor unlisted_successor(const observe::ObservedCluster& observed,
                             const observe::OverviewFacts& overview) {
    if (overview.lacks_standby) {
        return Successor::presumed;
    }
    return observed.unlisted_members.empty() ? Successor::none : Successor::unknown;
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
    if (source == RouteRules::Source::store_lost && source_ != source) {
        key_grace_.on_dcs_lost();
    } else if (source_ == RouteRules::Source::store_lost && source_ != source) {
        key_grace_.on_dcs_returned(now + cluster_settings::loop_wait(config_));
    }
    source_ = source;
    rules_.lock_expiry().set_probed(protects_writes_ && source != RouteRules::Source::store);
    rules_.set_source(source, now);
    replicas_.set_watched(source == RouteRules::Source::store, now);
    update(now);
}

void LiveCluster::protect_writes(Time now) {
    protects_writes_ = true;
    if (source_ != RouteRules::Source::store) {
        rules_.drop_old_evidence(now);
    }
    set_source(source_, now);
}

void LiveCluster::set_limits(const observe::LagLimits& limits, Time now) {
    replicas_.set_limits(limits);
    update(now);
}

void LiveCluster::set_config(Value config) {
    config_ = std::move(config);
    rules_.lock_expiry().set_timing(lock_timing(config_));
    replicas_.set_config(config_);
}

void LiveCluster::on_cluster_changed(const Cluster* cluster, Time now) {
    exists_ = cluster != nullptr;
    if (cluster == nullptr) {
        members_.clear();
        key_grace_ = {};
        rules_.on_lock_changed(std::nullopt, now);
        stops_.set_plans({}, {}, now);
        if (pods_) {
            pods_->on_cluster({});
            check_pod_of_leader(now);
        }
        return update(now);
    }
    update_system_identifier(cluster->initialize.value_or(""));
    is_standby_cluster_ = cluster->standby_cluster;
    is_paused_ = cluster->paused == true;
    scheduled_switchover_ = cluster->scheduled_switchover;
    if (pods_) {
        set_members_of_pods(*cluster, now);
    } else {
        set_members(key_grace_.complete(make_members(cluster->members), members_, now));
        find_failsafe_leader(*cluster);
    }
    set_config(cluster->config);
    replicas_.on_keys(*cluster, now);
    rules_.on_config_changed(route_config(*cluster, members_), now);
    rules_.on_lock_changed(lock_of(*cluster), now);
    on_member_keys(*cluster, now);
    set_announced_stops(cluster->members, cluster->config, now);
    update(now);
}

void LiveCluster::on_member_keys(const Cluster& cluster, Time now) {
    for (const PublishedMember& member : cluster.members) {
        if (!is_listed(member.name)) {
            continue;
        }
        const std::uint64_t revision = pods_ ? pods_->key_revision(member.name)
                                             : revision_of(cluster, "members/" + member.name);
        rules_.on_member_key(member.name, parse_role(member.role_reported), member.state_reported,
                             revision, now);
    }
    // An annotation never expires, so the lease of the leader stands for its member key.
    const std::string leader = rules_.last_leader();
    const bool has_expired = pods_ ? has_lease_expired(cluster, rules_.lock_expiry().wall_at(now))
                                   : cluster.find(leader) == nullptr;
    if (!leader.empty() && has_expired) {
        rules_.on_member_key_expired(leader, now);
    }
    if (pods_) {
        check_pod_of_leader(now);
    }
}

/// R14. A member with a new address is a new server, so nothing is kept of the old one.
void LiveCluster::set_members_of_pods(const Cluster& cluster, Time now) {
    pods_->on_cluster(cluster);
    std::vector<TopologyMember> members = make_members(cluster.members);
    std::erase_if(members, [this](const auto& one) { return !pods_->absence(one.name).empty(); });
    for (const TopologyMember& member : members) {
        TopologyMember* before = find(member.name);
        if (before != nullptr && !is_same_server(before->postgres, member.postgres)) {
            rules_.on_address_lost(member.name, "its pod has a new address", now);
            *before = member;
        }
    }
    set_members(std::move(members));
}

/// R14. The last leader remains a member, but another pod can get its addresses.
void LiveCluster::check_pod_of_leader(Time now) {
    const std::string leader = rules_.last_leader();
    if (leader.empty() || is_listed(leader)) {
        return;
    }
    rules_.on_address_lost(leader, pods_->absence(leader), now);
    if (TopologyMember* member = find(leader)) {
        member->postgres.reset();
        member->pooler.reset();
        member->api.reset();
    }
}

void LiveCluster::on_forgotten(Time now) {
    rules_.on_cluster_replaced();
    on_cluster_changed(nullptr, now);
    for (TopologyEvent& event : events_) {
        event.why = k_forgotten_reason;
    }
}

/// For a start while only the primary has lost the DCS. Its lock and member key have expired, but
/// the key `failsafe` still has its REST API.
void LiveCluster::find_failsafe_leader(const Cluster& cluster) {
    if (cluster.leader || !rules_.last_leader().empty() ||
        !cluster_settings::is_truthy(cluster.config.find("failsafe_mode"))) {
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
        replicas_.on_cluster_replaced();
    }
    system_identifier_ = identifier;
}

void LiveCluster::on_observed(const observe::ObservedCluster& observed,
                              observe::OverviewFacts overview, const observe::Contacts& contacts,
                              Time now) {
    if (source_ == RouteRules::Source::store) {
        return;
    }
    if (overview.config.is_null()) {
        overview.config = config_;
    }
    set_config(overview.config);
    exists_ = true;
    update_system_identifier(observed.system_identifier.value_or(""));
    scheduled_switchover_ = observed.scheduled_switchover;
    set_members(observed);
    replicas_.on_status(observed, contacts);
    unlisted_successor_ = unlisted_successor(observed, overview);
    update_pause(contacts, now);
    update_succession(contacts, now);

    LockReport report =
        reported_lock_.judge(observed, overview, rules_.last_leader(), contacts, now);
    if (is_premature(report, contacts, now)) {
        report = {};
    }
    const auto& [state, lock, split] = report;
    if (lock && lock->holder != rules_.last_leader()) {
        applied_.erase(lock->holder);  // Its last result now tells when the lock can expire.
    } else if (lock && overview.read_at && observed.lock_holder) {
        rules_.lock_expiry().on_lock_read(*overview.read_at);
    }
    if (source_ == RouteRules::Source::members) {
        // Between two standby leaders, it is still a standby cluster.
        is_standby_cluster_ =
            observed.standby_leader || (is_standby_cluster_ && observed.primaries_seen.empty());
        const auto leader = lock ? std::optional(lock->holder) : std::nullopt;
        rules_.on_config_changed(
            {.standby_cluster = is_standby_cluster_,
             .paused = is_paused_,
             .failsafe_mode = cluster_settings::is_truthy(config_.find("failsafe_mode")),
             .address_owner = owner_of_leader_address(members_, leader),
             .is_lock_unknown = state == LockReport::State::unknown,
             .is_leader_unlisted = leader && find(*leader) == nullptr},
            now);
    }
    if (state != LockReport::State::unknown) {
        rules_.on_lock_changed(lock, now);
    }
    rules_.on_split(split, now);
    set_announced_stops(observed.members, {}, now);
    update(now);
}

/// After the loss of the DCS, its lock holder must be queried before other members overrule it.
bool LiveCluster::is_premature(const LockReport& report, const observe::Contacts& contacts,
                               Time now) {
    const observe::Contact& leader = contact_of_leader(contacts);
    const auto& held = rules_.lock();
    if (!held || held->revision == 0 || find(held->holder) == nullptr || leader.has_result() ||
        leader.is_late(now) || report.split != Split::none) {
        return false;
    }
    return !report.lock || report.lock->timeline <= held->timeline;
}

void LiveCluster::on_contacts(const observe::Contacts& contacts, Time now) {
    if (source_ != RouteRules::Source::store) {
        update_pause(contacts, now);
        update_succession(contacts, now);
    }
    std::map<std::string, std::uint64_t> applied;
    for (const TopologyMember& shown : topology_->members) {
        const observe::Contact& contact = contacts.at(shown.api);
        TopologyMember* member = find(shown.name);
        if (member == nullptr || !contact.has_result()) {
            continue;
        }
        applied[shown.name] = contact.number;
        if (applied_[shown.name] != contact.number &&
            now - contact.ended_at < observe::k_leader_silence) {
            on_contact(*member, contact, now);
        }
    }
    applied_ = std::move(applied);
    on_timer(now);
}

void LiveCluster::on_contact(TopologyMember& member, const observe::Contact& contact, Time now) {
    const MemberStatus* response = contact.response();
    key_grace_.on_result(member.name,
                         response != nullptr && other_identity(member, *response).empty());
    // R14. No member key will expire, so reads would wait for this replica indefinitely.
    if (pods_ && contact.seen.notes.is_postgres_hung && observe::is_replica(member.role) &&
        (!member.round_trip || !pods_->is_ready(member.name))) {
        member.unreachable = true;
    }
    if (response == nullptr) {
        return rules_.on_probe_failed(member.name, contact.seen.answer.error(), contact.sign,
                                      contact.sent_at, now);
    }
    if (std::string other = other_identity(member, *response); !other.empty()) {
        const Error conflict{.kind = ErrorKind::conflict, .message = std::move(other)};
        return rules_.on_probe_failed(member.name, conflict, observe::LifeSign::none,
                                      contact.sent_at, now);
    }
    add_round_trip(member, contact.seen.round_trip);
    if (response->name && member.name == rules_.last_leader()) {
        reported_lock_.on_leader_named(*response->name, member.name);
    }
    rules_.on_member_status(member.name, contact, now);
    stops_.on_member_status(member.name, *response);
    if (!observe::runs_as_leader(*response)) {
        replicas_.on_replica_response(member.name, contact);
    } else if (member.name == rules_.last_leader()) {
        replicas_.on_leader_response(member.name, contact);
    }
}

/// Returns an empty text if the response is the member's own.
std::string LiveCluster::other_identity(const TopologyMember& member,
                                        const MemberStatus& response) const {
    std::string other = codec::identity_mismatch(response, scope_, member.patroni_name, "");
    // A DCS lists its own members, and gets a new identifier only after them.
    if (other.empty() && source_ != RouteRules::Source::store &&
        !codec::identity_mismatch(response, "", "", system_identifier_).empty()) {
        return "a cluster with the same name, but another system identifier";
    }
    return other;
}

const observe::Contact& LiveCluster::contact_of_leader(const observe::Contacts& contacts) {
    const TopologyMember* leader = find(rules_.last_leader());
    return contacts.at(leader != nullptr ? leader->api : std::nullopt);
}

/// Members learn of a pause in different HA loops. So the leader decides while it responds.
void LiveCluster::update_pause(const observe::Contacts& contacts, Time now) {
    const observe::Contact* newest = &contact_of_leader(contacts);
    if (newest->response() == nullptr || newest->is_late(now)) {
        for (const TopologyMember& member : members_) {
            const observe::Contact& contact = contacts.at(member.api);
            if (contact.response() != nullptr && contact.responded_at >= newest->responded_at &&
                other_identity(member, *contact.response()).empty()) {
                newest = &contact;
            }
        }
    }
    if (const MemberStatus* response = newest->response()) {
        is_paused_ = response->paused;
        rules_.set_paused(is_paused_);
    }
}

void LiveCluster::update_succession(const observe::Contacts& contacts, Time now) {
    std::vector<const TopologyMember*> others;
    for (const TopologyMember& member : members_) {
        if (member.name != rules_.last_leader() && member.role != Role::gone) {
            others.push_back(&member);
        }
    }
    for (const TopologyMember& member : missing_) {
        others.push_back(&member);
    }
    Succession found = find_succession(others, contacts, contact_of_leader(contacts), config_);
    found.successor = std::max(found.successor, unlisted_successor_);
    // R11: a firewall probably rejects this client at every REST API.
    if (found.successor == Successor::presumed && source_ == RouteRules::Source::store_lost &&
        !rules_.has_any_member_responded() &&
        observe::may_be_killed(contact_of_leader(contacts).sign)) {
        found.successor = Successor::unknown;
    }
    rules_.lock_expiry().on_succession(found);
    if (pods_) {
        rules_.set_sight(find_sight(others, contacts, contact_of_leader(contacts), config_), now);
    }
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

void LiveCluster::on_thawed(Time now) {
    rules_.on_thawed(now);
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
    stops_.set_plans(plans, cluster_settings::loop_wait(config), now);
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

void LiveCluster::set_members(const observe::ObservedCluster& observed) {
    std::vector<TopologyMember> members;
    missing_.clear();
    for (const MemberHealth* row : observe::one_row_for_each_name(observed)) {
        TopologyMember member = make_member(*row, find(row->name));
        // Another server can get its address. The leader's probes would notice that.
        const bool is_leader = row->name == rules_.last_leader() || row->holds_lock == true;
        if (!observe::is_missing_container(*row) || is_leader) {
            members.push_back(std::move(member));
        } else if (!observe::has_left(*row)) {
            missing_.push_back(std::move(member));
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
    return earlier(earlier(rules_.due(), stops_.due()), key_grace_.due());
}

void LiveCluster::start_events() {
    has_events_ = true;
    update_topology();
    events_ = {{TopologyEvent::Kind::current, topology_, topology_, "", ""}};
}

void LiveCluster::update(Time now) {
    const auto& lock = rules_.lock();
    const std::string leader =
        is_standby_cluster_ && lock ? lock->holder : rules_.route().writable.value_or("");
    stops_.update(leader, now);
    key_grace_.update(members_, now);
    using enum observe::LiveReplicas::Leader;
    replicas_.judge(members_, !leader.empty() ? works : lock ? holds_lock : none, now);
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
    if (!route.writable && !missing_state().empty()) {
        topology.why_not_writable = missing_state();
    }
    if (is_outlived_ && !route.writable) {
        topology.why_not_writable =
            "no member responds, and the other cluster of this name has another system identifier. "
            "If it has replaced this one, ";
        topology.why_not_writable += observe::k_replaced_cluster_remedy;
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
        if (!member.holds_lock &&
            (observe::is_replica(member.role) || member.role == Role::unknown) &&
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

}  // namespace patroni::routing
