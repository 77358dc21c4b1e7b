#include "postmortem/copies.hpp"

#include "postmortem/outage.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

class CopyFinder {
public:
    explicit CopyFinder(const std::vector<Log>& logs) : evidence_(logs) {
        for (const Event& event : evidence_.events()) {
            if (evidence_.logs()[event.log].program == Program::postgres) {
                holders_[event.fingerprint].insert(event.member);
            }
        }
    }

    const std::set<std::string>& members() const { return evidence_.members(); }

    /// Returns the last start of the member that follows copied records; nullptr without one. A
    /// copy replaces the whole directory, so all earlier records are copies.
    const Event* last_start_after_copy(const std::string& member) const {
        const auto starts =
            evidence_.all({Kind::interrupted, Kind::restored, Kind::standby}, {}, of(member));
        const auto found = std::find_if(starts.rbegin(), starts.rend(),
                                        [&](const Event* start) { return follows_copy(*start); });
        return found != starts.rend() ? *found : nullptr;
    }

    /// Returns the time at which the member got other data last; nullptr without such an event.
    const Event* last_replacement(const std::string& member) const {
        return evidence_.last({Kind::rewound, Kind::copied}, {}, of(member));
    }

    /// True if the last records before this event show a running server that was another member.
    bool follows_copy(const Event& start) const {
        const Event* before =
            evidence_.last({Kind::ready, Kind::promoting, Kind::standby, Kind::shutdown, Kind::halt,
                            Kind::shut_down, Kind::crash, Kind::streaming},
                           {.end = start.time - 1us}, of(start.member));
        // A base backup can also come from a replica.
        if (before != nullptr && before->kind == Kind::streaming) {
            return is_shared(*before) &&
                   evidence_.first({Kind::copied}, {before->time, start.time + k_slack},
                                   of(start.member)) != nullptr;
        }
        if (before == nullptr || before->kind != Kind::ready) {
            return false;
        }
        return (is_shared(*before) || has_got_other_data(*before, start) ||
                begins_with_backup(start)) &&
               !has_led_since(*before, start.time);
    }

private:
    bool is_shared(const Event& record) const { return holders_.at(record.fingerprint).size() > 1; }

    /// A record that is later than the copy is no part of it.
    bool has_got_other_data(const Event& record, const Event& start) const {
        constexpr auto k_start_after_copy = 10min;
        Span span = around(start.time, k_start_after_copy);
        span.begin = std::max(span.begin, record.time - k_slack);
        return evidence_.first({Kind::rewound, Kind::copied, Kind::restored}, span,
                               of(start.member)) != nullptr;
    }

    /// Before version 15, PostgreSQL has no line for a base backup. But after a crash of a primary,
    /// it also logs that it was not properly shut down.
    bool begins_with_backup(const Event& start) const {
        const Span soon{start.time - k_slack, start.time + k_slack};
        const Whose own = of(start.member);
        return evidence_.first({Kind::interrupted}, soon, own) != nullptr &&
               evidence_.first({Kind::standby}, soon, own) != nullptr &&
               evidence_.first({Kind::unclean}, soon, own) == nullptr &&
               (evidence_.first({Kind::streaming}, soon, own) != nullptr ||
                evidence_.covers(start.member, Program::postgres, {start.time, soon.end}));
    }

    /// A leader that wakes up ends its old HA loop, and only then sees that it has lost the lock.
    bool is_from_before_stall(const Event& sighting) const {
        return evidence_.first({Kind::demotes_without_lock},
                               {sighting.time, sighting.time + k_slack},
                               of(sighting.member)) != nullptr;
    }

    /// True if Patroni confirms this primary, or if the log lacks the promotion of its successor.
    /// A copy from that successor would have it.
    bool has_led_since(const Event& ready, WallTime until) const {
        const Span since{ready.time - k_slack, until};
        const auto sightings = evidence_.all({Kind::leads, Kind::follows, Kind::sees_lock}, since);
        if (std::ranges::any_of(sightings, [&](const Event* one) {
                return one->holder() == ready.member && !is_from_before_stall(*one) &&
                       !is_unconfirmed_own_lock(*one, evidence_) &&
                       one->time > ready.time + (one->member == ready.member ? 0s : k_slack);
            })) {
            return true;
        }
        if (evidence_.first({Kind::promoted}, since, of(ready.member)) != nullptr) {
            return true;
        }
        return evidence_.first({Kind::ready, Kind::promoted}, {ready.time + k_slack, until},
                               besides(ready.member)) != nullptr;
    }

    Evidence evidence_;
    std::map<std::size_t, std::set<std::string>> holders_;  ///< By fingerprint.
};

}  // namespace

std::vector<std::string> remove_copies(std::vector<Log>& logs) {
    const CopyFinder finder(logs);
    std::vector<std::string> members;
    for (const std::string& member : finder.members()) {
        const Event* start = finder.last_start_after_copy(member);
        // The logs can end before PostgreSQL has started with the new data.
        if (const Event* replaced = finder.last_replacement(member);
            start == nullptr && replaced != nullptr && finder.follows_copy(*replaced)) {
            start = replaced;
        }
        if (start == nullptr) {
            continue;
        }
        members.push_back(member);
        for (Log& log : logs) {
            if (log.member == member && log.program == Program::postgres) {
                std::erase_if(log.events,
                              [&](const Event& event) { return event.time < start->time; });
            }
        }
    }
    return members;
}

}  // namespace patroni::postmortem
