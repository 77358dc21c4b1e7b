#include "postmortem/course.hpp"

#include <algorithm>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

/// After one of these, the PostgreSQL that was the primary no longer runs.
constexpr Kinds k_new_starts = {Kind::standby,       Kind::interrupted, Kind::restored,
                                Kind::was_shut_down, Kind::unclean,     Kind::recovers,
                                Kind::streaming};

Span span_of(const Course& course) {
    const Outage& outage = course.outage;
    WallTime begin = std::max(outage.first_sign->time - k_lead_time,
                              std::min(outage.previous_end + k_slack, outage.first_sign->time));
    if (course.heartbeat != nullptr) {
        begin = std::max(begin, course.heartbeat->time);
    }
    if (outage.takeover) {
        const Event* end = outage.takeover->writable;
        return {begin, (end != nullptr ? end : outage.takeover->first_sign)->latest_time()};
    }
    if (outage.after_gap) {
        const Span unseen{
            outage.first_sign->time,
            std::min(outage.first_sign->time + k_max_unwatched, outage.after_gap->time())};
        const Event* stream = resumed_stream(unseen, outage.leader, course.evidence);
        return {begin,
                stream != nullptr ? std::max(stream->time, unseen.begin + k_slack) : unseen.end};
    }
    return {begin, course.evidence.events().back().time};
}

/// Before versions 3.3.9, 4.0.8 and 4.1.1, Patroni has no line for its start. But it loads its
/// configuration, which a running one does directly after a heartbeat.
const Event* restart_of(const Course& course) {
    const Span since{course.span.begin, course.aftermath.end};
    const Whose leader = of(course.outage.leader);
    const Event* start = course.evidence.first({Kind::patroni_start}, since, leader);
    const Event* loaded =
        course.evidence.first({Kind::config_loaded}, {since.begin + k_slack, since.end}, leader);
    if (loaded == nullptr || is_not_after(start, loaded)) {
        return start;
    }
    // A Patroni that wakes up also loads the changes that it has missed, after its first HA loop.
    const Event* demotion =
        course.evidence.first(k_demotions, {loaded->time - k_slack, loaded->time}, leader);
    if (demotion != nullptr && is_earlier(*demotion, *loaded)) {
        return start;
    }
    const Event* next = course.evidence.first(
        {Kind::leads, Kind::follows, Kind::postgres_down, Kind::demotes_without_lock},
        {loaded->time, loaded->time + k_usual_loop}, leader);
    return next != nullptr && next->is({Kind::postgres_down, Kind::demotes_without_lock}) ? loaded
                                                                                          : start;
}

/// Returns the first stop, unless it is that of a later start.
const Event* first_stop(const Course& course) {
    const Span since{course.span.begin - k_slack, course.aftermath.end};
    const Event* stop = course.evidence.first(
        k_stops, {std::max(since.begin, course.outage.previous_end), since.end},
        of(course.outage.leader));
    if (stop == nullptr) {
        return nullptr;
    }
    const Event* demoted = course.own({Kind::demoted_without_dcs});
    if (demoted != nullptr && demoted->latest_time() < stop->time) {
        return nullptr;
    }
    const Event* start = course.evidence.first(k_new_starts, {course.span.begin, stop->time},
                                               of(course.outage.leader));
    return start != nullptr && is_earlier(*start, *stop) ? nullptr : stop;
}

/// A leader that stops by itself does so while its lock is still valid.
bool may_follow_takeover(const Event& stop, const Course& course) {
    const Whose leader = of(course.outage.leader);
    if (!course.outage.takeover || course.outage.takeover->is_dated ||
        course.has_leader_changed == false) {
        return false;
    }
    const Span before{course.span.begin, stop.time + k_slack};
    if (const Event* demotion = course.evidence.first(k_demotions, before, leader)) {
        const bool has_dcs_trouble =
            course.evidence.first({Kind::dcs_error, Kind::dcs_lost}, before, leader) != nullptr;
        return demotion->kind == Kind::demotes_without_lock ||
               (demotion->kind == Kind::lock_not_renewed && !has_dcs_trouble);
    }
    return stop.kind == Kind::halt ||
           (course.heartbeat != nullptr && stop.time - course.heartbeat->time > k_usual_ttl &&
            course.has_patroni_log({course.heartbeat->time, stop.time}));
}

/// True if the member that has sent the query may be cut off itself: another member reaches that
/// host, or its query to the next leader fails too.
bool is_of_isolated_member(const Event& query, const Course& course) {
    if (query.kind != Kind::api_unreachable) {
        return false;
    }
    const auto reached = course.evidence.all({Kind::api_refused, Kind::api_responds},
                                             around(query.time), besides(query.member));
    if (std::ranges::count(reached, query.subject, &Event::subject) > 0) {
        return true;
    }
    if (course.has_leader_changed != true) {
        return false;
    }
    const auto failed =
        course.evidence.all({Kind::api_unreachable}, around(query.time), of(query.member));
    return std::ranges::count(failed, course.outage.takeover->member, &Event::subject) > 0;
}

const Event* query_of(const Course& course) {
    // An answer after a restart is about another process.
    const WallTime end = course.restart != nullptr ? std::min(course.restart->time, course.span.end)
                                                   : course.span.end;
    for (const Event* query : course.evidence.all(
             {Kind::api_responds, Kind::api_unreachable, Kind::api_refused, Kind::api_silent},
             {course.span.begin, end})) {
        if (query->subject == course.outage.leader &&
            query->time >= course.outage.first_sign->time - k_usual_loop &&
            !is_of_isolated_member(*query, course)) {
            return query;
        }
    }
    return nullptr;
}

/// Returns the latest time at which the election can have begun.
WallTime election_time(const Course& course) {
    constexpr auto k_request_timeout = 2s;
    WallTime time = course.outage.takeover->first_sign->latest_time();
    if (const Event* free = course.evidence.first(
            k_without_leader, {course.outage.first_sign->time, course.span.end})) {
        time = std::min(time, free->latest_time());
    }
    if (course.query != nullptr) {
        const bool has_waited = course.query->is({Kind::api_silent, Kind::api_unreachable});
        time = std::min(time, course.query->latest_time() - (has_waited ? k_request_timeout : 0s));
    }
    return time;
}

/// A leader that stops needs longer than this to release its lock.
constexpr auto k_least_handover = 500ms;
/// In a longer time without a commit, PostgreSQL may have been hung.
constexpr auto k_recent_commit = 5s;

bool has_recent_commit(const Course& course, std::chrono::microseconds limit) {
    return course.commit != nullptr && course.commit->time >= election_time(course) - limit &&
           course.evidence.first({Kind::stream_ended, Kind::stream_broken},
                                 {course.commit->time - k_slack, course.span.end}) == nullptr;
}

/// A stop after the takeover counts only if no start can be missing before it.
const Event* late_stop_of(const Event* stop, const Course& course) {
    const Outage& outage = course.outage;
    const Event* demotion =
        course.own_later({Kind::demotes_without_lock, Kind::demotes_without_dcs});
    if (demotion != nullptr &&
        course.evidence.first(k_new_starts, {course.span.begin, demotion->time},
                              of(outage.leader)) != nullptr) {
        return nullptr;
    }
    const bool is_same_patroni = demotion != nullptr && !is_not_after(course.restart, demotion) &&
                                 course.has_patroni_log({course.span.end, demotion->time});
    const bool is_demoted = demotion != nullptr || (stop != nullptr && stop->kind == Kind::halt);
    const bool is_proven =
        is_same_patroni || (is_demoted && has_recent_commit(course, k_recent_commit)) ||
        (stop != nullptr &&
         course.evidence.covers(outage.leader, Program::postgres, {course.span.end, stop->time}));
    if (!is_proven) {
        return nullptr;
    }
    return is_not_after(stop, demotion) ? stop : demotion;
}

const Event* trigger_of(const Course& course) {
    const Span span{std::max(course.span.begin - 1s, course.outage.previous_end), course.span.end};
    const Whose leader = of(course.outage.leader);
    const Event* first = course.evidence.first(k_demotions, {course.span.begin, span.end}, leader);
    for (const Event* other :
         {course.evidence.first({Kind::patroni_stop, Kind::stop_timeout, Kind::patroni_killed},
                                span, leader),
          course.own({Kind::postgres_down, Kind::restarts}), course.restart}) {
        if (other != nullptr && span.contains(other->time) &&
            (first == nullptr || is_earlier(*other, *first))) {
            first = other;
        }
    }
    return first;
}

/// A diverged member also logs that it follows a leader, and streams on its old timeline.
const Event* rejoin_of(const Course& course) {
    if (!course.outage.takeover || course.has_leader_changed != true) {
        return nullptr;
    }
    const std::int64_t timeline = course.outage.takeover->timeline;
    const Span since{course.outage.takeover->first_sign->time - k_slack, course.aftermath.end};
    for (const Event* event :
         course.evidence.all({Kind::new_timeline, Kind::streaming, Kind::on_timeline}, since,
                             of(course.outage.leader))) {
        if (event->kind == Kind::new_timeline || (timeline > 0 && event->timeline >= timeline)) {
            return event;
        }
    }
    return nullptr;
}

}  // namespace

Course::Course(const Outage& one, const Evidence& logs)
    : outage(one), evidence(logs), has_leader_changed(one.has_leader_changed(logs)) {
    const Whose leader = of(outage.leader);
    heartbeat = evidence.last({Kind::leads, Kind::failsafe_holds},
                              {outage.previous_end, outage.first_sign->time - 1us}, leader);
    span = span_of(*this);
    const Event* again = evidence.first({Kind::promoted, Kind::promoting, Kind::ready},
                                        {.begin = span.end + 1us}, leader);
    aftermath = {
        span.end,
        std::min(again != nullptr ? again->time : WallTime::max(), outage.leads_again) - 1us};
    if (has_leader_changed == false) {
        aftermath.end = aftermath.begin;
    }
    restart = restart_of(*this);
    rejoin = rejoin_of(*this);
    trigger = trigger_of(*this);
    query = query_of(*this);
    standby_cluster = evidence.first({Kind::demotes_cluster, Kind::in_standby_cluster},
                                     {outage.first_sign->time - k_slack, span.end});
    if (outage.takeover && has_leader_changed != false && standby_cluster == nullptr) {
        commit = evidence.last({Kind::last_commit}, {outage.previous_end, span.end},
                               of(outage.takeover->member));
    }
    const Event* any_stop = first_stop(*this);
    if (any_stop != nullptr && any_stop->time <= span.end) {
        // After the request for a smart shutdown, open sessions can still commit.
        const bool has_committed_since = any_stop->kind == Kind::shutdown && commit != nullptr &&
                                         commit->time > any_stop->time + k_slack &&
                                         own({Kind::shut_down}) == nullptr;
        is_order_unknown = has_committed_since || may_follow_takeover(*any_stop, *this);
        stop = is_order_unknown ? nullptr : any_stop;
        return;
    }
    if (outage.takeover && has_leader_changed == true && own({Kind::postgres_down}) == nullptr &&
        own(k_demotions) == nullptr) {
        late_stop = late_stop_of(any_stop, *this);
    }
    const bool has_run_on =
        late_stop != nullptr || (trigger != nullptr && trigger->kind == Kind::patroni_killed);
    if (commit != nullptr &&
        has_recent_commit(*this, has_run_on ? k_recent_commit : k_least_handover)) {
        late_commit = commit;
    }
}

}  // namespace patroni::postmortem
