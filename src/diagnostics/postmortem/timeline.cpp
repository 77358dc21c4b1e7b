#include "base/text.hpp"
#include "postmortem/statements.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::postmortem {
namespace {

/// Of the old leader, until it has come back.
constexpr Kinds k_own_story = {Kind::switchover,
                               Kind::manual_failover,
                               Kind::demotes_on_request,
                               Kind::demotes_cluster,
                               Kind::demotes_without_dcs,
                               Kind::lock_not_renewed,
                               Kind::demotes_without_lock,

                               Kind::restarts,
                               Kind::patroni_start,
                               Kind::patroni_stop,
                               Kind::patroni_killed,
                               Kind::out_of_memory,
                               Kind::shutdown,
                               Kind::halt,
                               Kind::crash,
                               Kind::disk_full,
                               Kind::start_failed,
                               Kind::recovers,
                               Kind::unclean,
                               Kind::rewound,
                               Kind::removes_data,
                               Kind::copied};
/// Of the old leader, until the takeover.
constexpr Kinds k_own_trouble = {Kind::dcs_error, Kind::dcs_lost, Kind::postgres_down,
                                 Kind::promoted};
constexpr Kinds k_story_of_others = {Kind::dcs_lost, Kind::declines, Kind::lags,
                                     Kind::paused,   Kind::promoted, Kind::promotion_cancelled};

std::string place_of(const Event& event, const Evidence& evidence) {
    const std::string& file = evidence.logs()[event.log].file;
    return shown_word(event.member) + " " +
           escape_untrusted(file.substr(file.rfind('/') + 1), 100) +
           (event.line == 0 ? "" : ":" + std::to_string(event.line));
}

void sort_and_deduplicate(std::vector<const Event*>& events) {
    std::erase(events, nullptr);
    std::ranges::stable_sort(
        events, [](const Event* one, const Event* other) { return is_earlier(*one, *other); });
    std::set<const Event*> seen;
    std::erase_if(events, [&](const Event* event) { return !seen.insert(event).second; });
}

}  // namespace

std::string Draft::cite(std::vector<const Event*> events, const Evidence& evidence) {
    sort_and_deduplicate(events);
    cited.insert(cited.end(), events.begin(), events.end());
    if (events.empty()) {
        return {};
    }
    return " Evidence: " +
           joined(events, ", ", [&](const Event* event) { return place_of(*event, evidence); }) +
           ".";
}

void add_story(const Course& course, Draft& draft) {
    const Evidence& evidence = course.evidence;
    const Outage& outage = course.outage;
    std::set<std::pair<bool, std::string>> shown;
    for (const Event* event : draft.cited) {
        shown.emplace(event->member == outage.leader, description_of(*event));
    }
    const auto add = [&](const Event* event) {
        if (event != nullptr &&
            shown.emplace(event->member == outage.leader, description_of(*event)).second) {
            draft.cited.push_back(event);
        }
    };
    const Event* back = course.standby_cluster != nullptr
                            ? course.evidence.first({Kind::in_standby_cluster}, course.span)
                            : course.own_later({Kind::rewound, Kind::follows});
    const Span until_back{course.span.begin, back != nullptr ? back->time : course.span.end};
    add(course.heartbeat != nullptr && course.span.contains(course.heartbeat->time)
            ? course.heartbeat
            : nullptr);
    std::ranges::for_each(evidence.all(k_own_story, until_back, of(outage.leader)), add);
    for (const Kind kind : k_own_trouble) {
        add(course.own({kind}));
    }
    for (const Kind kind : k_story_of_others) {
        add(course.others({kind}));
    }
    add(evidence.last(
        {Kind::switchover_request, Kind::failover_request},
        {std::max(outage.first_sign->time - k_usual_ttl, outage.previous_end), course.span.end}));
    add(course.trigger);
    add(course.query);
    add(course.commit != nullptr && course.commit->time >= outage.first_sign->time - k_lead_time
            ? course.commit
            : nullptr);
    add(outage.first_sign);
    if (outage.takeover) {
        add(outage.takeover->writable != nullptr ? outage.takeover->writable
                                                 : outage.takeover->first_sign);
    }
}

Incident finish(Draft draft, const Evidence& evidence) {
    sort_and_deduplicate(draft.cited);
    for (const Event* event : draft.cited) {
        if (std::string text = description_of(*event); !text.empty()) {
            draft.incident.timeline.push_back({event->time, event->member, std::move(text),
                                               evidence.logs()[event->log].file, event->line});
        }
    }
    return std::move(draft.incident);
}

}  // namespace patroni::postmortem
