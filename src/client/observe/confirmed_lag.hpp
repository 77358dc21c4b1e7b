#pragma once

#include "observe/wal_movement.hpp"

#include <cstdint>
#include <optional>

namespace patroni::observe {

/// Keeps one sample of a replica's lag from moving its reads. During a bulk load, a replica that
/// keeps pace is above a small limit for a moment, and all clients see the same member key.
///
/// A lag above the limit counts once it has lasted for `k_pace_time`, or if no second sample
/// arrives. No I/O and no clock.
class ConfirmedLag {
public:
    struct Sample {
        std::uint64_t bytes = 0;
        SampleTime taken_at{};
        /// When the leader was first seen more than the limit beyond the position of this sample.
        std::optional<SampleTime> exceeded_at = std::nullopt;
    };

    /// Returns the lag that counts. nullopt is an unknown lag.
    std::optional<std::uint64_t> update(const std::optional<Sample>& sample, std::uint64_t limit,
                                        SampleTime now);

    /// From when on a response would be the second sample. nullopt: none is needed.
    std::optional<SampleTime> second_sample_due() const;
    /// When the first sample will count by itself.
    std::optional<SampleTime> due() const;

private:
    /// The time from a sample above the limit until the lag is within it again.
    struct Excess {
        SampleTime began_at;
        SampleTime second_sample_due;
        bool is_confirmed = false;
    };

    std::optional<std::uint64_t> bytes_;
    std::optional<Excess> excess_;
};

}  // namespace patroni::observe
