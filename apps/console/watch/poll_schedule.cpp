#include "console/watch/poll_schedule.hpp"

#include <algorithm>

namespace console {

using std::chrono::steady_clock;

void PollSchedule::advance(const ClusterId& id) {
    if (const auto found = times_.find(id); found != times_.end()) {
        found->second = std::min(found->second, steady_clock::now());
    }
}

void PollSchedule::advance_all() {
    for (auto& [id, time] : times_) {
        time = std::min(time, steady_clock::now());
    }
}

std::vector<ClusterId> PollSchedule::due() const {
    const auto now = steady_clock::now();
    std::vector<ClusterId> ids;
    for (const auto& [id, time] : times_) {
        if (time <= now) {
            ids.push_back(id);
        }
    }
    std::ranges::stable_sort(ids, {}, [this](const ClusterId& id) { return times_.at(id); });
    return ids;
}

}  // namespace console
