#include "postmortem/clocks.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;
using Duration = std::chrono::microseconds;
using Moments = std::vector<Event*>;  // Sorted.
using Times = std::vector<WallTime>;  // Sorted.

/// Returns how much later `time` is than the next one of `others`; nullopt if none is near.
std::optional<Duration> distance(WallTime time, const Times& others) {
    constexpr Duration k_near = k_max_clock_error;
    const auto after = std::ranges::lower_bound(others, time);
    Duration best = after != others.end() ? time - *after : -2 * k_near;
    if (after != others.begin() && time - after[-1] < -best) {
        best = time - after[-1];
    }
    return std::chrono::abs(best) <= k_near ? std::optional(best) : std::nullopt;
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
Times times_of(const Moments& events, const std::string& member, bool is_own, Kind kind) {
    Times times;
    std::map<std::string_view, std::string_view> leaders;
    for (const Event* one : events) {
        const Event& event = *one;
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

/// All standbys log the shutdown of their primary at the same moment.
bool agrees_with_another_standby(const Moments& events, const std::string& member) {
    const Times others = times_of(events, member, false, Kind::stream_ended);
    return std::ranges::any_of(times_of(events, member, true, Kind::stream_ended),
                               [&](WallTime time) {
                                   const auto lead = distance(time, others);
                                   return lead && std::chrono::abs(*lead) <= k_slack;
                               });
}

/// A late event looks like a wrong clock, so two kinds of moments must agree, and none may object.
Duration lead_of(const Moments& events, const std::string& member) {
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

/// The time of a commit is from the clock of the member that was the leader then.
bool is_on_clock_of(const Event& event, const std::string& member, const Moments& events) {
    if (event.kind != Kind::last_commit) {
        return event.member == member;
    }
    std::string_view leader;
    for (const Event* one : events) {
        if (one->member == event.member && one->time > event.time) {
            break;
        }
        leader = one->member == event.member && !one->holder().empty() ? one->holder() : leader;
    }
    return leader == member;
}

}  // namespace

std::map<std::string, std::chrono::seconds> align_clocks(std::vector<Log>& logs) {
    std::set<std::string> members;
    Moments moments;
    for (Log& log : logs) {
        members.insert(log.member);
        for (Event& event : log.events) {
            if (std::ranges::any_of(k_moments, [&](const Moment& moment) {
                    return event.is({moment.one, moment.other});
                })) {
                moments.push_back(&event);
            }
        }
    }
    std::map<std::string, std::chrono::seconds> corrected;
    for (const std::string& member : members) {
        std::ranges::stable_sort(moments, {}, &Event::time);
        const Duration lead = lead_of(moments, member);
        if (lead == 0s || agrees_with_another_standby(moments, member)) {
            continue;
        }
        corrected[member] = std::chrono::round<std::chrono::seconds>(lead);
        for (Log& log : logs) {
            for (Event& event : log.events) {
                event.time -= is_on_clock_of(event, member, moments) ? lead : 0s;
            }
        }
    }
    return corrected;
}

}  // namespace patroni::postmortem
