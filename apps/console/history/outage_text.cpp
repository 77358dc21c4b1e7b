#include "console/history/outage_text.hpp"

#include "console/text/words.hpp"

namespace console {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds k_tenth{100};

std::string rounded_down(milliseconds time) {
    const auto tenths = time / k_tenth;
    return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

}  // namespace

std::string seconds_text(milliseconds time) {
    return rounded_down(time + k_tenth - milliseconds(1)) + " s";
}

std::string length_text(milliseconds length, bool is_estimate) {
    return (is_estimate ? "about " : "up to ") + seconds_text(length);
}

std::string length_text(const Outage& outage) {
    if (outage.length) {
        return length_text(*outage.length, outage.is_estimate);
    }
    if (outage.limits.at_least >= k_tenth) {
        return "at least " + rounded_down(outage.limits.at_least) + " s";
    }
    return "an unknown time";
}

std::string begin_text(const Outage& outage, patroni::WallTime recorded_at) {
    const std::string began = time_text(outage.began);
    if (outage.length) {
        return (outage.is_estimate ? "about " : "") + began;
    }
    // Patroni's history has only the time of the promotion.
    return outage.began < recorded_at ? "between " + began + " and " + time_text(recorded_at)
                                      : "before " + began;
}

}  // namespace console
