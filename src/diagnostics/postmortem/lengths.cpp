#include "postmortem/clues.hpp"
#include "postmortem/statements.hpp"
#include "postmortem/stray_primary.hpp"

#include <algorithm>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

std::chrono::milliseconds between(WallTime begin, WallTime end) {
    return std::max(std::chrono::round<std::chrono::milliseconds>(end - begin), 0ms);
}

/// Returns the last event at which the old leader is known to have been a primary. Patroni logs
/// these demotions before it stops PostgreSQL.
const Event* last_sign_of_life(const Course& course) {
    const auto& takeover = course.outage.takeover;
    if (course.has_leader_changed != true && takeover && !takeover->is_dated &&
        takeover->first_sign == course.outage.first_sign) {
        return nullptr;  // Its last heartbeat can be from after the outage.
    }
    const Event* demotion =
        course.trigger != nullptr &&
                course.trigger->is({Kind::demotes_on_request, Kind::demotes_without_dcs,
                                    Kind::demotes_cluster, Kind::patroni_stop})
            ? course.trigger
            : nullptr;
    const Event* silence = course.own({Kind::postgres_silent});
    if (silence != nullptr && demotion != nullptr && is_earlier(*silence, *demotion)) {
        demotion = nullptr;  // Patroni has only assumed that it was still a primary.
    }
    const Event* found = nullptr;
    for (const Event* event :
         {course.heartbeat, course.commit, demotion, course.own({Kind::demotes_on_request})}) {
        const bool is_recent =
            event != nullptr && event->time >= course.outage.first_sign->time - k_lead_time;
        if (is_recent && (found == nullptr || event->time > found->time)) {
            found = event;
        }
    }
    return found;
}

/// True if the log of PostgreSQL does not cover the time from Patroni's reaction until the stop.
bool may_lack_earlier_stop(const Course& course) {
    const Event* trigger = course.trigger;
    return trigger != nullptr && trigger->time + k_slack < course.stop->time &&
           !course.evidence.covers(course.outage.leader, Program::postgres,
                                   {trigger->time, course.stop->time});
}

/// A crash breaks the connections of the standbys at once.
const Event* beginning_of(const Course& course) {
    if (course.stop != nullptr) {
        return may_lack_earlier_stop(course) ? last_sign_of_life(course) : course.stop;
    }
    const Event* broken = clue::found_stopped_by_running_patroni(course) != nullptr
                              ? clue::streams_broke(course)
                              : nullptr;
    return broken != nullptr ? broken : last_sign_of_life(course);
}

/// Returns the last event that shows that there was still no primary.
const Event* last_sign_of_outage(const Course& course) {
    const Event* free = course.evidence.last(k_without_leader, course.span);
    const Event* own = course.evidence.last(
        {Kind::sees_lock, Kind::in_standby_cluster},
        {course.outage.first_sign->time + k_slack, course.span.end}, of(course.outage.leader));
    const Event* last = own != nullptr && (free == nullptr || own->time > free->time) ? own : free;
    const bool is_proven =
        last != nullptr && is_watched({course.outage.first_sign->time, last->time},
                                      course.outage.leader, course.evidence);
    return is_proven ? last : nullptr;
}

bool leaves_primary(Cause cause) {
    return cause == Cause::stalled || cause == Cause::killed;
}

/// True if its PostgreSQL is known to have outlived the leader lock.
bool has_run_on(const Course& course, const Diagnosis& diagnosis) {
    const bool by_cause =
        !diagnosis.causes.empty() && std::ranges::all_of(diagnosis.causes, leaves_primary);
    return course.late_stop != nullptr ||
           (course.stop == nullptr && course.has_leader_changed == true && by_cause);
}

void measure_outage(const Course& course, const Diagnosis& diagnosis, Draft& draft) {
    Incident& incident = draft.incident;
    const auto& takeover = course.outage.takeover;
    incident.began = course.outage.first_sign->time;
    // A successor that needs no promotion has been a primary all the time, or was started by hand.
    const bool was_primary_before = course.has_leader_changed == true && takeover &&
                                    has_started_as_primary(*takeover->first_sign, course.evidence);
    if (course.is_order_unknown || was_primary_before) {
        return;
    }
    if (has_run_on(course, diagnosis)) {
        incident.began = takeover ? takeover->time() : incident.began;
        // Without commits, nothing shows that its PostgreSQL was not hung too.
        if (course.late_commit != nullptr) {
            incident.writes_down = 0ms;
            draft.cited.push_back(course.late_commit);
        }
        return;
    }
    const Event* begin = beginning_of(course);
    const Event* end = takeover ? takeover->writable : last_sign_of_outage(course);
    if (begin == nullptr) {
        return;
    }
    incident.began = begin->time;
    draft.cited.push_back(begin);
    if (!takeover && begin != course.stop) {
        return;  // It would be neither an upper nor a lower limit.
    }
    if (end == nullptr || course.outage.after_gap || end->time < begin->time - k_slack) {
        return;
    }
    draft.cited.push_back(end);
    incident.writes_down = between(begin->time, end->time);
    // The old leader can have been a primary again in a time that none of its logs covers.
    const Span down{begin->time, std::max(begin->time, end->time - k_usual_ttl)};
    const bool has_stayed_down =
        down.end == down.begin || course.has_patroni_log(down) ||
        course.evidence.covers(course.outage.leader, Program::postgres, down) ||
        (course.commit != nullptr && course.commit->time <= begin->time + k_slack);
    incident.is_estimate =
        takeover && (begin != course.stop || end->kind != Kind::ready || !has_stayed_down);
}

/// Patroni notices the end of a promotion only with its next check, a second later.
WallTime promotion_time(const Takeover& takeover) {
    if (takeover.writable == nullptr || takeover.writable->is(k_promotions)) {
        return takeover.time();
    }
    return std::max(takeover.first_sign->time, takeover.time() - k_slack);
}

void measure_two_primaries(const Course& course, const Diagnosis& diagnosis, Draft& draft) {
    const auto& takeover = course.outage.takeover;
    const bool has_died = diagnosis.causes.size() == 1 &&
                          !leaves_primary(diagnosis.causes.front()) && !course.is_order_unknown;
    if (!takeover) {
        return;
    }
    if (course.late_stop != nullptr) {
        if (takeover->is_dated) {
            draft.incident.two_primaries =
                between(promotion_time(*takeover), course.late_stop->time);
        }
        draft.cited.push_back(course.late_stop);
    } else if (course.has_leader_changed == false || course.stop != nullptr ||
               (has_died && (course.trigger != nullptr || course.restart != nullptr))) {
        draft.incident.two_primaries = 0ms;
    }
}

}  // namespace

void measure(const Course& course, const Diagnosis& diagnosis, Draft& draft) {
    draft.incident.has_ended = course.outage.takeover || course.outage.after_gap;
    measure_outage(course, diagnosis, draft);
    measure_two_primaries(course, diagnosis, draft);
}

}  // namespace patroni::postmortem
