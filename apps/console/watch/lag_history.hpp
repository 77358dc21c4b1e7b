#pragma once

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace console {

/// The lags of one standby in the last hour, once a minute.
class LagHistory {
public:
    void add(const patroni::MemberHealth& standby, patroni::WallTime now);

    /// For the problem `lagging` or `replay_lag`: "caught up in 11 min", "growing by 2.0 MB/s".
    /// Empty if there is no clear trend.
    std::string forecast(std::string_view problem) const;
    std::vector<std::optional<std::uint64_t>> replay_lags() const;

private:
    /// Small, because thousands of members have sixty each. Unknown lags are NaN.
    struct Sample {
        std::uint32_t at = 0;  ///< Seconds since 1970.
        float lag = 0;
        float replay_lag = 0;
    };

    std::optional<double> bytes_per_second(float Sample::* lag) const;

    std::vector<Sample> samples_;
};

}  // namespace console
