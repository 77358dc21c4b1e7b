#include "postmortem/clocks.hpp"
#include "postmortem/log_time.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <tuple>
#include <utility>

namespace patroni::postmortem {
namespace {

using namespace std::chrono_literals;

/// Events of one sort happen within seconds of each other. Those of unrelated incidents rarely
/// differ by a multiple of 15 minutes that exactly.
enum class Sort : std::uint8_t { stop, election, reload, dcs_trouble, own_start, none };

constexpr auto k_same_moment = 5s;

Sort sort_of(const Event& event) {
    if (event.is({Kind::switchover, Kind::manual_failover, Kind::demotes_on_request,
                  Kind::demotes_cluster, Kind::demotes_without_dcs, Kind::demotes_without_lock,
                  Kind::demotes_otherwise, Kind::patroni_stop, Kind::postgres_down, Kind::shutdown,
                  Kind::halt, Kind::crash, Kind::stream_ended, Kind::stream_broken})) {
        return Sort::stop;
    }
    if (event.is({Kind::promoted, Kind::promoting, Kind::in_history, Kind::new_timeline,
                  Kind::lock_free, Kind::declines, Kind::lags, Kind::paused, Kind::honors_request,
                  Kind::api_responds, Kind::api_unreachable, Kind::api_refused, Kind::api_silent,
                  Kind::leader_timeline})) {
        return Sort::election;
    }
    if (event.is({Kind::reloads, Kind::reloaded})) {
        return Sort::reload;
    }
    if (event.is({Kind::dcs_error, Kind::dcs_lost})) {
        return Sort::dcs_trouble;
    }
    if (event.is({Kind::starts_postgres, Kind::standby, Kind::interrupted, Kind::was_shut_down})) {
        return Sort::own_start;
    }
    return Sort::none;
}

struct Mark {
    Sort sort;
    WallTime time;
};

/// The times without a zone that one program has logged for one member.
struct Clock {
    std::string member;
    bool is_of_postgres = false;
    std::vector<Event*> events = {};  ///< The oldest first.
    std::chrono::minutes offset{0};
};

/// The first heartbeat with a new leader belongs to an election.
std::vector<Mark> marks_of(std::span<Event* const> events) {
    std::vector<Mark> marks;
    std::string_view leader;
    for (const Event* event : events) {
        const std::string_view holder = event->kind == Kind::leads ? "" : event->holder();
        const bool has_changed = !holder.empty() && !leader.empty() && holder != leader;
        leader = holder.empty() ? leader : holder;
        if (const Sort sort = has_changed ? Sort::election : sort_of(*event); sort != Sort::none) {
            marks.push_back({sort, event->time});
        }
    }
    return marks;
}

/// The times that are on the common scale.
class Anchors {
public:
    void add(const std::string& member, std::span<Event* const> events) {
        for (const Mark& mark : marks_of(events)) {
            times_for(mark.sort, member).push_back(mark.time);
        }
        for (const Event* event : {events.front(), events.back()}) {
            edges_.push_back(event);
        }
        span_ = {std::min(span_.begin, events.front()->time),
                 std::max(span_.end, events.back()->time)};
    }

    void sort() {
        for (auto& [key, times] : times_) {
            std::ranges::sort(times);
        }
    }

    bool empty() const { return edges_.empty(); }

    /// Counts the marks that have a neighbour with this offset.
    int score(const std::string& member, std::span<const Mark> marks,
              std::chrono::minutes offset) const {
        constexpr std::size_t k_max_samples = 200;
        int count = 0;
        for (std::size_t i = 0; i < marks.size(); i += marks.size() / k_max_samples + 1) {
            const auto times = times_.find(key_of(marks[i].sort, member));
            if (times == times_.end()) {
                continue;
            }
            const auto next =
                std::ranges::lower_bound(times->second, marks[i].time - offset - k_same_moment);
            count += next != times->second.end() && *next <= marks[i].time - offset + k_same_moment
                         ? 1
                         : 0;
        }
        return count;
    }

    /// Logs that were cut for the same period begin and end with heartbeats that name one leader.
    std::optional<std::chrono::minutes> offset_by_edge(const Event& own) const {
        for (const Event* other : edges_) {
            const auto offset = std::chrono::round<ZoneStep>(own.time - other->time);
            if (!own.holder().empty() && own.holder() == other->holder() &&
                std::chrono::abs(offset) <= k_max_zone &&
                std::chrono::abs(own.time - offset - other->time) <= k_usual_loop) {
                return offset;
            }
        }
        return std::nullopt;
    }

    bool overlaps(const Clock& clock, std::chrono::minutes offset) const {
        constexpr auto k_near = 5min;
        return clock.events.front()->time - offset <= span_.end + k_near &&
               clock.events.back()->time - offset >= span_.begin - k_near;
    }

private:
    using Key = std::pair<Sort, std::string>;

    static Key key_of(Sort sort, const std::string& member) {
        return {sort, sort == Sort::own_start ? member : ""};
    }
    std::vector<WallTime>& times_for(Sort sort, const std::string& member) {
        return times_[key_of(sort, member)];
    }

    std::map<Key, std::vector<WallTime>> times_;
    std::vector<const Event*> edges_;
    Span span_{WallTime::max(), WallTime::min()};
};

struct Placement {
    std::chrono::minutes offset{0};
    int score = 0;  ///< 0: the offset is only assumed.
};

class ZoneFinder {
public:
    explicit ZoneFinder(std::vector<Log>& logs) {
        std::map<std::tuple<std::string, bool, bool>, std::vector<Event*>> groups;
        for (Log& log : logs) {
            for (Event& event : log.events) {
                event.member = log.member;
                groups[{log.member, log.program == Program::postgres, event.has_zone}].push_back(
                    &event);
            }
        }
        for (auto& [key, events] : groups) {
            const auto& [member, is_of_postgres, has_zone] = key;
            std::ranges::stable_sort(events, {}, &Event::time);
            if (has_zone) {
                anchors_.add(member, events);
            } else {
                waiting_.push_back({member, is_of_postgres, std::move(events)});
            }
        }
        is_utc_ = !anchors_.empty();
    }

    /// The clearest log comes first, and then helps with the others.
    void place_all() {
        while (!waiting_.empty()) {
            anchors_.sort();
            auto best = waiting_.begin();
            Placement best_placement{.score = -1};
            for (auto clock = waiting_.begin(); clock != waiting_.end(); ++clock) {
                if (const Placement own = placement_of(*clock); own.score > best_placement.score) {
                    best = clock;
                    best_placement = own;
                }
            }
            place(*best, best_placement);
            placed_.push_back(std::move(*best));
            waiting_.erase(best);
        }
    }

private:
    /// Returns the first one with which the logs overlap: that of its member or program elsewhere,
    /// none, or that of another log.
    std::chrono::minutes usual_offset(const Clock& clock) const {
        std::vector<std::chrono::minutes> offsets{0min};
        for (const Clock& other : placed_) {
            const bool is_likely =
                other.member == clock.member || other.is_of_postgres == clock.is_of_postgres;
            offsets.insert(is_likely ? offsets.begin() : offsets.end(), other.offset);
        }
        const auto found = std::ranges::find_if(
            offsets, [&](auto offset) { return anchors_.overlaps(clock, offset); });
        return found != offsets.end() ? *found : offsets.front();
    }

    Placement placement_of(const Clock& clock) const {
        const std::vector<Mark> marks = marks_of(clock.events);
        const auto usual = usual_offset(clock);
        Placement best{usual, anchors_.score(clock.member, marks, usual)};
        for (std::chrono::minutes offset = -k_max_zone; offset <= k_max_zone;
             offset += ZoneStep(1)) {
            if (const int score = anchors_.score(clock.member, marks, offset); score > best.score) {
                best = {offset, score};
            }
        }
        if (best.score > 0) {
            return {best.offset, best.score + 1};
        }
        const auto by_first = anchors_.offset_by_edge(*clock.events.front());
        const auto by_last = anchors_.offset_by_edge(*clock.events.back());
        const auto by_edge = by_first ? by_first : by_last;
        if (by_edge &&
            (by_first == by_last || by_edge == usual || !anchors_.overlaps(clock, usual))) {
            return {*by_edge, 1};
        }
        return best;
    }

    void place(Clock& clock, const Placement& placement) {
        clock.offset = placement.offset;
        // What follows is aligned with a time that is only assumed.
        is_utc_ = is_utc_ && placement.score > 0;
        for (const std::span<Event* const> stretch : stretches_of(clock)) {
            const auto offset =
                placement.score > 0 ? offset_in_season(clock, stretch) : clock.offset;
            for (Event* event : stretch) {
                event->time -= offset;
                event->has_zone = is_utc_;
                if (event->kind == Kind::last_commit && !is_utc_) {
                    event->commit_time += event->commit_offset - offset;
                }
            }
        }
        anchors_.add(clock.member, clock.events);
    }

    /// Splits the events at each long pause, in which daylight saving time can have changed.
    static std::vector<std::span<Event* const>> stretches_of(const Clock& clock) {
        constexpr auto k_long_pause = 1h;
        std::vector<std::span<Event* const>> stretches;
        auto begin = clock.events.begin();
        for (auto event = begin + 1; event != clock.events.end(); ++event) {
            if ((*event)->time - event[-1]->time >= k_long_pause) {
                stretches.emplace_back(std::exchange(begin, event), event);
            }
        }
        stretches.emplace_back(begin, clock.events.end());
        return stretches;
    }

    std::chrono::minutes offset_in_season(const Clock& clock,
                                          std::span<Event* const> stretch) const {
        const std::vector<Mark> marks = marks_of(stretch);
        for (const std::chrono::minutes offset :
             {clock.offset, clock.offset + 1h, clock.offset - 1h}) {
            if (anchors_.score(clock.member, marks, offset) > 0) {
                return offset;
            }
        }
        return clock.offset;
    }

    Anchors anchors_;
    std::vector<Clock> waiting_;
    std::vector<Clock> placed_;
    bool is_utc_ = false;
};

}  // namespace

void align_zones(std::vector<Log>& logs) {
    ZoneFinder(logs).place_all();
    for (Log& log : logs) {
        std::erase_if(log.events, [](const Event& event) {
            const bool is_possible = event.commit_time != WallTime() &&
                                     event.commit_time <= event.time + k_max_clock_error;
            return event.kind == Kind::last_commit && !is_possible;
        });
        for (Event& event : log.events) {
            if (event.kind == Kind::last_commit) {
                event.time = event.commit_time;
            }
        }
    }
}

}  // namespace patroni::postmortem
