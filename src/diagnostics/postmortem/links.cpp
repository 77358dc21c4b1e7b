// What connects one leader with the next.
#include "postmortem/outage.hpp"

#include <algorithm>
#include <map>
#include <ranges>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

/// A promotion can have much WAL to replay.
constexpr auto k_slow_promotion = 10min;

/// Returns when PostgreSQL logged that it accepts writes; nullptr if that line is missing.
const Event* ready_after(const Event& sign, const std::string& member, const Evidence& evidence) {
    const Span soon{sign.time - k_slack, sign.time + k_usual_ttl};
    const bool is_promoting = evidence.first({Kind::promoting}, soon, of(member)) != nullptr;
    const Event* ready = evidence.first(
        {Kind::ready}, {soon.begin, is_promoting ? sign.time + k_slow_promotion : soon.end},
        of(member));
    if (ready == nullptr || evidence.first(k_promotions, {sign.time + k_slack, ready->time},
                                           besides(member)) != nullptr) {
        return nullptr;
    }
    return evidence.first(k_stops, {sign.time + k_slack, ready->time}, of(member)) == nullptr
               ? ready
               : nullptr;
}

/// Returns where a Patroni first reports a higher timeline than any just before; nullptr if none
/// does.
const Event* report_of_next_timeline(Span span, const Evidence& evidence) {
    static constexpr Kinds k_reports = {Kind::on_timeline, Kind::leader_timeline};
    std::int64_t before = 0;
    for (const Event* report : evidence.all(k_reports, {span.begin - k_usual_ttl, span.end})) {
        if (report->time < span.begin) {
            before = std::max(before, report->timeline);
        } else if (before > 0 && report->timeline > before) {
            return report;
        }
    }
    return nullptr;
}

/// Without that line, the others show the promotion a little later.
const Event* shown_writable(const Event& sign, const std::string& member,
                            const Evidence& evidence) {
    Span soon{sign.time, sign.time + k_usual_ttl};
    if (const Event* next =
            evidence.first(k_promotions, {sign.time + k_slack, soon.end}, besides(member))) {
        soon.end = next->time - k_slack;
    }
    if (const Event* stop = evidence.first(k_stops, {sign.time + k_slack, soon.end}, of(member))) {
        soon.end = stop->time;
    }
    if (const Event* demotion = evidence.first(k_demotions, soon, of(member))) {
        soon.end = demotion->time;
    }
    for (const Event* sighting : evidence.all(k_sightings, {sign.time + k_echo, soon.end})) {
        if (sighting->holder() != member && !member.empty()) {
            soon.end = std::min(soon.end, sighting->time - k_slack);
        }
    }
    if (evidence.first({Kind::promoting}, around(sign.time), of(member)) != nullptr &&
        evidence.covers(member, Program::postgres, soon)) {
        return nullptr;  // The promotion hangs.
    }
    const Event* timeline = evidence.first({Kind::in_history, Kind::new_timeline}, soon);
    const Event* heartbeat = evidence.first({Kind::leads}, soon, of(member));
    if (timeline != nullptr && (heartbeat == nullptr || timeline->time < heartbeat->time)) {
        return timeline;
    }
    if (heartbeat != nullptr) {
        return heartbeat;
    }
    // An old leader that stops only after the sign must not seem to have stopped before the
    // promotion.
    const Event* report = report_of_next_timeline(soon, evidence);
    if (report != nullptr &&
        evidence.first({Kind::shutdown, Kind::halt, Kind::demotes_without_lock},
                       {sign.time, report->time}, besides(member)) == nullptr) {
        return report;
    }
    return sign.is({Kind::promoted, Kind::promoting}) ? nullptr : &sign;
}

/// True if the log of its PostgreSQL has a stop, and no later start as a primary until that time.
bool is_no_primary_since_stop(std::string_view member, WallTime time, const Evidence& evidence) {
    const Event* stop = evidence.last(k_stops, {.end = time}, of(member));
    if (stop == nullptr) {
        return false;
    }
    const Span since{stop->time, time + k_slack};
    return evidence.covers(member, Program::postgres, since) &&
           evidence.first(k_promotions, since, of(member)) == nullptr;
}

/// Returns who has begun the timeline that a standby switches to; empty if it is unknown.
std::string author_of(const Event& new_timeline, const Evidence& evidence) {
    // A member does not switch to its own timeline.
    if (const Event* promotion =
            evidence.first(k_promotions, around(new_timeline.time), besides(new_timeline.member))) {
        return promotion->member;
    }
    Span soon{new_timeline.time + k_slack, new_timeline.time + k_echo};
    for (const Event* later : evidence.all({Kind::new_timeline}, {new_timeline.time, soon.end})) {
        if (later->timeline > new_timeline.timeline) {
            soon.end = std::min(soon.end, later->time - k_slack);
        }
    }
    for (const std::string& member : evidence.members()) {
        const Event* sighting = evidence.first_or_run(k_sightings, soon, member);
        if (sighting != nullptr && sighting->holder() != new_timeline.member &&
            !is_no_primary_since_stop(sighting->holder(), new_timeline.time, evidence)) {
            return std::string(sighting->holder());
        }
    }
    return {};
}

std::int64_t timeline_of(const Takeover& takeover, const Evidence& evidence) {
    const Span own{takeover.first_sign->time - k_slack, takeover.time() + k_slack};
    if (const Event* begun =
            evidence.first({Kind::selects_timeline, Kind::in_history}, own, of(takeover.member))) {
        return begun->timeline;
    }
    if (takeover.first_sign->kind == Kind::ready) {
        return 0;
    }
    const Event* rival =
        evidence.first(k_promotions, {takeover.time(), own.end}, besides(takeover.member));
    const Event* next = rival != nullptr ? rival : evidence.first(k_promotions, {.begin = own.end});
    const WallTime until =
        std::min(own.end + k_lead_time, next != nullptr ? next->time - k_slack : WallTime::max());
    const Event* seen = evidence.first({Kind::new_timeline, Kind::diverged, Kind::leader_timeline},
                                       {own.begin, until});
    return seen != nullptr ? seen->timeline : 0;
}

bool has_restart(const std::string& member, Span span, const Evidence& evidence) {
    return evidence.first({Kind::patroni_start, Kind::config_loaded, Kind::standby}, span,
                          of(member)) != nullptr;
}

/// Patroni logs the end of a demotion only after the shutdown, which can wait for lost standbys.
bool has_begun_before(const Event& demotion, WallTime time, const Evidence& evidence) {
    const Event* last = evidence.last({Kind::demotes_without_dcs, Kind::leads, Kind::promoted},
                                      {.end = demotion.time}, of(demotion.member));
    return last != nullptr && last->kind == Kind::demotes_without_dcs && last->time < time;
}

}  // namespace

Takeover takeover_at(const Event& sign, std::string member, const Evidence& evidence) {
    Takeover takeover{member.empty() ? author_of(sign, evidence) : std::move(member), &sign};
    const Event* ready =
        sign.kind == Kind::ready ? &sign : ready_after(sign, takeover.member, evidence);
    takeover.writable = ready != nullptr ? ready : shown_writable(sign, takeover.member, evidence);
    takeover.is_dated =
        evidence.first(k_promotions, {sign.time - k_slack, takeover.time() + k_slack},
                       of(takeover.member)) != nullptr;
    takeover.timeline = timeline_of(takeover, evidence);
    return takeover;
}

bool is_watched(Span span, const std::string& leader, const Evidence& evidence) {
    if (span.end - span.begin <= k_max_unwatched) {
        return true;
    }
    // A running Patroni logs each leader, and a running standby each timeline. That of the old
    // leader can have stalled.
    const Span inner{span.begin + k_usual_ttl, span.end - k_usual_ttl};
    return std::ranges::any_of(evidence.members(), [&](const std::string& member) {
        if (member == leader) {
            return evidence.covers(member, Program::patroni, inner) &&
                   !evidence.silence_of(member, span);
        }
        return (evidence.covers(member, Program::patroni, inner) ||
                evidence.covers(member, Program::postgres, inner)) &&
               !has_restart(member, {inner.begin, span.end}, evidence);
    });
}

bool has_later_timeline(Span span, std::int64_t timeline, const Evidence& evidence) {
    const Event* last =
        evidence.last({Kind::new_timeline}, {span.begin + k_echo, span.end - k_echo});
    return last != nullptr && last->timeline > timeline;
}

bool has_stopped(const std::string& leader, Span span, const Evidence& evidence) {
    return evidence.first(k_stops, span, of(leader)) != nullptr ||
           evidence.first(
               {Kind::postgres_down, Kind::demotes_without_dcs, Kind::demoted_without_dcs}, span,
               of(leader)) != nullptr;
}

const Event* resumed_stream(Span since_failure, const std::string& leader,
                            const Evidence& evidence) {
    const WallTime same_second = std::chrono::floor<std::chrono::seconds>(since_failure.begin);
    return evidence.first({Kind::streaming}, {same_second, since_failure.end - k_slack},
                          besides(leader));
}

bool is_one_failure(Span held, const std::string& leader, const Evidence& evidence) {
    const Event* stream = resumed_stream(held, leader, evidence);
    if (stream == nullptr && held.end - held.begin <= k_usual_ttl) {
        return true;
    }
    const WallTime last_renewal = held.end - k_usual_ttl;
    const Span running{held.begin,
                       stream != nullptr ? std::max(last_renewal, stream->time) : last_renewal};
    return evidence.covers(leader, Program::patroni, running) ||
           evidence.covers(leader, Program::postgres, running);
}

bool is_unconfirmed_own_lock(const Event& sighting, const Evidence& evidence) {
    return sighting.kind == Kind::sees_lock && sighting.holder() == sighting.member &&
           evidence.first_or_run({Kind::promoted, Kind::leads, Kind::in_standby_cluster},
                                 around(sighting.time, k_usual_loop), sighting.member) == nullptr;
}

bool is_of_cancelled_promotion(const Event& event, const Evidence& evidence) {
    const std::string_view holder =
        event.kind == Kind::promoted ? std::string_view(event.member) : event.holder();
    const Span soon{event.time - k_slack, event.time + k_lead_time};
    const Event* result = evidence.first(
        {Kind::promotion_cancelled, Kind::promoting, Kind::ready, Kind::leads}, soon, of(holder));
    return result != nullptr && result->kind == Kind::promotion_cancelled;
}

bool keeps_lock(const std::string& leader, WallTime time, const Evidence& evidence) {
    const Span later{time + k_slack, time + k_echo};
    return evidence.first_or_run({Kind::leads}, {time - k_echo, time}, leader) != nullptr &&
           evidence.first_or_run({Kind::leads}, later, leader) != nullptr &&
           evidence.first(k_promotions, {time, later.end}, of(leader)) == nullptr &&
           evidence.first(k_demotions, around(time, k_echo), of(leader)) == nullptr;
}

bool is_denied_by_holder(const Event& sighting, WallTime since, const Evidence& evidence) {
    const std::string holder(sighting.holder());
    const Span possible{since, sighting.time + k_usual_ttl};
    return evidence.covers(holder, Program::patroni, {since, sighting.time + k_slack}) &&
           evidence.first(k_promotions, possible, of(holder)) == nullptr &&
           evidence.first({Kind::leads}, possible, of(holder)) == nullptr;
}

bool is_retracted(const Event& sighting, const Evidence& evidence) {
    const auto later =
        evidence.all(k_sightings, {sighting.time, sighting.time + k_slack}, of(sighting.member));
    return std::ranges::any_of(later, [&](const Event* one) {
        return is_earlier(sighting, *one) && one->holder() != sighting.holder();
    });
}

bool may_be_catching_up(const Event& event, const Evidence& evidence) {
    const Whose own = of(event.member);
    const Event* start =
        evidence.last({Kind::standby}, {event.time - k_lead_time, event.time}, own);
    if (start == nullptr) {
        return false;
    }
    // Its Patroni would show a change itself.
    return evidence.covers(event.member, Program::patroni, around(event.time)) ||
           evidence.first({Kind::streaming}, {start->time, event.time - k_usual_ttl}, own) ==
               nullptr;
}

bool is_of_other_site(const Event& new_timeline, const Evidence& evidence) {
    const Event* next = evidence.first({Kind::leads, Kind::follows, Kind::in_standby_cluster},
                                       {new_timeline.time, new_timeline.time + k_usual_ttl});
    return next != nullptr && next->kind == Kind::in_standby_cluster;
}

bool is_of_standby_leader(const Event& sighting, const Evidence& evidence) {
    return sighting.kind == Kind::sees_lock &&
           evidence.first({Kind::in_standby_cluster}, {sighting.time, sighting.time + k_slack},
                          of(sighting.member)) != nullptr;
}

bool ends_standby_cluster(const Event& event, const Evidence& evidence) {
    if (event.kind != Kind::follows) {
        return event.is(k_promotions) || event.kind == Kind::leads;
    }
    // A member also logs that while a new standby leader has not yet published its role.
    const Span soon{event.time, event.time + k_usual_ttl};
    return evidence.covers(event.member, Program::patroni, soon) &&
           evidence.first(k_promotions, soon) == nullptr &&
           evidence.first({Kind::in_standby_cluster}, soon, of(event.member)) == nullptr;
}

bool was_standby_cluster_until(const Event& event, const Evidence& evidence) {
    const Event* last = evidence.last({Kind::in_standby_cluster}, {.end = event.time});
    return last != nullptr &&
           (event.time - last->time <= k_usual_ttl ||
            evidence.covers(event.member, Program::patroni, {last->time, event.time}));
}

bool stops_postgres_too(const Event& event, const Evidence& evidence) {
    if (event.kind != Kind::patroni_stop) {
        return false;
    }
    const Whose own = of(event.member);
    if (evidence.first({Kind::leaves_postgres}, around(event.time, k_echo), own) != nullptr) {
        return false;
    }
    const Event* next =
        evidence.first({Kind::leads, Kind::shut_down, Kind::postgres_down, Kind::promoted},
                       {event.time + k_slack, event.time + k_lead_time}, own);
    return next == nullptr || next->kind != Kind::leads;
}

bool stops_standby(const Event& stop, const Evidence& evidence) {
    const Event* role = evidence.last({Kind::standby, Kind::streaming, Kind::new_timeline,
                                       Kind::promoting, Kind::promoted, Kind::ready, Kind::leads},
                                      {.end = stop.time}, of(stop.member));
    if (role != nullptr && role->is({Kind::standby, Kind::streaming, Kind::new_timeline}) &&
        is_earlier(*role, stop) &&
        evidence.covers(stop.member, Program::postgres, {role->time, stop.time})) {
        return true;
    }
    // Before it enters standby mode, a former primary logs how it has stopped.
    const Event* start = evidence.first(
        {Kind::standby, Kind::was_shut_down, Kind::interrupted, Kind::unclean, Kind::restored},
        {stop.time, stop.time + k_lead_time}, of(stop.member));
    return start != nullptr && start->kind == Kind::standby &&
           evidence.covers(stop.member, Program::postgres, {stop.time, start->time});
}

bool stops_primary(const Event& stop, const Evidence& evidence) {
    if (stop.is(k_demotions) ||
        evidence.first(k_demotions, around(stop.time), of(stop.member)) != nullptr) {
        return true;
    }
    const Event* lock = evidence.first({Kind::sees_lock}, around(stop.time), of(stop.member));
    if (stop.kind == Kind::postgres_down && lock != nullptr && lock->holder() == stop.member) {
        return true;
    }
    if (stop.is(k_stops) && stops_standby(stop, evidence)) {
        return false;
    }
    const Event* next = evidence.first({Kind::ready, Kind::was_shut_down, Kind::unclean,
                                        Kind::standby, Kind::promoting, Kind::streaming},
                                       {stop.time, stop.time + k_lead_time}, of(stop.member));
    if (next != nullptr && next->is({Kind::ready, Kind::was_shut_down, Kind::unclean}) &&
        stop.kind != Kind::postgres_down) {
        return true;
    }
    return stop.is(k_stops) &&
           evidence.first({Kind::stream_ended, Kind::stream_broken}, around(stop.time),
                          besides(stop.member)) != nullptr &&
           evidence.first({Kind::promoted, Kind::promoting, Kind::new_timeline},
                          {stop.time, stop.time + k_lead_time}) != nullptr;
}

bool has_followed_another(const Outage& outage, const Takeover& takeover,
                          const Evidence& evidence) {
    const Span between{outage.first_sign->time + k_slack, takeover.first_sign->time - k_slack};
    const Event* stream = evidence.last({Kind::streaming}, between, of(outage.leader));
    return stream != nullptr && stream->timeline > outage.timeline;
}

std::string former_primary(const Outage& outage, const Evidence& evidence) {
    constexpr auto k_late_demotion = 10min;
    const Takeover& takeover = *outage.takeover;
    const Event* next =
        evidence.first({Kind::promoted, Kind::promoting}, {.begin = takeover.time() + k_slack});
    const Span span{std::max(outage.first_sign->time - k_lead_time, outage.previous_end),
                    std::min(takeover.time() + k_late_demotion,
                             next != nullptr ? next->time : WallTime::max())};
    const Event* demotion = evidence.first(k_demotions, span, besides(takeover.member));
    if (takeover.member.empty()) {
        return {};
    }
    if (demotion != nullptr && !has_begun_before(*demotion, outage.previous_end, evidence)) {
        return demotion->member;
    }
    // A former primary that has followed no server since its start was the last leader.
    const Event* last = evidence.last({Kind::was_shut_down, Kind::recovers, Kind::unclean,
                                       Kind::streaming, Kind::follows, Kind::new_timeline},
                                      {span.begin, takeover.time()}, of(takeover.member));
    return last != nullptr && last->is({Kind::was_shut_down, Kind::recovers, Kind::unclean})
               ? takeover.member
               : "";
}

void link_with_later_ones(std::vector<Outage>& outages) {
    WallTime next_begin = WallTime::max();
    std::map<std::string, WallTime> next_takeovers;
    for (Outage& outage : outages | std::views::reverse) {
        outage.next_begin = next_begin;
        if (const auto again = next_takeovers.find(outage.leader); again != next_takeovers.end()) {
            outage.leads_again = again->second;
        }
        if (outage.type == Outage::Type::failure && outage.takeover) {
            next_begin = outage.first_sign->time;
            next_takeovers[outage.takeover->member] = outage.takeover->first_sign->time;
        }
    }
}

std::optional<bool> Outage::has_leader_changed(const Evidence& evidence) const {
    // In a gap of the logs, the old leader can have come back first.
    if (!takeover || leader.empty()) {
        return std::nullopt;
    }
    if (takeover->member.empty()) {  // A member does not switch to its own timeline.
        const bool follows =
            evidence.first({Kind::new_timeline, Kind::diverged}, around(takeover->time(), k_echo),
                           of(leader)) != nullptr;
        return follows ? std::optional(true) : std::nullopt;
    }
    return takeover->member != leader;
}

}  // namespace patroni::postmortem
