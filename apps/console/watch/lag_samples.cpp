#include "console/watch/lag_samples.hpp"

#include <algorithm>
#include <chrono>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::WallTime;

constexpr std::chrono::minutes k_sample{1};
constexpr std::size_t k_max_samples = 60;

}  // namespace

std::optional<std::uint64_t> upstream_lag(const ClusterStatus& status) {
    std::optional<std::uint64_t> lag;
    for (const patroni::PartnerStatus& partner : status.partners) {
        lag = std::max(lag, partner.lag_bytes);
    }
    return lag;
}

std::optional<std::uint64_t> worst_lag(const ClusterStatus& status) {
    std::optional<std::uint64_t> worst;
    if (status.leader() == nullptr || !status.leader()->observed_at) {
        return worst;
    }
    for (const auto& member : status.members) {
        worst = std::max({worst, member.lag_bytes, member.replay_lag_bytes});
    }
    return worst;
}

void LagSamples::add(const ClusterStatus& status, WallTime now) {
    if (now - sampled_at_ < k_sample) {
        return;
    }
    sampled_at_ =
        std::max(sampled_at_ + k_sample, now - k_sample);  // Polls are not exactly on time.
    worst_.push_back(worst_lag(status));
    if (worst_.size() > k_max_samples) {
        worst_.erase(worst_.begin());
    }
    for (const auto& member : status.members) {
        by_member_[member.name].add(member, now);
    }
    std::erase_if(by_member_, [&](const auto& one) { return status.find(one.first) == nullptr; });
}

const LagHistory* LagSamples::of(const std::string& member) const {
    const auto found = by_member_.find(member);
    return found == by_member_.end() ? nullptr : &found->second;
}

}  // namespace console
