#include "topology/reported_lock.hpp"

#include "base/own_name.hpp"

#include <utility>

namespace patroni::topology {
namespace {

const MemberHealth* newest_primary(const ClusterStatus& status) {
    const MemberHealth* newest = nullptr;
    bool is_unique = true;
    for (const std::string& name : status.primaries_seen) {
        const MemberHealth* member = status.find(name);
        if (member != nullptr && (newest == nullptr || member->timeline >= newest->timeline)) {
            is_unique = newest == nullptr || member->timeline > newest->timeline;
            newest = member;
        }
    }
    return is_unique ? newest : nullptr;
}

std::optional<RouteRules::Lock> lock_in(const ClusterStatus& status) {
    const MemberHealth* primary = newest_primary(status);
    const auto& holder = status.lock_holder ? status.lock_holder : status.standby_leader;
    const MemberHealth* leader = holder ? find_by_own_name(status, *holder) : nullptr;
    // A member that has lost the DCS still names the last leader in `GET /cluster`.
    const bool is_outdated = primary != nullptr && leader != nullptr && leader->timeline &&
                             primary->timeline > leader->timeline;
    if (holder && !is_outdated) {
        return RouteRules::Lock{*holder, 0, leader != nullptr ? leader->timeline : std::nullopt};
    }
    return primary != nullptr ? std::optional(RouteRules::Lock{primary->name, 0, primary->timeline})
                              : std::nullopt;
}

}  // namespace

std::optional<RouteRules::Lock> ReportedLock::find(const ClusterStatus& status,
                                                   const PublishedMember* leader) {
    auto lock = lock_in(status);
    if (!lock || lock->holder != status.lock_holder || leader == nullptr) {
        return lock;
    }
    const MemberHealth* holder = find_by_own_name(status, lock->holder);
    if (holder != nullptr && holder->holds_lock == true) {
        on_leader_named(leader->name, lock->holder);
        return lock;
    }
    if (const MemberHealth* primary = newest_primary(status); primary && !primary->holds_lock) {
        if (primary->timeline > leader->timeline) {  // See `lock_in`.
            return RouteRules::Lock{primary->name, 0, primary->timeline};
        }
        // Patroni before 3.2 reports no name. Until its promotion, a new leader has the timeline of
        // the former one.
        const bool is_former = primary->name == in_source_ && primary->timeline == timeline_;
        if (primary->timeline == leader->timeline && !is_former) {
            on_leader_named(leader->name, primary->name);
            timeline_ = primary->timeline;
        }
    }
    if (leader->name == in_patroni_) {
        lock->holder = in_source_;
    }
    return lock;
}

void ReportedLock::on_leader_named(std::string in_patroni, std::string in_source) {
    in_patroni_ = std::move(in_patroni);
    in_source_ = std::move(in_source);
}

}  // namespace patroni::topology
