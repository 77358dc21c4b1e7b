#pragma once

#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <optional>

namespace console {

/// For which time the absence of an outage is evidence.
class WatchedTime {
public:
    struct Memory {
        std::optional<patroni::WallTime> since = {};  ///< The first poll.
        std::chrono::milliseconds missed{0};          ///< The sum of the gaps since then.
    };

    void restore(Memory memory, patroni::WallTime watched_until);
    void on_poll(patroni::WallTime now);

    const Memory& memory() const noexcept { return state_; }

private:
    Memory state_;
    patroni::WallTime polled_at_{};
    bool was_stopped_ = false;  ///< Since the last poll.
};

}  // namespace console
