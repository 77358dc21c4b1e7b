#pragma once

#include "console/watch/lag_history.hpp"

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// The lags of one cluster, once a minute in the last hour.
class LagSamples {
public:
    /// Call it for each poll.
    void add(const patroni::ClusterStatus& status, patroni::WallTime now);

    /// See `worst_lag`.
    const std::vector<std::optional<std::uint64_t>>& worst() const noexcept { return worst_; }
    /// nullptr: the member has no sample.
    const LagHistory* of(const std::string& member) const;

private:
    std::vector<std::optional<std::uint64_t>> worst_;
    std::map<std::string, LagHistory> by_member_;
    patroni::WallTime sampled_at_{};
};

/// The lag of a standby cluster behind its partner; nullopt: unknown.
std::optional<std::uint64_t> upstream_lag(const patroni::ClusterStatus& status);
/// The highest lag of a running standby; nullopt: unknown.
std::optional<std::uint64_t> worst_lag(const patroni::ClusterStatus& status);

}  // namespace console
