#pragma once

#include "console/watch/alarm_watch.hpp"
#include "console/watch/certificate_watch.hpp"
#include "console/watch/cluster_polls.hpp"
#include "console/watch/key_feed.hpp"
#include "dcs/backend.hpp"
#include "entry_points/store_watcher.hpp"
#include "transport/loop_timer.hpp"

#include <memory>
#include <vector>

namespace console {

/// Watches the keys of all clusters in a DCS, and begins again if the watch fails.
class DcsFeed final : public KeyFeed {
public:
    /// Throws Failure (config unsupported).
    DcsFeed(patroni::Runtime& runtime, const StoreParts& store, ClusterPolls& polls);

    void start() override;
    void stop() override;
    bool can_poll() const override { return true; }
    void poll(const WatchedCluster& cluster) override { polls_.start(cluster); }
    std::shared_ptr<patroni::roster::Roster> roster() const override {
        return std::make_shared<patroni::roster::Roster>();
    }
    std::vector<patroni::ClusterProblem> warnings() const override;

private:
    /// Of the current watch.
    enum class Phase { listing, following };

    void on_event(const patroni::StoreEvent& event);
    void note_revision(const patroni::StoreEvent& event);
    void on_current();
    void on_error(const patroni::StoreEvent& event);

    StoreParts store_;
    ClusterPolls& polls_;
    std::shared_ptr<patroni::dcs::Backend> backend_;
    std::shared_ptr<patroni::StoreWatcher> watch_;
    /// Expires when the watch is replaced, so that late callbacks are ignored.
    std::shared_ptr<const char> watch_alive_;
    Phase phase_ = Phase::listing;
    bool is_store_reset_ = false;  ///< The DCS is being read after it has lost its data.
    patroni::transport::LoopTimer retry_timer_;
    CertificateWatch certificate_;
    AlarmWatch alarm_;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace console
