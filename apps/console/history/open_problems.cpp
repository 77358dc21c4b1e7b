#include "console/history/open_problems.hpp"

#include <algorithm>
#include <utility>

namespace console {

void OpenProblems::open(Event event) {
    const auto [problem, is_new] = ids_.try_emplace(key_of(event));
    if (is_new) {
        problem->second = begin(std::move(event));
        return;
    }
    Event* known = events_.find(problem->second);
    if (known != nullptr && known->is_critical != event.is_critical) {
        known->is_critical = event.is_critical;
        events_.save(*known);
    }
}

/// A problem that was away for a moment keeps its start, and continues its event.
std::uint64_t OpenProblems::begin(Event event) {
    const EventKey key = key_of(event);
    const auto before = std::ranges::find_if(events_.all(), [&](const Event& one) {
        return one.at == event.at && one.ended && key_of(one) == key;
    });
    if (before == events_.all().end()) {
        return events_.add(std::move(event)).id;
    }
    Event& continued = *events_.find(before->id);
    continued.ended.reset();
    continued.is_critical = event.is_critical;
    events_.save(continued);
    return continued.id;
}

void OpenProblems::end_if(const std::string& store, patroni::WallTime at,
                          const std::function<bool(const EventKey&)>& is_over) {
    for (auto problem = ids_.lower_bound({.store = store});
         problem != ids_.end() && problem->first.store == store;) {
        problem = is_over(problem->first) ? end(problem, at) : std::next(problem);
    }
}

void OpenProblems::end_other_stores(const std::set<std::string>& stores, patroni::WallTime at) {
    for (auto problem = ids_.begin(); problem != ids_.end();) {
        Event* event = events_.find(problem->second);
        if (event == nullptr || stores.contains(problem->first.store)) {
            ++problem;
        } else {
            event->text += "; its DCS is no longer monitored";
            problem = end(problem, at);
        }
    }
}

OpenProblems::Ids::iterator OpenProblems::end(Ids::iterator problem, patroni::WallTime at) {
    if (Event* event = events_.find(problem->second)) {
        event->ended = at;
        events_.save(*event);
    }
    return ids_.erase(problem);
}

std::vector<const Event*> OpenProblems::of(const std::string& store,
                                           const std::string& cluster) const {
    std::vector<const Event*> found;
    for (auto problem = ids_.lower_bound({.store = store, .cluster = cluster});
         problem != ids_.end() && problem->first.store == store &&
         problem->first.cluster == cluster;
         ++problem) {
        if (const Event* event = events_.find(problem->second)) {
            found.push_back(event);
        }
    }
    return found;
}

}  // namespace console
