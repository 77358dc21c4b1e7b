#include "console/watch/absence_detector.hpp"

#include <utility>

namespace console {
namespace {

/// After a longer pause, a request can time out although its member has responded.
constexpr std::chrono::seconds k_max_pause{2};
/// The margin of an outage covers a smaller step.
constexpr std::chrono::milliseconds k_max_clock_step{500};

}  // namespace

std::optional<AbsenceDetector::Absence> AbsenceDetector::check(
    std::chrono::steady_clock::time_point steady, patroni::WallTime wall) {
    const auto last = std::exchange(last_, Clocks{steady, wall});
    if (!last) {
        return std::nullopt;
    }
    const auto pause = steady - last->steady;
    // The steady clock stops while the host is suspended, so that looks like a step.
    const auto step = wall - last->wall - pause;
    if (pause <= k_max_pause && std::chrono::abs(step) <= k_max_clock_step) {
        return std::nullopt;
    }
    return Absence{.since = last->wall, .is_clock_set_back = step < -k_max_clock_step};
}

}  // namespace console
