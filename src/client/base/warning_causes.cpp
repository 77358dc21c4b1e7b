#include "base/warning_causes.hpp"

#include "base/clock.hpp"

namespace patroni {

bool WarningCauses::begins(const std::string& server, const std::string& cause) {
    const auto now = steady_now();
    const auto is_outdated = [&](Time time) { return now - time > k_max_silence; };
    if (is_outdated(pruned_at_)) {
        std::erase_if(last_seen_, [&](const auto& one) { return is_outdated(one.second); });
        pruned_at_ = now;
    }
    const auto [seen, is_new] = last_seen_.try_emplace({server, cause}, now);
    return is_new || is_outdated(std::exchange(seen->second, now));
}

void WarningCauses::end(const std::string& server, const std::string& prefix) {
    auto next = last_seen_.lower_bound({server, prefix});
    while (next != last_seen_.end() && next->first.first == server &&
           next->first.second.starts_with(prefix)) {
        next = last_seen_.erase(next);
    }
}

}  // namespace patroni
