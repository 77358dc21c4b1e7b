#pragma once

#include <chrono>
#include <optional>

namespace patroni {

/// Detects that a server no longer acknowledges data. TCP needs 15 minutes for that, and
/// TCP_USER_TIMEOUT would also end connections to a server that reads nothing while a statement
/// waits for a lock. It detects nothing without Linux, or if the socket has that option.
class StallDetector {
public:
    /// Call it every few seconds.
    bool is_stalled(int socket, std::chrono::milliseconds limit);

private:
    std::optional<std::chrono::steady_clock::time_point> stalled_since_;
};

}  // namespace patroni
