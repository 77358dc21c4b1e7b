#include "console/history/outage_text.hpp"

namespace console {
namespace {

using std::chrono::milliseconds;

/// Closer limits are shown as one number.
constexpr std::chrono::seconds k_max_hidden_spread{2};
constexpr milliseconds k_tenth{100};

std::string rounded_down(milliseconds time) {
    const auto tenths = time / k_tenth;
    return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

}  // namespace

std::string seconds_text(milliseconds time) {
    return rounded_down(time + k_tenth - milliseconds(1)) + " s";
}

std::string length_text(milliseconds length, bool is_estimate, const OutageLimits& limits) {
    if (!limits.at_most || *limits.at_most - limits.at_least <= k_max_hidden_spread) {
        return (is_estimate ? "about " : "up to ") + seconds_text(length);
    }
    const std::string range =
        rounded_down(limits.at_least) + " to " + seconds_text(*limits.at_most);
    return is_estimate ? "about " + seconds_text(length) + " (" + range + ")" : range;
}

std::string length_text(const Outage& outage) {
    if (outage.length) {
        return length_text(*outage.length, outage.is_estimate, outage.limits);
    }
    if (outage.limits.at_least >= k_tenth) {
        return "at least " + rounded_down(outage.limits.at_least) + " s";
    }
    return "an unknown time";
}

}  // namespace console
