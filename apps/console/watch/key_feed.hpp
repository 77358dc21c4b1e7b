#pragma once

#include "console/watch/watched_cluster.hpp"

#include <memory>
#include <vector>

namespace console {

/// Keeps the keys of a ClusterList up to date, from a DCS or through a member.
class KeyFeed {
public:
    KeyFeed() = default;
    KeyFeed(const KeyFeed&) = delete;
    KeyFeed& operator=(const KeyFeed&) = delete;
    virtual ~KeyFeed() = default;

    virtual void start() = 0;
    virtual void stop() = 0;
    /// False while due polls must wait.
    virtual bool can_poll() const = 0;
    virtual void poll(const WatchedCluster& cluster) = 0;
    /// For a new cluster.
    virtual std::shared_ptr<patroni::roster::Roster> roster() const = 0;
    /// Those of the DCS itself, if the feed can see it.
    virtual std::vector<patroni::ClusterProblem> warnings() const { return {}; }
    /// See `StoreEvent::problems`.
    const std::vector<patroni::Problem>& read_problems() const noexcept { return read_problems_; }

protected:
    void set_read_problems(std::vector<patroni::Problem> problems) {
        read_problems_ = std::move(problems);
    }

private:
    std::vector<patroni::Problem> read_problems_;
};

}  // namespace console
