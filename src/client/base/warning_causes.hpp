#pragma once

#include <chrono>
#include <map>
#include <string>
#include <utility>

namespace patroni {

/// The failures of servers that have caused a warning, and that still continue.
class WarningCauses {
public:
    /// A client may not query a server between two incidents, and then misses the end of the first.
    static constexpr std::chrono::minutes k_max_silence{5};

    /// Notes a failure. Returns true if it begins now, and so is worth a warning.
    bool begins(const std::string& server, const std::string& cause);
    /// Ends the causes of this server that start with `prefix`.
    void end(const std::string& server, const std::string& prefix = {});

private:
    using ServerAndCause = std::pair<std::string, std::string>;
    using Time = std::chrono::steady_clock::time_point;

    std::map<ServerAndCause, Time> last_seen_;
    Time pruned_at_;
};

}  // namespace patroni
