#pragma once

#include "console/watch/cluster_polls.hpp"
#include "console/watch/key_feed.hpp"
#include "console/watch/status_source.hpp"
#include "transport/loop_timer.hpp"

#include <memory>

namespace console {

/// For one cluster whose DCS only its members can read. A repeated status replaces both the watch
/// and the polls.
class MemberFeed final : public KeyFeed {
public:
    MemberFeed(patroni::Runtime& runtime, const StoreParts& store, ClusterPolls& polls);

    void start() override { read(nullptr); }
    void stop() override;
    bool can_poll() const override { return source_ && !source_->is_reading(); }
    void poll(const WatchedCluster& cluster) override;
    std::shared_ptr<patroni::roster::Roster> roster() const override { return roster_; }

private:
    /// `cluster` is nullptr before it is known.
    void read(const WatchedCluster* cluster);
    void on_reading(PollSchedule::Time began, patroni::Result<StatusSource::Reading> reading);
    void update_keys(const ClusterId& id, const StatusSource::Reading& reading);
    void poll_without_status();

    StoreParts store_;
    ClusterPolls& polls_;
    std::shared_ptr<StatusSource> source_;  ///< Until `stop`.
    std::shared_ptr<patroni::roster::Roster> roster_;
    patroni::transport::LoopTimer retry_timer_;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace console
