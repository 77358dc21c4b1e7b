#include "base/text.hpp"

#include <patroni/types/pool_statistics.hpp>

#include <utility>
#include <vector>

namespace patroni {

std::string to_line(const PoolStatistics& statistics) {
    const PoolStatistics::Closed& closed = statistics.closed;
    std::uint64_t total = 0;
    std::vector<std::string> reasons;
    for (const auto& [name, count] : {std::pair{"stale", closed.stale},
                                      {"broken", closed.broken},
                                      {"unclean", closed.unclean},
                                      {"interrupted", closed.interrupted},
                                      {"max_age", closed.max_age},
                                      {"max_idle_time", closed.max_idle_time},
                                      {"pool_closed", closed.pool_closed}}) {
        if (count > 0) {
            total += count;
            reasons.push_back(name + (" " + std::to_string(count)));
        }
    }
    const auto waited =
        std::chrono::duration_cast<std::chrono::microseconds>(statistics.time_waited);
    std::string line = std::to_string(statistics.in_use) + " in use, " +
                       std::to_string(statistics.idle) + " idle, " +
                       std::to_string(statistics.waiting) + " waiting, waited " +
                       duration_text(waited) + " in total, closed " + std::to_string(total);
    if (!reasons.empty()) {
        line += " (" + joined(reasons) + ")";
    }
    return line;
}

}  // namespace patroni
