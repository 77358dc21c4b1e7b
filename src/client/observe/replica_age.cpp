#include "observe/replica_age.hpp"

#include "base/text.hpp"

#include <cmath>

namespace patroni::observe {
namespace {

std::string text_of(double whole_seconds) {
    return duration_text(std::chrono::seconds(std::llround(whole_seconds)));
}

}  // namespace

std::string age_text(std::optional<double> at_most, double at_least) {
    if (!at_most) {
        return at_least < 1 ? "" : "at least " + text_of(std::floor(at_least));
    }
    if (*at_most < 1) {
        return *at_most > 0 ? "< 1 s" : "0 s";
    }
    constexpr double k_close_share = 0.75;
    const bool are_close = at_least >= k_close_share * *at_most;
    return (are_close ? "" : "up to ") + text_of(std::ceil(*at_most));
}

}  // namespace patroni::observe
