#include "observe/confirmed_lag.hpp"

#include <algorithm>

namespace patroni::observe {
namespace {

/// Covers the time over which the clients spread their requests.
constexpr std::chrono::milliseconds k_wait_for_second_sample{5000};

}  // namespace

std::optional<std::uint64_t> ConfirmedLag::update(const std::optional<Sample>& sample,
                                                  std::uint64_t limit, SampleTime now) {
    if (!sample || sample->bytes <= limit) {
        excess_.reset();
        bytes_ = sample ? std::optional(sample->bytes) : std::nullopt;
        return bytes_;
    }
    if (!excess_ && bytes_ && *bytes_ <= limit) {
        // A position only grows, so the lag has been too large ever since the leader passed it.
        excess_ = {.began_at = std::min(sample->taken_at, sample->exceeded_at.value_or(now)),
                   .second_sample_due = std::max(now, sample->taken_at + k_pace_time)};
    }
    if (excess_ && !excess_->is_confirmed) {
        if (sample->taken_at - excess_->began_at < k_pace_time && now < due()) {
            return bytes_;
        }
        excess_->is_confirmed = true;
    }
    bytes_ = sample->bytes;
    return bytes_;
}

std::optional<SampleTime> ConfirmedLag::second_sample_due() const {
    if (!excess_) {
        return std::nullopt;
    }
    return excess_->second_sample_due;
}

std::optional<SampleTime> ConfirmedLag::due() const {
    if (!excess_ || excess_->is_confirmed) {
        return std::nullopt;
    }
    return excess_->second_sample_due + k_wait_for_second_sample;
}

}  // namespace patroni::observe
