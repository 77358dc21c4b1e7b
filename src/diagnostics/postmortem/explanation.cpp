#include "base/text.hpp"
#include "postmortem/clues.hpp"
#include "postmortem/statements.hpp"

#include <algorithm>
#include <set>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

std::string sentence_for(Cause cause, const Outage& outage) {
    std::string text(sentence_of(cause));
    const std::size_t place = text.find("{}");
    if (place != std::string::npos) {
        text.replace(place, 2, old_leader_of(outage));
    }
    if (text.starts_with("the old")) {
        text.front() = 'T';
    }
    return text;
}

/// Patroni must renew the leader lock within `ttl`.
std::string heartbeat_gap(const Course& course, const ClusterPast& cluster) {
    const Event* demotion = nullptr;
    for (const auto find : {clue::demoted_for_dcs, clue::demoted_late_for_dcs,
                            clue::woke_without_lock, clue::woke_to_failed_renewal}) {
        demotion = demotion != nullptr ? demotion : find(course);
    }
    if (demotion == nullptr || course.heartbeat == nullptr) {
        return {};
    }
    std::set<std::string> endpoints;
    for (const Event* error : course.evidence.all(
             {Kind::dcs_error}, {course.span.begin, demotion->time}, of(course.outage.leader))) {
        if (!error->subject.empty()) {
            endpoints.insert(shown_word(error->subject));
        }
    }
    return " The last heartbeat of " + old_leader_of(course.outage) + " was " +
           std::to_string((demotion->time - course.heartbeat->time) / 1s) +
           " s before its demotion; ttl is " +
           (cluster.ttl ? std::to_string(cluster.ttl->count()) + " s now." : "30 s by default.") +
           (endpoints.empty() ? "" : " Its requests to " + joined(endpoints) + " failed.");
}

std::string failsafe_result(const Course& course, Draft& draft) {
    std::string text;
    std::set<std::string> members;
    const Span span{course.span.begin, course.outage.first_sign->time + k_slack};
    for (const Event* event : course.evidence.all(
             {Kind::failsafe_refused, Kind::failsafe_unanswered}, span, of(course.outage.leader))) {
        if (members.insert(event->subject).second) {
            text += " Failsafe mode did not help, because " + shown_word(event->subject) +
                    (event->kind == Kind::failsafe_refused ? " refused" : " did not respond to") +
                    " the request of the leader.";
            draft.cited.push_back(event);
        }
    }
    return text;
}

std::string stop_timeout(const Course& course, Draft& draft) {
    Span span{course.span.begin, course.span.end + k_lead_time};
    if (course.restart != nullptr) {
        span.end = std::min(span.end, course.restart->time);
    }
    const Event* timeout =
        course.evidence.first({Kind::stop_timeout}, span, of(course.outage.leader));
    if (timeout == nullptr || clue::unit_stopped(course) == nullptr) {
        return {};
    }
    draft.cited.push_back(timeout);
    return " The stop ran into the timeout of systemd, which then killed Patroni.";
}

std::string wait_for_candidate(const Course& course) {
    constexpr auto k_usual_election = 15s;
    const Span span{course.outage.first_sign->time, course.span.end};
    const Event* first = course.evidence.first({Kind::declines}, span);
    if (first == nullptr || !course.outage.takeover) {
        return {};
    }
    const auto waited = course.evidence.last({Kind::declines}, span)->time - first->time;
    return waited > k_usual_election ? " No member took over for " + duration_text(waited) +
                                           ", although the leader lock was free."
                                     : "";
}

std::string what_is_known(const Course& course) {
    const std::string leader = old_leader_of(course.outage);
    if (course.outage.leader.empty()) {
        return "The cause is unknown, and so is the old leader.";
    }
    if (course.trigger != nullptr && course.trigger->is(k_demotions)) {
        return "It is unknown why " + leader + " was demoted.";
    }
    return course.stop != nullptr ? "It is unknown why PostgreSQL on " + leader + " was stopped."
                                  : "It is unknown what happened to " + leader + ".";
}

std::string gap_after(const Outage& outage) {
    if (!outage.after_gap) {
        return {};
    }
    const std::string& member = outage.after_gap->member;
    return " The logs do not show what followed." +
           (member.empty() ? "" : " Later, " + shown_word(member) + " was the leader.");
}

}  // namespace

std::string old_leader_of(const Outage& outage) {
    return outage.leader.empty() ? "the old leader" : shown_word(outage.leader);
}

void explain(const Course& course, const Diagnosis& diagnosis, const ClusterPast& cluster,
             Draft& draft) {
    const Outage& outage = course.outage;
    std::vector<std::string> names;
    std::vector<std::string> sentences;
    std::string text;
    if (diagnosis.obstacle) {
        names.emplace_back(name_of(*diagnosis.obstacle));
        text = sentence_for(*diagnosis.obstacle, outage) + " ";
    }
    for (const Cause cause : diagnosis.causes) {
        sentences.push_back(sentence_for(cause, outage));
        if (std::ranges::count(names, name_of(cause)) == 0) {
            names.emplace_back(name_of(cause));
        }
    }
    if (sentences.empty()) {
        text += what_is_known(course);
    } else {
        text += (sentences.size() > 1 ? "The logs fit several causes. " : "") +
                joined(sentences, " Or: ");
    }
    text += heartbeat_gap(course, cluster);
    text += failsafe_result(course, draft);
    text += stop_timeout(course, draft);
    text += diagnosis.obstacle ? "" : wait_for_candidate(course);
    text += draft.cite(diagnosis.evidence, course.evidence);
    text += gap_after(outage);
    if (sentences.size() != 1 && draft.incident.missing.empty()) {
        text +=
            " The logs of Patroni and PostgreSQL cannot tell more. Look at those of the kernel "
            "and the DCS.";
    }
    draft.incident.explanation = std::move(text);
    if (!names.empty()) {
        draft.incident.cause = names.front();
        draft.incident.other_causes.assign(names.begin() + 1, names.end());
    }
}

}  // namespace patroni::postmortem
