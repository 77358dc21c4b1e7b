#include "routing/announced_stops.hpp"

#include <algorithm>

namespace patroni::routing {
namespace {

/// A primary stops within this time after its scheduled time, or not at all.
constexpr std::chrono::seconds k_stop_time{5};
/// Times further away would overflow the clock of the event loop.
constexpr std::chrono::hours k_max_distance{24 * 365};

}  // namespace

void AnnouncedStops::set_clock(WallTime clock, Time now) {
    clock_ = {clock, now};
}

void AnnouncedStops::set_plans(const std::set<Plan>& plans, std::chrono::seconds loop_wait,
                               Time now) {
    for (const Plan& plan : plans) {
        const auto distance = plan.at - clock_.wall;
        if (distance < k_max_distance && distance > -k_max_distance &&
            options_.before > std::chrono::milliseconds(0)) {
            stops_.try_emplace(plan);
        }
    }
    for (auto& [plan, stop] : stops_) {
        stop.is_deleted = !plans.contains(plan);
        stop.was_cancelled = stop.is_deleted && (stop.was_cancelled || now < time_of(plan));
    }
    std::erase_if(stops_, [&](const auto& entry) {
        const auto& [plan, stop] = entry;
        const bool may_still_happen =
            stop.phase != Stop::Phase::over && now > time_of(plan) - loop_wait;
        return stop.is_deleted && !may_still_happen;
    });
}

void AnnouncedStops::on_member_status(std::string_view member, const MemberStatus& status) {
    const auto& started = status.postmaster_start_time;
    if (status.state != "running" || !started) {
        return;
    }
    for (auto& [plan, stop] : stops_) {
        stop.has_restarted =
            stop.has_restarted || (plan.member == member && started->time >= plan.at);
    }
}

void AnnouncedStops::update(std::string_view leader, Time now) {
    for (auto& [plan, stop] : stops_) {
        update_stop(plan, stop, leader, now);
        if (stop.phase != Stop::Phase::holding) {
            continue;
        }
        const Time since = held_since_.try_emplace(plan.member, now).first->second;
        const Time end = since + options_.before + options_.limit;
        stop.next_update = std::min(stop.next_update, end);
        if (now >= end) {
            stop.phase = Stop::Phase::over;
            stop.next_update = Time::max();
        }
    }
    std::erase_if(held_since_, [&](const auto& entry) { return reason(entry.first).empty(); });
}

void AnnouncedStops::update_stop(const Plan& plan, Stop& stop, std::string_view leader,
                                 Time now) const {
    const Time at = time_of(plan);
    const Time end = at + options_.limit;
    stop.next_update = stop.phase == Stop::Phase::over ? Time::max() : at - options_.before;
    if (stop.phase == Stop::Phase::over || now < stop.next_update) {
        return;
    }
    stop.phase = Stop::Phase::holding;
    const bool is_leader = leader == plan.member;
    stop.had_no_leader = stop.had_no_leader || (now >= at && leader.empty());
    const bool is_complete = plan.is_restart
                                 ? stop.has_restarted || (stop.had_no_leader && is_leader)
                                 : !leader.empty() && (stop.had_no_leader || !is_leader);
    // Patroni deletes the plan of a switchover when the next leader has acquired the lock, or when
    // it refuses. It deletes the plan of a restart before the restart, and a synchronous standby
    // continues until the leader no longer needs it.
    const bool may_be_refused =
        stop.is_deleted && !stop.had_no_leader && (!plan.is_restart || is_leader);
    // If a switchover was cancelled too late, nothing shows whether Patroni performs it: before the
    // stop it waits for a checkpoint, which can take long.
    const Time refused_at = plan.is_restart ? at + k_stop_time : stop.was_cancelled ? end : at;
    if (is_complete || (may_be_refused && now >= refused_at) || now >= end) {
        stop.phase = Stop::Phase::over;
        stop.next_update = Time::max();
        return;
    }
    stop.next_update = now < at ? at : may_be_refused ? refused_at : end;
}

std::optional<AnnouncedStops::Time> AnnouncedStops::due() const {
    Time next = Time::max();
    for (const auto& [plan, stop] : stops_) {
        next = std::min(next, stop.next_update);
    }
    return next == Time::max() ? std::nullopt : std::optional(next);
}

std::string AnnouncedStops::reason(std::string_view member) const {
    for (const auto& [plan, stop] : stops_) {
        if (plan.member == member && stop.phase == Stop::Phase::holding) {
            return (plan.is_restart ? "a restart is announced for "
                                    : "a switchover is announced for ") +
                   to_iso(plan.at);
        }
    }
    return {};
}

std::optional<Probe> AnnouncedStops::probe() const {
    for (const auto& [plan, stop] : stops_) {
        const Time at = time_of(plan);
        const bool has_begun = stop.next_update > at;
        if (plan.is_restart && stop.phase == Stop::Phase::holding && has_begun) {
            return Probe{plan.member, ProbeReason::promotion, at};
        }
    }
    return std::nullopt;
}

}  // namespace patroni::routing
