#include "console/watch/lag_history.hpp"

#include "base/text.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <chrono>
#include <cmath>
#include <limits>

namespace console {
namespace {

constexpr std::size_t k_hour_of_samples = 60;
/// The last samples, to which a line is fitted. They must span less than this time.
constexpr std::size_t k_fitted_samples = 5;
constexpr double k_max_line_seconds = 600;
/// A smaller relative change is no trend.
constexpr double k_min_change = 0.01;
/// The smallest coefficient of determination (R²).
constexpr double k_min_fit = 0.8;

float as_float(const std::optional<std::uint64_t>& bytes) {
    constexpr std::uint64_t k_max = std::uint64_t{1} << 62;  // Must fit into an integer again.
    return bytes ? static_cast<float>(std::min(*bytes, k_max))
                 : std::numeric_limits<float>::quiet_NaN();
}

}  // namespace

void LagHistory::add(const patroni::MemberHealth& standby, patroni::WallTime now) {
    const auto at = std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch());
    samples_.push_back({static_cast<std::uint32_t>(at.count()), as_float(standby.lag_bytes),
                        as_float(standby.replay_lag_bytes)});
    if (samples_.size() > k_hour_of_samples) {
        samples_.erase(samples_.begin());
    }
}

/// The trend of the last samples by least squares; nullopt: there is none.
std::optional<double> LagHistory::bytes_per_second(float Sample::* lag) const {
    if (samples_.size() < k_fitted_samples) {
        return std::nullopt;
    }
    const auto first = samples_.end() - k_fitted_samples;
    const double span = samples_.back().at - first->at;
    double mean_time = 0;
    double mean_lag = 0;
    for (auto one = first; one != samples_.end(); ++one) {
        mean_time += static_cast<double>(one->at - first->at) / k_fitted_samples;
        mean_lag += static_cast<double>(*one.*lag) / k_fitted_samples;
    }
    double times = 0;
    double lags = 0;
    double both = 0;
    for (auto one = first; one != samples_.end(); ++one) {
        const double time = one->at - first->at - mean_time;
        const double difference = static_cast<double>(*one.*lag) - mean_lag;
        times += time * time;
        lags += difference * difference;
        both += time * difference;
    }
    const double slope = both / times;
    const double now = samples_.back().*lag;
    // Comparisons with NaN are false, so this needs all samples.
    const bool is_trend = span <= k_max_line_seconds && now > 0 &&
                          std::abs(slope) * span >= now * k_min_change &&
                          both * both >= k_min_fit * times * lags;
    return is_trend ? std::optional(slope) : std::nullopt;
}

std::string LagHistory::forecast(std::string_view problem) const {
    const bool is_replay = problem == patroni::problem_kind::replay_lag;
    const auto lag = is_replay ? &Sample::replay_lag : &Sample::lag;
    const auto speed = is_replay || problem == patroni::problem_kind::lagging
                           ? bytes_per_second(lag)
                           : std::nullopt;
    if (!speed) {
        return "";
    }
    if (*speed > 0) {
        return "growing by " + patctl::render::size_text(static_cast<std::uint64_t>(*speed)) + "/s";
    }
    const double now = samples_.back().*lag;
    const std::chrono::seconds left(static_cast<std::int64_t>(now / -*speed));
    const patroni::WallTime end{std::chrono::seconds(samples_.back().at) + left};
    return "caught up in " + patroni::duration_text(left) +
           (left < std::chrono::hours(24) ? ", at " + patroni::to_iso(end).substr(11, 5) + " UTC"
                                          : "");
}

std::vector<std::optional<std::uint64_t>> LagHistory::replay_lags() const {
    std::vector<std::optional<std::uint64_t>> lags;
    for (const Sample& sample : samples_) {
        lags.push_back(std::isnan(sample.replay_lag)
                           ? std::nullopt
                           : std::optional(static_cast<std::uint64_t>(sample.replay_lag)));
    }
    return lags;
}

}  // namespace console
