#include "routing/reported_lock.hpp"

#include "base/own_name.hpp"
#include "cluster_settings/setting_value.hpp"
#include "observe/dcs_contact.hpp"

#include <utility>

namespace patroni::routing {
namespace {

const MemberHealth* newest_primary(const observe::ObservedCluster& observed) {
    const MemberHealth* newest = nullptr;
    bool is_unique = true;
    for (const std::string& name : observed.primaries_seen) {
        const MemberHealth* member = observed.find(name);
        if (member != nullptr && (newest == nullptr || member->timeline >= newest->timeline)) {
            is_unique = newest == nullptr || member->timeline > newest->timeline;
            newest = member;
        }
    }
    return is_unique ? newest : nullptr;
}

std::optional<RouteRules::Lock> lock_in(const observe::ObservedCluster& observed) {
    const MemberHealth* primary = newest_primary(observed);
    const auto& holder = observed.lock_holder ? observed.lock_holder : observed.standby_leader;
    const MemberHealth* leader = holder ? find_by_own_name(observed, *holder) : nullptr;
    // A member that has lost the DCS still names the last leader in `GET /cluster`.
    const bool is_outdated = primary != nullptr && leader != nullptr && leader->timeline &&
                             primary->timeline > leader->timeline;
    if (holder && !is_outdated) {
        return RouteRules::Lock{*holder, 0, leader != nullptr ? leader->timeline : std::nullopt};
    }
    return primary != nullptr ? std::optional(RouteRules::Lock{primary->name, 0, primary->timeline})
                              : std::nullopt;
}

/// Patroni also reports `cluster_unlocked` when it cannot read the DCS, so only the newest response
/// of a member with the DCS counts.
bool has_seen_free_lock(const observe::ObservedCluster& observed, const Value& config,
                        const observe::Contacts& contacts) {
    const observe::Contact* newest = nullptr;
    for (const MemberHealth& member : observed.members) {
        const observe::Contact& contact = contacts.at(member.discovered.api);
        if (contact.last_response &&
            (newest == nullptr || contact.responded_at > newest->responded_at)) {
            newest = &contact;
        }
    }
    const MemberStatus* response = newest != nullptr ? newest->response() : nullptr;
    return response != nullptr && response->cluster_unlocked &&
           !response->failsafe_mode_is_active &&
           !observe::has_lost_dcs(*response, config, newest->seen.at, true);
}

/// `claim` is the response of a member that runs as leader.
LockReport::State state_by_claim(const observe::Contact& claim,
                                 const observe::OverviewFacts& overview) {
    if (claim.response()->failsafe_mode_is_active) {
        return LockReport::State::held;  // The other members treat it as the lock holder.
    }
    const bool is_overview_newer = overview.read_at >= claim.ended_at;
    const bool is_unlocked =
        is_overview_newer ? overview.leader == nullptr : claim.response()->cluster_unlocked;
    if (!is_unlocked) {
        return LockReport::State::held;
    }
    // Patroni drops its view of the DCS a moment before failsafe mode becomes active.
    if (!is_overview_newer && cluster_settings::is_truthy(overview.config.find("failsafe_mode"))) {
        return LockReport::State::unknown;
    }
    return LockReport::State::free;
}

/// True if the member last ran as primary, saw a leader lock, and has missed no HA loop since then.
/// A slow member keeps that claim until its contact with the DCS is too old.
bool defends_lock(const observe::Contact& contact, const Value& config) {
    if (!contact.last_response || observe::may_be_killed(contact.sign)) {
        return false;
    }
    const MemberStatus& status = *contact.last_response;
    if (status.role != Role::primary || !observe::serves_queries(status.state) ||
        observe::sees_no_lock(status)) {
        return false;
    }
    if (status.dcs_last_seen) {
        return !observe::has_lost_dcs(status, config, contact.seen.at, true);
    }
    // Before Patroni 2.1.2, the lock must suffice. Without `GET /cluster`, nothing could decide.
    return contact.response() != nullptr && status.version < Version{2, 1, 2} &&
           observe::has_cluster_route(status);
}

/// Returns the member that may hold the lock although `rival` has a higher timeline, or nullptr.
/// A replica that was promoted by hand looks just like the successor of that member.
const MemberHealth* find_defender(const observe::ObservedCluster& observed,
                                  const MemberHealth& rival, const std::string& last_holder,
                                  const Value& config, const observe::Contacts& contacts) {
    for (const MemberHealth& member : observed.members) {
        if (member.name == rival.name || !member.discovered.api) {
            continue;
        }
        const observe::Contact& contact = contacts.at(member.discovered.api);
        const bool is_named = member.holds_lock.value_or(member.name == last_holder);
        if (is_named && !contact.has_result()) {
            return &member;
        }
        if (defends_lock(contact, config) && contact.last_response->timeline < rival.timeline) {
            return &member;
        }
    }
    return nullptr;
}

/// Patroni before 3.2 reports no name, so a container is matched by its timeline.
bool is_leader_of_overview(const MemberHealth& member, const PublishedMember& leader) {
    return member.holds_lock.value_or(member.timeline == leader.timeline);
}

}  // namespace

LockReport ReportedLock::judge(observe::ObservedCluster observed,
                               const observe::OverviewFacts& overview,
                               const std::string& last_holder, const observe::Contacts& contacts,
                               observe::Contact::Time now) {
    const auto claim_of = [&](const std::string& name) -> const observe::Contact* {
        const MemberHealth* member = find_by_own_name(observed, name);
        if (member == nullptr || !member->observed_at) {
            return nullptr;
        }
        const observe::Contact& contact = contacts.at(member->discovered.api);
        const bool is_claim =
            contact.response() != nullptr && observe::runs_as_leader(*contact.response());
        return is_claim && !contact.is_late(now) ? &contact : nullptr;
    };
    std::erase_if(observed.primaries_seen,
                  [&](const std::string& name) { return claim_of(name) == nullptr; });
    const MemberHealth* rival = newest_primary(observed);
    const MemberHealth* defender =
        rival != nullptr ? find_defender(observed, *rival, last_holder, overview.config, contacts)
                         : nullptr;
    if (rival != nullptr && defence_ && defence_->rival == rival->name &&
        defence_->timeline == rival->timeline) {
        defender = find_by_own_name(observed, defence_->holder);
    }
    if (defender != nullptr && !overview.read_at) {
        return contest(contacts.at(defender->discovered.api), contacts.at(rival->discovered.api));
    }
    split_ = Split::none;
    const bool is_defended = defender != nullptr && overview.leader != nullptr &&
                             is_leader_of_overview(*defender, *overview.leader);
    if (overview.read_at) {
        defence_.reset();
    }
    if (is_defended) {
        if (contacts.at(defender->discovered.api).has_result()) {
            defence_ = {defender->name, rival->name, rival->timeline};
        }
        std::erase_if(observed.primaries_seen,
                      [&](const std::string& name) { return name != defender->name; });
    }
    auto lock = find(observed, overview.leader);
    if (!lock) {
        const bool is_free = observed.lock_source != FactSource::none ||
                             has_seen_free_lock(observed, overview.config, contacts);
        return {.state = is_free ? LockReport::State::free : LockReport::State::unknown,
                .split = observed.primaries_seen.size() > 1 ? Split::seen : Split::none};
    }
    lock->is_defended = is_defended;
    if (const observe::Contact* claim = claim_of(lock->holder)) {
        const LockReport::State state = state_by_claim(*claim, overview);
        if (state != LockReport::State::held) {
            return {.state = state};
        }
        if (now - claim->ended_at < observe::k_leader_silence) {
            lock->claimed_at = claim->sent_at;
        }
    }
    return {.state = LockReport::State::held, .lock = std::move(lock)};
}

/// In a switchover, the last response of the old primary can be older than its demotion.
LockReport ReportedLock::contest(const observe::Contact& defender, const observe::Contact& rival) {
    if (split_ == Split::none) {
        split_ = Split::suspected;
        rival_seen_at_ = rival.ended_at;
    }
    if (defender.response() != nullptr && defender.sent_at >= rival_seen_at_) {
        split_ = Split::seen;
    }
    return {.split = split_};
}

std::optional<RouteRules::Lock> ReportedLock::find(const observe::ObservedCluster& observed,
                                                   const PublishedMember* leader) {
    auto lock = lock_in(observed);
    if (!lock || lock->holder != observed.lock_holder || leader == nullptr) {
        return lock;
    }
    const MemberHealth* holder = find_by_own_name(observed, lock->holder);
    if (holder != nullptr && holder->holds_lock == true) {
        on_leader_named(leader->name, lock->holder);
        return lock;
    }
    if (const MemberHealth* primary = newest_primary(observed); primary && !primary->holds_lock) {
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

}  // namespace patroni::routing
