// The clues in the logs of the old leader.
#include "postmortem/clues.hpp"

#include <algorithm>

namespace patroni::postmortem::clue {
namespace {

/// Returns the trigger if it is one of these, and PostgreSQL had not stopped before.
const Event* trigger_of_stop(const Course& course, Kinds kinds) {
    return is_not_after(course.trigger, course.stop) && course.trigger->is(kinds) ? course.trigger
                                                                                  : nullptr;
}

/// Returns the first reaction of a Patroni that has lost its lock, before or after the takeover.
const Event* reaction(const Course& course) {
    const Event* event = course.trigger != nullptr ? course.trigger : course.own_later(k_demotions);
    const bool is_of_same_patroni = event != nullptr && !is_not_after(course.restart, event);
    return is_of_same_patroni && is_not_after(event, course.stop) ? event : nullptr;
}

const Event* dcs_error_before(const Event& event, const Course& course) {
    return course.evidence.first({Kind::dcs_error, Kind::dcs_lost}, {course.span.begin, event.time},
                                 of(course.outage.leader));
}

/// Patroni has logged no heartbeat for longer than the lock can last, and has not been restarted.
bool follows_silence(const Event& event, const Course& course) {
    return course.heartbeat != nullptr && event.time - course.heartbeat->time > k_min_ttl &&
           course.evidence.first({Kind::patroni_start, Kind::config_loaded},
                                 {course.heartbeat->time + k_slack, event.time},
                                 of(course.outage.leader)) == nullptr;
}

/// Returns its demotion for lack of the DCS, whenever it was.
const Event* loss_of_dcs(const Course& course) {
    const Event* event = reaction(course);
    if (event != nullptr && event->is({Kind::demotes_without_dcs, Kind::demoted_without_dcs})) {
        return event;
    }
    if (event != nullptr && event->is({Kind::lock_not_renewed, Kind::demotes_without_lock}) &&
        dcs_error_before(*event, course) != nullptr) {
        return event;
    }
    // At the level WARNING, only this error precedes the shutdown.
    const Event* stop = course.stop != nullptr ? course.stop : course.late_stop;
    if (stop == nullptr || stop->kind != Kind::shutdown || is_not_after(course.trigger, stop)) {
        return nullptr;
    }
    const WallTime since = std::max(stop->time - k_usual_loop, course.outage.previous_end);
    return course.evidence.first({Kind::dcs_lost}, {since, stop->time + k_slack},
                                 of(course.outage.leader));
}

/// A leader that only lacks the DCS demotes itself before its lock expires.
bool is_late(const Event& demotion, const Course& course) {
    return demotion.time > course.span.end || demotion.kind == Kind::demotes_without_lock ||
           api_silent_before_stop(course) != nullptr;
}

/// True if Patroni was running when it logged this, and its start would be in the log.
bool has_run_until(const Event& event, const Course& course) {
    return !is_not_after(course.restart, &event) &&
           course.has_patroni_log({event.time - k_slack, event.time}) &&
           course.evidence.first({Kind::config_loaded}, {event.time - k_usual_loop, event.time},
                                 of(course.outage.leader)) == nullptr;
}

}  // namespace

const Event* container_out_of_memory(const Course& course) {
    // Kubernetes has whole seconds.
    return course.evidence.first({Kind::out_of_memory},
                                 {course.span.begin - k_slack, course.span.end},
                                 of(course.outage.leader));
}

const Event* disk_full(const Course& course) {
    const Event* full = course.own({Kind::disk_full});
    return is_not_after(full, course.stop) ? full : nullptr;
}

const Event* crash(const Course& course) {
    const bool has_crashed = course.stop != nullptr && course.stop->kind == Kind::crash;
    return has_crashed ? course.stop : nullptr;
}

const Event* unit_stopped(const Course& course) {
    const bool is_timeout = course.trigger != nullptr && course.trigger->kind == Kind::stop_timeout;
    return is_timeout ? course.trigger : trigger_of_stop(course, {Kind::patroni_stop});
}

const Event* unit_failed(const Course& course) {
    return trigger_of_stop(course, {Kind::patroni_killed});
}

const Event* demoted_on_request(const Course& course) {
    const bool is_request =
        course.trigger != nullptr &&
        course.trigger->is({Kind::switchover, Kind::manual_failover, Kind::demotes_on_request});
    return is_request ? course.trigger : nullptr;
}

const Event* demoted_with_cluster(const Course& course) {
    // An earlier failure of its Patroni may have left PostgreSQL running until then.
    if (const Event* demotion = course.own({Kind::demotes_cluster});
        is_not_after(demotion, course.stop) &&
        (demotion == course.trigger || course.stop != nullptr)) {
        return demotion;
    }
    if (course.outage.first_sign->kind == Kind::in_standby_cluster) {
        return course.outage.first_sign;
    }
    // Before version 4.1, Patroni logs nothing before it stops PostgreSQL for that.
    const WallTime failure = course.outage.first_sign->time;
    const Event* standby = course.evidence.first(
        {Kind::in_standby_cluster}, {std::max(failure - k_usual_loop, course.outage.previous_end),
                                     std::max(failure + k_usual_loop, course.span.end)});
    if (standby == nullptr ||
        (course.trigger != nullptr && is_earlier(*course.trigger, *standby))) {
        return nullptr;
    }
    const bool has_kept_lock =
        standby->time <= failure + k_usual_ttl &&
        course.evidence.first(k_without_leader, {failure, standby->time}) == nullptr;
    return standby->time <= failure + k_usual_loop || has_kept_lock ? standby : nullptr;
}

const Event* demoted_for_dcs(const Course& course) {
    const Event* loss = loss_of_dcs(course);
    return loss != nullptr && !is_late(*loss, course) ? loss : nullptr;
}

const Event* demoted_late_for_dcs(const Course& course) {
    const Event* loss = loss_of_dcs(course);
    return loss != nullptr && is_late(*loss, course) ? loss : nullptr;
}

const Event* demoted_for_another_reason(const Course& course) {
    return crash(course) == nullptr ? trigger_of_stop(course, {Kind::demotes_otherwise}) : nullptr;
}

const Event* woke_without_lock(const Course& course) {
    const Event* event = reaction(course);
    return event != nullptr && event->kind == Kind::demotes_without_lock &&
                   follows_silence(*event, course)
               ? event
               : nullptr;
}

const Event* woke_to_failed_renewal(const Course& course) {
    const Event* event = reaction(course);
    return event != nullptr && event->kind == Kind::lock_not_renewed &&
                   follows_silence(*event, course)
               ? event
               : nullptr;
}

const Event* renewal_failed(const Course& course) {
    const Event* event = reaction(course);
    return event != nullptr && event->kind == Kind::lock_not_renewed ? event : nullptr;
}

const Event* start_failed(const Course& course) {
    return course.stop != nullptr && course.stop->kind == Kind::shutdown
               ? course.own({Kind::start_failed})
               : nullptr;
}

const Event* restarted_by_patroni(const Course& course) {
    if (course.trigger != nullptr) {
        return course.trigger->kind == Kind::restarts ? course.trigger : nullptr;
    }
    // After any other stop, it first logs that PostgreSQL is not running.
    const Event* start = course.evidence.first(
        {Kind::starts_postgres, Kind::leads},
        {course.outage.first_sign->time, course.span.end + k_usual_ttl}, of(course.outage.leader));
    const bool is_in_place = course.has_leader_changed == false &&
                             course.own({Kind::promoted, Kind::promoting}) == nullptr;
    if (!is_in_place || clean_shutdown(course) == nullptr || start == nullptr ||
        !course.has_patroni_log({course.stop->time, start->time})) {
        return nullptr;
    }
    return start;
}

const Event* found_stopped_by_running_patroni(const Course& course) {
    const Event* found = course.trigger;
    if (found == nullptr || found->kind != Kind::postgres_down || !has_run_until(*found, course)) {
        return nullptr;
    }
    // An excerpt can begin after the start of Patroni.
    return course.heartbeat != nullptr ||
                   course.has_patroni_log({found->time - k_usual_ttl, found->time})
               ? found
               : nullptr;
}

/// If the lock cannot have expired, someone has taken or removed it.
const Event* ran_on_as_primary(const Course& course) {
    return lock_was_released(course) == nullptr ? course.late_stop : nullptr;
}

/// The start is the next thing after the heartbeat.
const Event* patroni_started_again(const Course& course) {
    const Event* restart = course.restart;
    if (restart == nullptr || course.heartbeat == nullptr) {
        return nullptr;
    }
    const Event* earlier = course.evidence.first(
        {Kind::sees_lock, Kind::lock_free, Kind::follows, Kind::dcs_lost, Kind::postgres_down},
        {course.heartbeat->time + k_slack, restart->time - k_slack}, of(course.outage.leader));
    return earlier == nullptr ? restart : nullptr;
}

const Event* both_programs_had_ended(const Course& course) {
    const Event* recovery = course.own({Kind::recovers, Kind::unclean});
    return course.trigger == course.restart && patroni_started_again(course) != nullptr &&
                   course.stop == nullptr
               ? recovery
               : nullptr;
}

const Event* new_patroni_found_primary(const Course& course) {
    if (course.restart == nullptr) {
        return nullptr;
    }
    const Event* next = course.evidence.first(
        {Kind::demotes_without_lock, Kind::postgres_down, Kind::follows},
        {course.restart->time, course.restart->time + k_usual_ttl}, of(course.outage.leader));
    return next != nullptr && next->kind == Kind::demotes_without_lock &&
                   patroni_started_again(course) != nullptr
               ? next
               : nullptr;
}

const Event* clean_shutdown(const Course& course) {
    return course.stop != nullptr && course.stop->kind == Kind::shutdown ? course.stop : nullptr;
}

const Event* stop_without_demotion(const Course& course) {
    const Event* stop = course.stop;
    if (stop == nullptr || course.heartbeat == nullptr || course.own(k_demotions) != nullptr) {
        return nullptr;
    }
    return course.has_patroni_log({course.heartbeat->time, stop->time + k_slack}) ? stop : nullptr;
}

const Event* crash_recovery_followed(const Course& course) {
    const Event* start = course.evidence.first(
        {Kind::recovers, Kind::unclean, Kind::was_shut_down, Kind::streaming, Kind::follows},
        {course.outage.first_sign->time, course.aftermath.end}, of(course.outage.leader));
    return start != nullptr && start->is({Kind::recovers, Kind::unclean}) && course.stop == nullptr
               ? start
               : nullptr;
}

}  // namespace patroni::postmortem::clue
