#include "simulation/waiting_rules.hpp"

#include "base/wall_now.hpp"
#include "simulation/control.hpp"

#include <patroni/monitor.hpp>

#include <algorithm>

namespace patroni::many_clients {
namespace {

/// A client gives its source 2 s, in which it reads two directories.
constexpr Duration k_etcd_timeout = 1s;

}  // namespace

void WaitingRules::update(Duration now) {
    now_ = now;
    if (const MemberState* leader = servers_.cluster().source()) {
        end_of_wal_ = leader->location;
    }
    for (const MemberState& member : servers_.cluster().members) {
        missing_wal_[member.name].update(member, end_of_wal_, now);
        seems_stopped_[member.name].update(seems_stopped(member), now);
        if (accepts_writes(member) && seems_stopped(member)) {
            has_unverified_successor_ = true;
        }
    }
    if (std::ranges::all_of(servers_.cluster().members,
                            [this](const auto& member) { return servers_.is_trusted(member); })) {
        has_unverified_successor_ = false;
    }
}

bool WaitingRules::may_hold_writes(const MemberState& primary) const {
    return is_lock_lost(primary) || is_switchover_due() || is_split(primary) ||
           may_have_expired(primary) || awaits_verification();
}

bool WaitingRules::responds(const MemberState& member) const {
    return servers_.is_trusted(member) &&
           servers_.responds_within(k_check_timeout, member, client_);
}

/// R1 and R2.
bool WaitingRules::is_lock_lost(const MemberState& primary) const {
    const ClusterState& cluster = servers_.cluster();
    if (cluster.lock && cluster.lock != primary.name) {
        return true;
    }
    // Without a DCS, the lock counts as free if the primary reports `cluster_unlocked`.
    const bool seems_free = !servers_.has_working_watch(client_) && !primary.has_view;
    const bool reports_failsafe = cluster.failsafe_active(primary) && responds(primary);
    return (!cluster.lock || seems_free) && !cluster.paused && !reports_failsafe;
}

/// R12.
bool WaitingRules::is_switchover_due() const {
    const auto& request = servers_.cluster().failover;
    if (!request || !request->at) {
        return false;
    }
    const MonitorOptions defaults;
    return wall_now() >= *request->at - defaults.planned_hold &&
           wall_now() <= *request->at + defaults.hold_limit;
}

/// Two members are running as primary, and the lock holder is unknown.
bool WaitingRules::is_split(const MemberState& primary) const {
    return std::ranges::count_if(servers_.cluster().members, accepts_writes) > 1 &&
           !servers_.has_working_watch(client_) && !primary.reaches_store;
}

/// Writes continue if a firewall drops the packets to the REST API.
bool WaitingRules::seems_stopped(const MemberState& member) const {
    return servers_.api_packets(member, client_) != MemberHost::Packets::drop &&
           !servers_.responds_within(k_check_timeout, member, client_);
}

/// R13, for the longest time under "What the rule costs".
bool WaitingRules::may_have_expired(const MemberState& primary) const {
    const ClusterState& cluster = servers_.cluster();
    if (servers_.has_working_watch(client_) || cluster.paused) {
        return false;
    }
    const Condition& stopped = seems_stopped_.at(primary.name);
    return stopped.is_true_since(now_) &&
           !stopped.is_true_since(now_ - cluster.ttl - 2 * cluster.loop_wait);
}

/// R13 again. A member whose role cannot be read may be the new primary.
bool WaitingRules::awaits_verification() const {
    return has_unverified_successor_ && !servers_.has_working_watch(client_);
}

bool WaitingRules::may_refuse_reads(const MemberState& member, const ReadLimit& limit) const {
    if (!member.running() || has_diverged(servers_.cluster(), member)) {
        return true;
    }
    if (member.primary) {
        return may_hold_writes(member);
    }
    const bool is_beyond_limit = (limit.bytes && end_of_wal_ > member.replayed + *limit.bytes) ||
                                 (limit.age && missing_wal_.at(member.name).age(now_) > *limit.age);
    return is_beyond_limit || (limit.is_set() && !servers_.is_trusted(member));
}

bool WaitingRules::can_learn_addresses() const {
    if (scenario_.source == Source::etcd || scenario_.source == Source::registrator) {
        return servers_.etcd_responds_within(k_etcd_timeout, client_);
    }
    // `GET /cluster` goes to a replica only if no leader responds.
    const ClusterState& cluster = servers_.cluster();
    for (const MemberState& member : cluster.members) {
        if (cluster.holds_lock(member) && responds(member)) {
            return member.reaches_store;
        }
    }
    return std::ranges::any_of(cluster.members, [this](const MemberState& member) {
        return member.reaches_store && responds(member);
    });
}

bool WaitingRules::can_learn_leader_position() const {
    const MemberState* leader = servers_.cluster().source();
    return servers_.has_working_watch(client_) || (leader != nullptr && responds(*leader));
}

}  // namespace patroni::many_clients
