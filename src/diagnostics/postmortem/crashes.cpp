// Crashes that the chain of leaders shows several times, or not at all.
#include "base/text.hpp"
#include "postmortem/causes.hpp"
#include "postmortem/coverage.hpp"
#include "postmortem/statements.hpp"

#include <algorithm>
#include <set>

namespace patroni::postmortem {
namespace {

bool continues_loop(const Incident& earlier, const Incident& next) {
    constexpr std::chrono::seconds k_max_uptime{60};
    const bool are_crashes =
        earlier.cause == name_of(Cause::crashed) && next.cause == earlier.cause;
    const bool has_same_leader = earlier.old_leader && earlier.old_leader == next.old_leader;
    if (!are_crashes || !has_same_leader || earlier.has_leader_changed == true ||
        !earlier.writes_down) {
        return false;
    }
    return next.began - (earlier.began + *earlier.writes_down) <= k_max_uptime;
}

/// The last crash tells how the loop has ended.
Draft crash_loop(std::span<const Draft> crashes) {
    Draft loop = crashes.back();
    Incident& incident = loop.incident;
    for (const Draft& earlier : crashes.first(crashes.size() - 1)) {
        if (incident.writes_down) {
            *incident.writes_down += *earlier.incident.writes_down;
        }
        incident.is_estimate = incident.is_estimate || earlier.incident.is_estimate;
        if (incident.missing.empty()) {
            incident.missing = earlier.incident.missing;
        }
        if (incident.wal_discarded == false && earlier.incident.wal_discarded != false) {
            incident.wal_discarded = earlier.incident.wal_discarded;
            incident.data = earlier.incident.data;
        }
    }
    const Draft& first = crashes.front();
    loop.cited.insert(loop.cited.end(), first.cited.begin(), first.cited.end());
    incident.summary += " with " + std::to_string(crashes.size()) + " crashes in " +
                        duration_text(incident.began - first.incident.began);
    incident.explanation += " The timeline has the first and the last crash.";
    incident.began = first.incident.began;
    return loop;
}

Draft stop_of_unknown_role(const Event& stop, const Evidence& evidence) {
    const bool is_crash = stop.is({Kind::crash, Kind::disk_full});
    Draft draft{{.began = stop.time,
                 .summary = "PostgreSQL on " + shown_word(stop.member) +
                            (is_crash ? " crashes" : " is stopped"),
                 .missing = missing_logs_at(evidence, stop.time)}};
    if (is_crash) {
        draft.incident.cause = name_of(Cause::crashed);
    }
    draft.incident.explanation = draft.incident.summary +
                                 ". The logs do not show whether it was the primary." +
                                 draft.cite({&stop}, evidence);
    draft.incident.data = "Unknown.";
    return draft;
}

}  // namespace

void add_stops_of_unknown_role(const Evidence& evidence, std::vector<Draft>& drafts) {
    std::set<WallTime> reported;
    for (const Draft& draft : drafts) {
        for (const Event* event : draft.cited) {
            reported.insert(event->time);
        }
    }
    for (const Event* stop : evidence.all(k_stops, {})) {
        const Span earlier{.end = stop->time + k_lead_time};
        const bool is_leader_known =
            evidence.first(k_sightings, earlier) != nullptr ||
            evidence.first({Kind::in_standby_cluster}, earlier) != nullptr ||
            evidence.first(k_promotions, {.end = stop->time}) != nullptr;
        if (is_leader_known || stops_standby(*stop, evidence)) {
            continue;
        }
        const auto next = reported.lower_bound(stop->time - k_lead_time);
        const bool is_reported = next != reported.end() && *next <= stop->time + k_lead_time;
        if (!is_reported) {
            drafts.push_back(stop_of_unknown_role(*stop, evidence));
        }
        reported.insert(stop->time);
    }
}

void join_crash_loops(std::vector<Draft>& drafts) {
    std::vector<Draft> result;
    for (auto first = drafts.begin(); first != drafts.end();) {
        auto end = first + 1;
        while (end != drafts.end() && continues_loop((end - 1)->incident, end->incident)) {
            ++end;
        }
        result.push_back(end - first > 1 ? crash_loop({first, end}) : std::move(*first));
        first = end;
    }
    drafts = std::move(result);
}

}  // namespace patroni::postmortem
