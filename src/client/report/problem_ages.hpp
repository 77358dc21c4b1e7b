#pragma once

#include <patroni/status.hpp>

#include <chrono>
#include <map>
#include <string>
#include <tuple>
#include <utility>

namespace patroni::report {

/// Remembers since when each problem has existed, for a program that repeats the status.
class ProblemAges {
public:
    /// A problem that returns within this time has not ended.
    static constexpr std::chrono::seconds k_gap{10};

    /// Returns the kind and the member that identify a problem. See `common_kind`.
    static std::pair<std::string, std::string> identity(const ClusterProblem& problem);

    /// Sets `ClusterProblem::lasted`.
    void update(StatusReport& report);

    /// The same step by step: `begin`, then `update` for each problem, which returns its start.
    void begin(WallTime now);
    WallTime update(ClusterProblem& problem, const std::string& cluster = {});
    /// Adds a problem that an earlier process has seen.
    void remember(const ClusterProblem& problem, WallTime since, WallTime seen);

private:
    using Key = std::tuple<std::string, std::string, std::string>;
    struct Sighting {
        WallTime first;
        WallTime last;
        std::chrono::seconds hold{0};
    };
    std::map<Key, Sighting> seen_;
    WallTime now_;
};

}  // namespace patroni::report
