#include "console/watch/watched_time.hpp"

namespace console {
namespace {

/// Twice the longest interval of polls.
constexpr std::chrono::seconds k_longest_watched_gap{70};

}  // namespace

void WatchedTime::restore(Memory memory, patroni::WallTime watched_until) {
    state_ = memory;
    polled_at_ = watched_until;
    was_stopped_ = true;
}

void WatchedTime::on_poll(patroni::WallTime now) {
    const auto gap = now - polled_at_;
    if (!state_.since) {
        state_.since = now;
    } else if (gap > (was_stopped_ ? std::chrono::seconds(0) : k_longest_watched_gap)) {
        state_.missed += std::chrono::ceil<std::chrono::milliseconds>(gap);
    }
    polled_at_ = now;
    was_stopped_ = false;
}

}  // namespace console
