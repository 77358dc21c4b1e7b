// Crashes that the chain of leaders shows several times, or not at all.
#include "base/text.hpp"
#include "postmortem/causes.hpp"
#include "postmortem/coverage.hpp"
#include "postmortem/statements.hpp"

#include <algorithm>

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

}  // namespace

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
