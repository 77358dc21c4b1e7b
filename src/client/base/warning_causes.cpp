#include "base/warning_causes.hpp"

#include "base/clock.hpp"

namespace patroni {

bool WarningCauses::begins(const std::string& server, const std::string& cause) {
    const auto now = steady_now();
    std::erase_if(last_seen_, [&](const auto& one) { return now - one.second > k_max_silence; });
    return last_seen_.insert_or_assign({server, cause}, now).second;
}

void WarningCauses::end(const std::string& server, const std::string& prefix) {
    auto next = last_seen_.lower_bound({server, prefix});
    while (next != last_seen_.end() && next->first.first == server &&
           next->first.second.starts_with(prefix)) {
        next = last_seen_.erase(next);
    }
}

}  // namespace patroni
