#pragma once

#include "console/watch/watched_cluster.hpp"
#include "dcs_checks/quorum_rules.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/timestamp.hpp>

#include <chrono>
#include <future>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// Returns a sentence if a node is down, and the next failure would end the quorum. Otherwise it is
/// empty.
std::string quorum_warning(const std::string& store, const std::vector<patroni::EtcdNode>& nodes);

/// Checks the nodes of an etcd on another thread: twice a minute, and more often while one is down.
/// It does nothing for another DCS.
class QuorumWatch {
public:
    /// Call it about once a second.
    void update(const std::string& store, const patroni::Seeds& seeds, patroni::WallTime now);
    const std::optional<TimedProblem>& warning() const noexcept { return warning_; }
    /// True until the first check of an etcd has ended.
    bool is_starting() const noexcept { return nodes_.valid() && !has_checked_; }

private:
    std::future<std::vector<patroni::EtcdNode>> nodes_;
    std::chrono::steady_clock::time_point next_check_{};
    std::optional<TimedProblem> warning_;
    bool has_checked_ = false;
};

}  // namespace console
