#pragma once

#include "console/history/event.hpp"

#include <chrono>
#include <cstddef>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace console {

/// The outages of one month in UTC. One that lasts into the next month counts where it began.
struct MonthTotal {
    std::string month;  ///< "2030-01".
    std::size_t count = 0;
    std::size_t unmeasured = 0;  ///< Of `count`.
    std::chrono::milliseconds length{0};
    std::chrono::milliseconds planned_length{0};      ///< Of `length`.
    std::chrono::milliseconds unconfirmed_length{0};  ///< Of `length`.
    bool is_estimate = false;                         ///< One of the lengths is.
};

/// `outages`: see `OutageLog::of`. Returns the months with an outage since that of `since`, the
/// newest first.
std::vector<MonthTotal> month_totals(std::span<const Event> outages, patroni::WallTime since = {});

/// The total of the month that is `back` months before that of `now`.
MonthTotal month_total(std::span<const Event> outages, patroni::WallTime now,
                       std::chrono::months back);

/// The events that have ended an outage, by cluster.
class OutageLog {
public:
    /// The current month and the twelve before.
    static patroni::WallTime kept_since(patroni::WallTime now);

    void add(Event event, patroni::WallTime now);
    /// The oldest first.
    std::span<const Event> of(const std::string& store, const std::string& cluster) const;
    /// Returns a recent outage without a cause from before that time. Each is returned once.
    std::optional<Event> pop_unexplained(patroni::WallTime before);
    /// Replaces the event with the same id.
    void update(const Event& event);

private:
    std::map<std::pair<std::string, std::string>, std::vector<Event>> outages_;
    std::deque<Event> unexplained_;
};

}  // namespace console
