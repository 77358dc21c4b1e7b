#include "console/watch/leadership.hpp"

#include "codec/dcs_values.hpp"

#include <algorithm>
#include <utility>

namespace console {
namespace {

using patroni::Cluster;
using patroni::ClusterStatus;
using patroni::WallTime;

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

void Leadership::on_published(const Cluster* before, const Cluster& now, WallTime at) {
    on_leader(before, now, at);
    on_history(before, now);
    // A new position proves that the leader accepted writes after the previous one. The last
    // position is published when PostgreSQL has stopped.
    if (!is_changing_ && before != nullptr && now.leader && before->leader == now.leader &&
        before->leader_lsn != now.leader_lsn) {
        last_write_at_ = std::max(last_write_at_, std::exchange(published_position_at_, at));
    }
    requested_at_ =
        now.waiting_switchover ? std::optional(requested_at_.value_or(at)) : std::nullopt;
}

void Leadership::on_leader(const Cluster* before, const Cluster& now, WallTime at) {
    if (!now.leader) {
        if (last_leader_ && !leaderless_since_) {
            leaderless_since_ = at;
            is_switchover_ = (before != nullptr && is_switchover_requested(*before, at)) ||
                             is_switchover_requested(now, at);
        }
        return;
    }
    if (last_leader_ && *last_leader_ != *now.leader) {
        // The DCS may not report a short time without a leader.
        is_switchover_ =
            is_switchover_ || (before != nullptr && is_switchover_requested(*before, at));
        const auto gap = at - leaderless_since_.value_or(at);
        finish_change(std::nullopt);
        changes_.push_back({at, last_leader_, *now.leader,
                            std::chrono::duration_cast<std::chrono::milliseconds>(gap),
                            is_switchover_});
        is_changing_ = true;
        if (changes_.size() > k_max_leader_changes) {
            changes_.erase(changes_.begin());
        }
    }
    last_leader_ = now.leader;
    leaderless_since_.reset();
    is_switchover_ = false;
}

/// The key is long, so it is only parsed after a promotion.
void Leadership::on_history(const Cluster* before, const Cluster& now) {
    const auto key = now.keys.find("history");
    if (key == now.keys.end()) {
        return;
    }
    if (before != nullptr) {
        const auto known = before->keys.find("history");
        if (known != before->keys.end() && known->second.revision == key->second.revision) {
            return;
        }
    }
    leader_since_.reset();
    std::optional<std::string> leader;  // Patroni records it since 2.1.1.
    for (auto& promotion : patroni::codec::read_history(key->second.value).value.entries) {
        const auto at =
            promotion.timestamp ? patroni::Timestamp::parse(*promotion.timestamp) : std::nullopt;
        if (at && at->time && (!leader || leader != promotion.new_leader)) {
            leader_since_ = at->time;
            leader = std::move(promotion.new_leader);
        }
    }
}

/// Called when the new leader accepts writes, because the outage is known then.
void Leadership::finish_change(std::optional<WallTime> first_write_at) {
    if (!std::exchange(is_changing_, false)) {
        return;
    }
    is_interrupted_ = false;
    LeaderChange& change = changes_.back();
    ++change_count_;
    if (!change.is_planned) {
        failovers_.push_back(change.at);
    }
    if (first_write_at && last_write_at_) {
        change.outage = std::chrono::duration_cast<std::chrono::milliseconds>(
            std::max(*first_write_at - *last_write_at_, WallTime::duration(0)));
    }
    finished_changes_.push_back(change);
}

/// If Patroni on the primary is hung, standbys that receive WAL are the evidence of writes.
void Leadership::on_poll(const ClusterStatus& before, const ClusterStatus& now) {
    if (is_changing_) {
        const std::string& next = changes_.back().to;
        if (now.is_led_by(next) || std::ranges::count(now.primaries_seen, next) > 0) {
            // A standby leader never accepts writes.
            finish_change(now.standby_leader ? std::nullopt : now.find(next)->observed_at);
        }
    }
    if (is_changing_) {
        return;
    }
    update_interruption(now);
    const auto* leader = now.leader();
    if (leader != nullptr && leader->observed_at && leader->state == "running") {
        // The state may be as old as the request.
        last_write_at_ =
            std::max(last_write_at_,
                     std::optional(*leader->observed_at -
                                   leader->round_trip.value_or(std::chrono::microseconds(0))));
        last_primary_ = leader->name;
    }
    for (const auto& member : now.members) {
        const auto* earlier = before.find(member.name);
        if (earlier != nullptr && earlier->received_lsn &&
            member.received_lsn > earlier->received_lsn) {
            last_write_at_ = std::max(last_write_at_, earlier->observed_at);
        }
    }
}

/// PostgreSQL was restarted or the DCS was unreachable, without a leader change.
void Leadership::update_interruption(const ClusterStatus& now) {
    const auto* primary = now.find(last_primary_);
    if (primary == nullptr || !primary->observed_at || now.standby_leader) {
        return;
    }
    const bool is_writing = primary->state == "running" && now.primary == last_primary_;
    if (is_writing && std::exchange(is_interrupted_, false) && last_write_at_) {
        finished_changes_.push_back(
            {.at = *primary->observed_at,
             .from = last_primary_,
             .to = last_primary_,
             .outage = std::chrono::duration_cast<std::chrono::milliseconds>(*primary->observed_at -
                                                                             *last_write_at_)});
    }
    is_interrupted_ = is_interrupted_ || (!is_writing && now.primaries_seen.empty());
}

std::optional<WallTime> Leadership::next_leader_change(const Cluster& published,
                                                       WallTime now) const {
    const std::optional<WallTime> changed_at =
        is_changing_ ? std::optional(changes_.back().at) : std::nullopt;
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
    if (!is_changing_ || now - changes_.back().at <= k_max_promotion_time) {
        return;
    }
    if (changes_.back().from && status.is_led_by(*changes_.back().from)) {
        changes_.pop_back();
        is_changing_ = false;
        return;
    }
    finish_change(std::nullopt);
}

std::size_t Leadership::recent_failovers(WallTime now) {
    std::erase_if(failovers_, [&](WallTime at) { return now - at >= std::chrono::hours(1); });
    return failovers_.size();
}

}  // namespace console
