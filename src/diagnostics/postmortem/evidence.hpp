// What the logs have, and which times they cover. An absence counts only in a covered time.
#pragma once

#include "postmortem/log.hpp"

#include <array>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::postmortem {

/// If no log covers a longer time than this, another member may have been the leader in it.
inline constexpr std::chrono::seconds k_max_unwatched{100};

/// Selects events by the member whose log has them.
struct Whose {
    enum class Choice : std::uint8_t { anyone, only, others };

    Choice choice = Choice::anyone;
    std::string_view member = {};

    bool includes(std::string_view name) const {
        return choice == Choice::anyone || (name == member) == (choice == Choice::only);
    }
};

inline Whose of(std::string_view member) {
    return {Whose::Choice::only, member};
}

inline Whose besides(std::string_view member) {
    return {Whose::Choice::others, member};
}

inline constexpr Whose k_anyone;

inline Span around(WallTime time, std::chrono::microseconds distance = k_slack) {
    return {time - distance, time + distance};
}

class Evidence {
public:
    /// The times of the logs must be aligned.
    explicit Evidence(std::vector<Log> logs);
    Evidence(const Evidence&) = delete;
    Evidence& operator=(const Evidence&) = delete;

    /// The oldest first.
    const Events& events() const { return events_; }
    /// Without their events.
    const std::vector<Log>& logs() const { return logs_; }
    /// From the first to the last event of a log; nullopt without events.
    const std::optional<Span>& span_of(std::size_t log) const { return spans_[log]; }
    /// The members that have a log.
    const std::set<std::string>& members() const { return members_; }
    /// The same, and those that a log names.
    const std::set<std::string>& known_members() const { return known_members_; }

    /// True if such a log was read, even an empty one.
    bool has_log(const std::string& member, Program program) const {
        return coverage_.contains({member, program});
    }

    // The first two return nullptr without such an event.

    const Event* first(Kinds kinds, Span span, Whose whose = k_anyone) const;
    const Event* last(Kinds kinds, Span span, Whose whose = k_anyone) const;
    std::vector<const Event*> all(Kinds kinds, Span span, Whose whose = k_anyone) const;

    /// Like `first`, but a run of equal messages counts for all of its time.
    const Event* first_or_run(Kinds kinds, Span span, std::string_view member) const;

    /// True if no line of this program is missing in that time. For Patroni, that includes the
    /// level INFO.
    bool covers(std::string_view member, Program program, Span span) const;
    /// The times for which that is true, the earliest first.
    std::span<const Span> coverage(std::string_view member, Program program) const;

    /// Returns the first part of this time, longer than `k_max_unwatched`, in which the log of
    /// Patroni has no known message; nullopt without one.
    std::optional<Span> silence_of(const std::string& member, Span span) const;
    /// True if a log shows that the cluster was paused during a part of this time.
    bool was_paused(Span span) const;

private:
    std::span<const Event* const> of_kind(Kind kind, Span span) const;
    void add_coverage();
    void add_silences();
    bool is_seamless(const std::string& member, Span pause) const;

    std::vector<Log> logs_;
    std::vector<std::optional<Span>> spans_;
    std::set<std::string> members_;
    std::set<std::string> known_members_;
    Events events_;
    std::vector<const Event*> in_pause_;
    std::array<std::vector<const Event*>, k_kinds> by_kind_;
    std::map<std::pair<std::string, Program>, std::vector<Span>> coverage_;
    std::map<std::string, std::vector<Span>> silences_;  ///< By member, the earliest first.
};

}  // namespace patroni::postmortem
