// The clues in the logs of the other members.
#include "postmortem/clues.hpp"

#include <algorithm>
#include <set>

namespace patroni::postmortem::clue {
namespace {

const Event* query_with(const Course& course, Kind kind) {
    return course.query != nullptr && course.query->kind == kind ? course.query : nullptr;
}

/// What one member tells about the DCS when the leader failed. Both can be nullptr.
struct DcsWitness {
    const Event* loss = nullptr;
    const Event* use = nullptr;
};

/// True if the member had the DCS again for a whole HA loop before the failure. In failsafe mode, a
/// leader outlasts the loss of the DCS.
bool had_dcs_again_before(WallTime failure, const std::string& member, const Evidence& evidence) {
    const Event* loss = evidence.last({Kind::dcs_lost}, around(failure, k_usual_ttl), of(member));
    return loss != nullptr && loss->time < failure &&
           evidence.first({Kind::follows}, {loss->time, failure - k_usual_loop}, of(member)) !=
               nullptr;
}

std::set<std::string> failed_endpoints(const std::string& member, Span span,
                                       const Evidence& evidence) {
    std::set<std::string> endpoints;
    for (const Event* error : evidence.all({Kind::dcs_error}, span, of(member))) {
        endpoints.insert(error->subject);
    }
    endpoints.erase("");
    return endpoints;
}

/// With etcd v3, a replica keeps logging heartbeats from its cache. It has lost the DCS too if each
/// node that failed for the leader still fails for it after the demotion.
bool has_lost_same_nodes(const std::string& member, Span after, const Course& course) {
    const auto of_leader = failed_endpoints(course.outage.leader, course.span, course.evidence);
    const auto own = failed_endpoints(member, after, course.evidence);
    return of_leader.size() > 1 && std::ranges::includes(own, of_leader);
}

/// A heartbeat can have the view of an HA loop that began before the DCS failed. So an error that
/// follows within `ttl` outweighs it.
DcsWitness witness_of(const std::string& member, const Course& course) {
    const Evidence& evidence = course.evidence;
    const WallTime failure = course.outage.first_sign->time;
    Span span{std::max(course.span.begin, failure - k_usual_ttl),
              std::min(failure + k_usual_ttl, course.span.end + k_usual_loop)};
    // The new leader had the DCS when it took the lock. Its later errors are another failure, such
    // as the election of etcd when a node returns.
    if (const auto& takeover = course.outage.takeover; takeover && takeover->member == member) {
        span.end = std::min(span.end, takeover->first_sign->latest_time());
    }
    if (const Event* loss = evidence.first_or_run({Kind::dcs_lost}, span, member)) {
        return {.loss = had_dcs_again_before(failure, member, evidence) ? nullptr : loss};
    }
    if (const Span after{failure, span.end}; has_lost_same_nodes(member, after, course)) {
        return {.loss = evidence.first({Kind::dcs_error}, after, of(member))};
    }
    const bool has_errors = evidence.first({Kind::dcs_error}, {failure - k_usual_loop, span.end},
                                           of(member)) != nullptr;
    const bool is_restarted =
        evidence.first({Kind::patroni_start, Kind::config_loaded}, span, of(member)) != nullptr;
    const WallTime until = std::min(failure + k_usual_loop + k_slack, course.span.end);
    const Event* use = evidence.first_or_run(
        {Kind::follows, Kind::sees_lock, Kind::promoted, Kind::declines}, {failure, until}, member);
    if (use == nullptr || is_restarted || (has_errors && course.has_leader_changed != true)) {
        return {};
    }
    return {.use = evidence.covers(member, Program::patroni,
                                   {failure - k_usual_loop, std::min(span.end, course.span.end)})
                       ? use
                       : nullptr};
}

/// Returns the last request for a leader change before the old leader gave up.
const Event* last_request(const Course& course) {
    const WallTime failure = course.outage.first_sign->time;
    const Span before{std::max(failure - k_usual_ttl, course.outage.previous_end),
                      failure + k_slack};
    return course.evidence.last({Kind::switchover_request, Kind::failover_request}, before);
}

/// The end of a stream that was resumed before the outage belongs to something else.
bool has_resumed(const Event& end, const Course& course) {
    return course.evidence.first({Kind::streaming},
                                 {end.time, course.outage.first_sign->time - k_slack},
                                 of(end.member)) != nullptr;
}

/// A cascading replica also loses its stream if the replica that sends it stops.
bool may_be_of_cascade(const Event& end, const Course& course) {
    const Evidence& evidence = course.evidence;
    return std::ranges::any_of(evidence.members(), [&](const std::string& member) {
        const bool has_lost_stream_too =
            evidence.first({end.kind}, around(end.time), of(member)) != nullptr;
        if (member == course.outage.leader || has_lost_stream_too) {
            return false;
        }
        return evidence.first(k_stops, around(end.time), of(member)) != nullptr ||
               evidence.first(
                   {Kind::postgres_down, Kind::restarts, Kind::patroni_start, Kind::interrupted},
                   {end.time, end.time + k_usual_ttl}, of(member)) != nullptr;
    });
}

/// Returns the first such end of a stream from the old leader.
const Event* end_of_direct_stream(Kind kind, Span span, const Course& course) {
    for (const Event* end : course.evidence.all({kind}, span, besides(course.outage.leader))) {
        if (!may_be_of_cascade(*end, course)) {
            return end;
        }
    }
    return nullptr;
}

bool is_requested(const Course& course) {
    return demoted_on_request(course) != nullptr || election_on_request(course) != nullptr;
}

/// A pause or a lag hinders only a failover that was due.
bool was_failover_due(const Course& course) {
    return !is_requested(course) && demoted_for_dcs(course) == nullptr &&
           demoted_with_cluster(course) == nullptr;
}

}  // namespace

/// Patroni responds slowly while its PostgreSQL is down, so a later timeout tells nothing.
const Event* api_silent_before_stop(const Course& course) {
    const Event* query = query_with(course, Kind::api_silent);
    const bool is_before = query != nullptr &&
                           (course.stop == nullptr || query->time < course.stop->time) &&
                           (course.trigger == nullptr || query->time < course.trigger->time);
    return is_before ? query : nullptr;
}

const Event* api_unreachable(const Course& course) {
    return query_with(course, Kind::api_unreachable);
}

const Event* api_refused(const Course& course) {
    return query_with(course, Kind::api_refused);
}

const Event* api_responded(const Course& course) {
    return query_with(course, Kind::api_responds);
}

const Event* commits_until_election(const Course& course) {
    return course.late_commit;
}

const Event* others_lost_dcs(const Course& course) {
    if (course.outage.leader.empty()) {
        return nullptr;  // One of them can be the old leader.
    }
    const bool had_stopped = course.trigger != nullptr ? course.trigger->kind == Kind::postgres_down
                                                       : crash_recovery_followed(course) != nullptr;
    if (had_stopped) {
        return nullptr;  // PostgreSQL had stopped before Patroni could demote it.
    }
    const Event* loss = nullptr;
    for (const std::string& member : course.evidence.members()) {
        const DcsWitness witness =
            member != course.outage.leader ? witness_of(member, course) : DcsWitness();
        const bool has_taken_over = course.outage.takeover &&
                                    course.outage.takeover->member == member &&
                                    member != course.outage.leader;
        if (witness.use != nullptr || (has_taken_over && witness.loss == nullptr)) {
            return nullptr;
        }
        loss = loss != nullptr ? loss : witness.loss;
    }
    // A new leader without a log may have had the DCS all the time.
    const bool has_unseen_successor =
        course.has_leader_changed == true && course.outage.takeover &&
        !course.evidence.members().contains(course.outage.takeover->member);
    return has_unseen_successor ? nullptr : loss;
}

const Event* another_had_dcs(const Course& course) {
    for (const std::string& member : course.evidence.members()) {
        if (const Event* use =
                member != course.outage.leader ? witness_of(member, course).use : nullptr) {
            return use;
        }
    }
    return nullptr;
}

const Event* streams_ended_cleanly(const Course& course) {
    const Event* ended = end_of_direct_stream(Kind::stream_ended, course.span, course);
    const bool is_before_takeover =
        ended != nullptr &&
        (!course.outage.takeover || ended->time <= course.outage.takeover->first_sign->time);
    return is_before_takeover && !has_resumed(*ended, course) ? ended : nullptr;
}

const Event* streams_broke(const Course& course) {
    const Event& sign = *course.outage.first_sign;
    const Span before{std::max(course.span.begin, sign.time - k_usual_ttl - k_usual_loop),
                      sign.latest_time()};
    const Event* broken = end_of_direct_stream(Kind::stream_broken, before, course);
    return broken != nullptr && !has_resumed(*broken, course) ? broken : nullptr;
}

const Event* replicated_until_stop(const Course& course) {
    if (course.stop == nullptr) {
        return streams_ended_cleanly(course);
    }
    if (course.commit != nullptr && course.commit->time >= course.stop->time - k_slack) {
        return course.commit;
    }
    // A shutdown waits for its standbys, so a later end can follow the repair of the network.
    return end_of_direct_stream(Kind::stream_ended, around(course.stop->time), course);
}

/// A lock lasts for at least `k_min_ttl` after a heartbeat. Only Consul can end it sooner, if the
/// host is unreachable.
const Event* lock_was_released(const Course& course) {
    const auto& takeover = course.outage.takeover;
    if (course.has_leader_changed != true || !takeover || course.heartbeat == nullptr ||
        api_unreachable(course) != nullptr) {
        return nullptr;
    }
    return takeover->first_sign->time - course.heartbeat->time < k_min_ttl - k_slack
               ? takeover->first_sign
               : nullptr;
}

/// People also request a failover after the leader has failed. Then its Patroni does not respond.
const Event* election_on_request(const Course& course) {
    const bool has_failed = course.query != nullptr && course.query->kind != Kind::api_responds;
    const Event* election = course.others({Kind::honors_request});
    const Event* request = last_request(course);
    if (has_failed || election == nullptr || course.others({Kind::paused, Kind::lags}) != nullptr) {
        return nullptr;
    }
    return request != nullptr && request->time <= course.outage.first_sign->time ? election
                                                                                 : nullptr;
}

/// After a request, the new leader logs that it removes the failover key.
const Event* election_without_request(const Course& course) {
    if (course.has_leader_changed != true || !course.outage.takeover) {
        return nullptr;
    }
    const Event* promoted =
        course.evidence.first({Kind::promoted}, {course.span.begin, course.span.end + k_slack},
                              of(course.outage.takeover->member));
    if (promoted == nullptr ||
        course.evidence.first({Kind::honors_request}, around(promoted->time, k_usual_loop)) !=
            nullptr) {
        return nullptr;
    }
    return promoted;
}

/// Before version 3.2, Patroni calls each requested change a manual failover.
const Event* last_request_was_switchover(const Course& course) {
    if (const Event* own = course.evidence.first(
            {Kind::switchover}, {course.span.begin, course.span.end + k_usual_loop},
            of(course.outage.leader))) {
        return own;
    }
    const Event* request = last_request(course);
    return request != nullptr && request->kind == Kind::switchover_request ? request : nullptr;
}

const Event* last_request_was_failover(const Course& course) {
    const Event* request = last_request(course);
    return request != nullptr && request->kind == Kind::failover_request ? request : nullptr;
}

const Event* another_took_over(const Course& course) {
    return course.has_leader_changed == true && course.outage.takeover
               ? course.outage.takeover->first_sign
               : nullptr;
}

/// A new timeline alone can be that of another site.
const Event* known_member_took_over(const Course& course) {
    const Event* sign = another_took_over(course);
    return sign != nullptr && !course.outage.takeover->member.empty() ? sign : nullptr;
}

const Event* cluster_paused(const Course& course) {
    return was_failover_due(course)
               ? course.evidence.first({Kind::paused},
                                       {course.outage.first_sign->time, course.span.end})
               : nullptr;
}

/// A replica that lags does not matter if another one has taken over by itself.
const Event* replicas_lagged(const Course& course) {
    const Span span{course.outage.first_sign->time, course.span.end};
    const bool is_by_hand =
        course.evidence.first({Kind::failover_request, Kind::honors_request}, span) != nullptr;
    const Event* first = course.evidence.first({Kind::lags}, span);
    if (!was_failover_due(course) || first == nullptr ||
        (course.has_leader_changed == true && !is_by_hand)) {
        return nullptr;
    }
    // In the first HA loop, a better replica may still be about to take over.
    return course.evidence.last({Kind::lags}, span)->time - first->time > k_slack ? first : nullptr;
}

}  // namespace patroni::postmortem::clue
