#include "console/history/event_list.hpp"

#include "base/wall_now.hpp"
#include "console/history/event_kinds.hpp"

#include <algorithm>
#include <functional>
#include <span>
#include <utility>

namespace console {
namespace {

constexpr std::size_t k_max_events = 10'000;

}  // namespace

std::vector<Event> EventList::set_history(std::unique_ptr<EventHistory> history) {
    history_ = std::move(history);
    left_out_until_ = history_->left_out_until(k_max_events);
    std::vector<Event> vanished;
    for (Event& event : history_->read(k_max_events)) {
        last_id_ = event.id;
        if (event.kind == k_vanished) {
            vanished.push_back(std::move(event));
        } else {
            events_.push_back(std::move(event));
        }
    }
    return vanished;
}

const Event& EventList::add(Event event) {
    event.id = take_id();
    save(event);
    if (events_.size() >= k_max_events) {
        drop_one();
    }
    return events_.emplace_back(std::move(event));
}

/// A large outage causes thousands of events. They must not displace open problems and changes.
void EventList::drop_one() {
    const auto other = std::ranges::find_if(
        events_, [](const Event& one) { return one.kind != k_change && !is_open_problem(one); });
    const auto dropped = other == events_.end() ? events_.begin() : other;
    left_out_until_ = std::max(left_out_until_, std::optional(dropped->at));
    events_.erase(dropped);
}

void EventList::save(const Event& event) {
    if (history_) {
        history_->write(event);
    }
}

Event* EventList::find(std::uint64_t id) {
    const auto event = std::ranges::lower_bound(events_, id, {}, &Event::id);
    return event != events_.end() && event->id == id ? &*event : nullptr;
}

void EventList::search(EventHistory::Search search) const {
    std::vector<const Event*> matching;
    for (const Event& event : events_) {
        if (event.position() < search.before && search.matches(event)) {
            matching.push_back(&event);
        }
    }
    std::ranges::sort(matching, std::greater<>(), &Event::position);
    std::vector<Event> found;
    for (const Event* event : std::span(matching).first(std::min(matching.size(), search.max))) {
        found.push_back(*event);
    }
    const bool is_full = !found.empty() && found.size() == search.max;
    if (!history_ || !left_out_until_ || (is_full && found.back().at > *left_out_until_)) {
        return search.done(std::move(found));
    }
    search.matches = [matches = std::move(search.matches)](const Event& event) {
        return event.kind != k_vanished && matches(event);
    };
    search.done = [done = std::move(search.done), found = std::move(found),
                   until = *left_out_until_](std::optional<std::vector<Event>> stored) mutable {
        if (!stored) {  // Without this event, the list would look complete.
            found.insert(found.begin(),
                         {.at = patroni::wall_now(),
                          .store = {},
                          .kind = std::string(k_console_unseen),
                          .text = "Events before " + patroni::to_iso(until) +
                                  " are missing: the history is busy or unwritable"});
        }
        done(stored ? *std::move(stored) : std::move(found));
    };
    history_->search(std::move(search));
}

}  // namespace console
