#pragma once

#include "console/history/event_history.hpp"

#include <cstdint>
#include <deque>
#include <memory>
#include <optional>
#include <vector>

namespace console {

/// Numbers events, keeps ten thousand of them in memory, and writes all to the history.
class EventList {
public:
    /// Restores the events of earlier runs. Returns the rows of the kind `k_vanished`, which are
    /// no events.
    std::vector<Event> set_history(std::unique_ptr<EventHistory> history);
    EventHistory* history() const noexcept { return history_.get(); }

    /// Gives the event its id.
    const Event& add(Event event);
    /// For a row that is only in the history.
    std::uint64_t take_id() noexcept { return ++last_id_; }
    /// Call it after each change of an event.
    void save(const Event& event);

    /// nullptr: the event is no longer in memory.
    Event* find(std::uint64_t id);
    /// In the order of their ids.
    const std::deque<Event>& all() const noexcept { return events_; }
    /// Searches the file too, if the events in memory are not enough. `search.done` always gets
    /// events, and is called on any thread.
    void search(EventHistory::Search search) const;

private:
    void drop_one();

    std::deque<Event> events_;
    std::optional<patroni::WallTime> left_out_until_;  ///< Later events are all in memory.
    std::uint64_t last_id_ = 0;
    std::unique_ptr<EventHistory> history_;
};

}  // namespace console
