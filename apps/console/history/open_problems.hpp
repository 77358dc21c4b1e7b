#pragma once

#include "console/history/event_key.hpp"
#include "console/history/event_list.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace console {

/// Gives each problem one event in a list, from its start to its end.
class OpenProblems {
public:
    explicit OpenProblems(EventList& events) : events_(events) {}

    /// `event`: one of the list that an earlier run has left open.
    void restore(const Event& event) { ids_[key_of(event)] = event.id; }
    /// Only updates the severity if the problem is open already.
    void open(Event event);
    /// Ends the problems of this DCS for which `is_over` is true.
    void end_if(const std::string& store, patroni::WallTime at,
                const std::function<bool(const EventKey&)>& is_over);
    void end_other_stores(const std::set<std::string>& stores, patroni::WallTime at);

    std::vector<const Event*> of(const std::string& store, const std::string& cluster) const;

private:
    using Ids = std::map<EventKey, std::uint64_t>;

    /// Returns the id of its event.
    std::uint64_t begin(Event event);
    /// Returns the next problem.
    Ids::iterator end(Ids::iterator problem, patroni::WallTime at);

    EventList& events_;
    Ids ids_;
};

}  // namespace console
