#include "console/watch/leadership.hpp"

#include "codec/dcs_values.hpp"

#include <algorithm>
#include <utility>

namespace console {
namespace {

using patroni::Cluster;
using patroni::ClusterStatus;
using patroni::WallTime;
using patroni::advice::Writes;

/// A scheduled switchover begins at its time by the leader's clock, and takes some seconds or does
/// not happen.
constexpr std::chrono::seconds k_max_clock_skew{5};
constexpr std::chrono::seconds k_max_switchover_time{20};
constexpr std::chrono::minutes k_max_promotion_time{1};
/// After this time, the cluster may have no candidate, so polls must keep the budget.
constexpr std::chrono::seconds k_usual_promotion_time{5};
constexpr std::chrono::seconds k_late_promotion_interval{2};
constexpr std::size_t k_max_leader_changes = 50;

/// Only a switchover names the old leader.
bool is_switchover_requested(const Cluster& cluster, WallTime now) {
    const auto& planned = cluster.scheduled_switchover;
    const auto time = planned ? patroni::Timestamp::parse(planned->at) : std::nullopt;
    const bool is_due = time && time->time && *time->time <= now + k_max_clock_skew &&
                        *time->time > now - k_max_switchover_time;
    return (cluster.waiting_switchover && cluster.waiting_switchover->from) || is_due;
}

}  // namespace

void Leadership::restore(Memory memory, WallTime watched_until) {
    last_leader_ = std::move(memory.leader);
    leaderless_since_ = memory.leaderless_since;
    is_switchover_ = memory.is_switchover;
    writes_.restore(std::move(memory.writes), watched_until);
    unseen_since_ = watched_until;
}

void Leadership::on_absence(WallTime since) {
    unseen_since_ = unseen_since_.value_or(since);
    writes_.on_absence(since);
}

/// An unfinished change has no event yet, so the next run must find it again.
Leadership::Memory Leadership::memory() const {
    if (!is_changing_) {
        return {last_leader_, leaderless_since_, is_switchover_, writes_.memory()};
    }
    const LeaderChange& change = changes_.back();
    return {change.from, change.at - change.gap, change.is_planned == true, writes_.memory()};
}

void Leadership::on_published(const Cluster* before, const Cluster& now, WallTime at) {
    add_missed_changes(on_history(before, now), now);
    on_leader(before, now, at);
    unseen_since_.reset();
    if (const auto* leader = now.find(now.leader.value_or(""));
        leader != nullptr && leader->state == "restarting") {
        writes_.on_restart_request();
    }
    requested_at_ =
        now.waiting_switchover ? std::optional(requested_at_.value_or(at)) : std::nullopt;
}

std::optional<bool> Leadership::is_planned_change() const {
    if (!is_switchover_ && !sees_requests_) {
        return std::nullopt;
    }
    return is_switchover_;
}

void Leadership::on_leader(const Cluster* before, const Cluster& now, WallTime at) {
    if (!now.leader) {
        if (last_leader_ && !leaderless_since_) {
            leaderless_since_ = at;
            is_switchover_ = (before != nullptr && is_switchover_requested(*before, at)) ||
                             is_switchover_requested(now, at);
            writes_.on_lock_lost(is_planned_change());
        }
        return;
    }
    if (last_leader_ && *last_leader_ != *now.leader) {
        // The DCS may not report a short time without a leader.
        is_switchover_ =
            is_switchover_ || (before != nullptr && is_switchover_requested(*before, at));
        const auto gap = at - leaderless_since_.value_or(at);
        const bool was_seen = !unseen_since_ || leaderless_since_;
        const auto is_planned = was_seen ? is_planned_change() : std::nullopt;
        finish_change(std::nullopt);
        writes_.on_lock_lost(is_planned);
        const bool has_time = !was_seen && leader_since_ > unseen_since_;
        changes_.push_back({has_time ? std::min(*leader_since_, at) : at, last_leader_, *now.leader,
                            std::chrono::duration_cast<std::chrono::milliseconds>(gap),
                            is_planned});
        changed_at_ = at;
        is_changing_ = true;
        if (changes_.size() > k_max_leader_changes) {
            changes_.erase(changes_.begin());
        }
    } else if (leaderless_since_) {
        changed_at_ = at;
    }
    last_leader_ = now.leader;
    leaderless_since_.reset();
    is_switchover_ = false;
}

/// The key is long, so it is only parsed after a promotion.
std::vector<LeaderChange> Leadership::on_history(const Cluster* before, const Cluster& now) {
    const auto key = now.keys.find("history");
    if (key == now.keys.end()) {
        return {};
    }
    if (before != nullptr) {
        const auto known = before->keys.find("history");
        if (known != before->keys.end() && known->second.revision == key->second.revision) {
            return {};
        }
    }
    leader_since_.reset();
    std::vector<LeaderChange> unseen;
    std::optional<std::string> leader;  // Patroni records it since 2.1.1.
    for (auto& promotion : patroni::codec::read_history(key->second.value).value.entries) {
        const auto at =
            promotion.timestamp ? patroni::Timestamp::parse(*promotion.timestamp) : std::nullopt;
        if (at && at->time && (!leader || leader != promotion.new_leader)) {
            leader_since_ = at->time;
            leader = std::move(promotion.new_leader);
            if (leader && unseen_since_ && *at->time > *unseen_since_) {
                unseen.push_back({.at = *at->time, .from = {}, .to = *leader, .is_planned = {}});
            }
        }
    }
    return unseen;
}

/// The leaders that came and went during the absence of the console.
void Leadership::add_missed_changes(std::vector<LeaderChange> promotions, const Cluster& now) {
    std::ranges::stable_sort(promotions, {}, &LeaderChange::at);
    if (!promotions.empty() && promotions.back().to == now.leader) {
        promotions.pop_back();  // `on_leader` finds it.
    }
    for (LeaderChange& change : promotions) {
        if (!last_leader_ || *last_leader_ == change.to) {
            continue;
        }
        change.from = std::exchange(last_leader_, change.to);
        leaderless_since_.reset();
        is_switchover_ = false;
        writes_.skip_to(change.to, change.at);
        change.outage = {.began = change.at, .old_leader = *change.from};
        finished_changes_.push_back(std::move(change));
    }
}

/// Called when the new leader accepts writes, because the outage is known then.
void Leadership::finish_change(std::optional<Outage> outage) {
    if (!std::exchange(is_changing_, false)) {
        return;
    }
    LeaderChange& change = changes_.back();
    ++change_count_;
    if (change.is_planned == false) {
        failures_.push_back(change.at);
    }
    change.outage = std::move(outage);
    finished_changes_.push_back(change);
}

void Leadership::on_poll(const ClusterStatus& status, Writes writes, WallTime now) {
    auto outage = writes_.add(status, writes, now);
    // The event must not wait for the end of a split brain.
    if (status.primaries_seen.size() > 1) {
        return finish_change(std::nullopt);
    }
    const auto* leader = status.leader();
    if (leader == nullptr) {
        return;
    }
    const bool is_running_standby =
        status.standby_leader == leader->name && leader->observed_at && leader->state == "running";
    if (is_running_standby) {
        if (auto move = writes_.on_standby_leader(status, now)) {
            const std::string& site = writable_partner(status)->scope;
            finished_changes_.push_back(
                {.at = now, .from = site, .to = site, .outage = std::move(move)});
        }
    } else if (writes != Writes::accepted) {
        return;
    }
    if (is_changing_ && changes_.back().to == leader->name) {
        return finish_change(std::move(outage));
    }
    if (outage && outage->is_crash) {
        failures_.push_back(now);
    }
    if (outage) {
        finished_changes_.push_back(
            {.at = now, .from = leader->name, .to = leader->name, .outage = std::move(outage)});
    }
}

std::optional<WallTime> Leadership::next_leader_change(const Cluster& published,
                                                       WallTime now) const {
    const std::optional<WallTime> changed_at =
        is_changing_ || changed_at_ > down_since().value_or(now) ? changed_at_ : std::nullopt;
    if (const auto began = std::max({leaderless_since_, requested_at_, changed_at})) {
        if (now - *began >= k_max_promotion_time) {
            return std::nullopt;
        }
        return now - *began < k_usual_promotion_time ? now : now + k_late_promotion_interval;
    }
    const auto& planned = published.scheduled_switchover;
    const auto at = planned ? patroni::Timestamp::parse(planned->at) : std::nullopt;
    return at && at->time && now - *at->time < k_max_switchover_time
               ? std::optional(std::max(now, *at->time - k_max_clock_skew))
               : std::nullopt;
}

void Leadership::expire_change(const ClusterStatus& status, WallTime now) {
    if (!is_changing_ || now - *changed_at_ <= k_max_promotion_time) {
        return;
    }
    if (changes_.back().from && status.is_led_by(*changes_.back().from)) {
        changes_.pop_back();
        is_changing_ = false;
        return;
    }
    finish_change(std::nullopt);
}

std::size_t Leadership::recent_failures(WallTime now) {
    std::erase_if(failures_, [&](WallTime at) { return now - at >= std::chrono::hours(1); });
    return failures_.size();
}

}  // namespace console
