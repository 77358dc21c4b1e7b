#include "postmortem/clocks.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;
using Duration = std::chrono::microseconds;
using Times = std::vector<WallTime>;  // Sorted.

/// Returns how much later `time` is than the next one of `others`; nullopt if none is near.
std::optional<Duration> distance(WallTime time, const Times& others) {
    constexpr Duration k_near = 5min;
    const auto after = std::ranges::lower_bound(others, time);
    Duration best = after != others.end() ? time - *after : -2 * k_near;
    if (after != others.begin() && time - after[-1] < -best) {
        best = time - after[-1];
    }
    return std::chrono::abs(best) <= k_near ? std::optional(best) : std::nullopt;
}

struct Zone {
    Duration offset = {};
    int score = 0;
};

/// Whatever happens in a cluster appears in several logs. So the right zone is the one with which
/// most events of a log have a neighbour in the other logs.
Zone best_zone(const std::vector<Event*>& log, const Times& known) {
    constexpr std::size_t k_max_samples = 500;
    Zone best;
    for (int step = 0; step <= 2 * 14 * 4; ++step) {  // UTC first, then 15 min to each side.
        Zone zone{15min * ((step + 1) / 2) * (step % 2 == 0 ? -1 : 1)};
        for (std::size_t i = 0; i < log.size(); i += log.size() / k_max_samples + 1) {
            const auto found = distance(log[i]->time - zone.offset, known);
            zone.score += !found ? 0 : std::chrono::abs(*found) < 20s ? 3 : 1;
        }
        // One weak match can be chance, so another zone must be clearly better than UTC.
        best = zone.score > best.score + (step > 0 && best.offset == 0s ? 2 : 0) ? zone : best;
    }
    return best;
}

/// Events that two members log at the same moment, unless one of them is late.
struct Moment {
    Kind one;
    Kind other;
};
constexpr Moment k_moments[] = {{Kind::shut_down, Kind::stream_ended},
                                {Kind::crash, Kind::stream_broken},
                                {Kind::promoted, Kind::follows},
                                {Kind::reloads, Kind::reloads}};

/// Only the first heartbeat with a new leader is a moment.
Times times_of(const Events& events, const std::string& member, bool is_own, Kind kind) {
    Times times;
    std::map<std::string_view, std::string_view> leaders;
    for (const Event& event : events) {
        if ((event.member == member) != is_own || event.kind != kind) {
            continue;
        }
        auto& leader = leaders.try_emplace(event.member, event.subject).first->second;
        if (std::exchange(leader, event.subject) != event.subject || kind != Kind::follows) {
            times.push_back(event.time);
        }
    }
    return times;
}

/// A late event looks like a wrong clock, so two kinds of moments must agree, and none may object.
Duration lead_of(const Events& events, const std::string& member) {
    constexpr Duration k_tolerance = 3s;
    std::vector<std::pair<Duration, const Moment*>> leads;
    for (const Moment& moment : k_moments) {
        for (const auto& [own, theirs] :
             {std::pair(moment.one, moment.other), {moment.other, moment.one}}) {
            const Times others = times_of(events, member, false, theirs);
            for (const WallTime time : times_of(events, member, true, own)) {
                if (const auto lead = distance(time, others)) {
                    leads.emplace_back(*lead, &moment);
                }
            }
        }
    }
    std::ranges::sort(leads, {}, [](const auto& one) { return std::chrono::abs(one.first); });
    const bool is_confirmed = std::ranges::any_of(leads, [&](const auto& one) {
        return one.second != leads.front().second &&
               std::chrono::abs(one.first - leads.front().first) < k_tolerance;
    });
    return is_confirmed && std::chrono::abs(leads.front().first) > k_tolerance ? leads.front().first
                                                                               : 0s;
}

}  // namespace

bool align_zones(Events& events, std::vector<WallTime> known) {
    std::map<std::pair<std::string, bool>, std::vector<Event*>> logs;
    for (Event& event : events) {
        if (event.has_zone) {
            known.push_back(event.time);
        } else {
            logs[{event.member, is_of_postgres(event.kind)}].push_back(&event);
        }
    }
    const bool is_utc = !known.empty() || logs.empty();
    // The clearest log comes first, and then helps with the others.
    while (!logs.empty()) {
        std::ranges::sort(known);
        auto best = logs.begin();
        Zone zone;
        for (auto log = logs.begin(); log != logs.end(); ++log) {
            if (const Zone own = best_zone(log->second, known); own.score > zone.score) {
                best = log;
                zone = own;
            }
        }
        for (Event* event : best->second) {
            event->time -= zone.offset;
            known.push_back(event->time);
        }
        logs.erase(best);
    }
    std::ranges::stable_sort(events, {}, &Event::time);
    return is_utc;
}

std::map<std::string, std::chrono::seconds> align_clocks(Events& events) {
    std::set<std::string> members;
    for (const Event& event : events) {
        members.insert(event.member);
    }
    std::map<std::string, std::chrono::seconds> corrected;
    for (const std::string& member : members) {
        const Duration lead = lead_of(events, member);
        if (lead == 0s) {
            continue;
        }
        corrected[member] = std::chrono::round<std::chrono::seconds>(lead);
        for (Event& event : events) {
            // The time of a commit is from the clock of another member.
            event.time -= event.member == member && event.kind != Kind::last_commit ? lead : 0s;
        }
        std::ranges::stable_sort(events, {}, &Event::time);
    }
    return corrected;
}

}  // namespace patroni::postmortem
