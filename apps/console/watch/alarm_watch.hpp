#pragma once

#include "console/watch/cluster_polls.hpp"
#include "dcs/backend.hpp"
#include "transport/loop_timer.hpp"

#include <memory>
#include <optional>

namespace console {

/// Reads the alarm of a DCS, with one request for all clusters. A missing response neither begins
/// nor ends an alarm.
class AlarmWatch {
public:
    AlarmWatch(patroni::Runtime& runtime, const StoreParts& store, ClusterPolls& polls,
               patroni::dcs::Backend& backend)
        : store_(store), polls_(polls), backend_(backend), timer_(impl_of(runtime).context) {}

    /// Reads it now, and then every ten seconds.
    void start();
    void stop() { timer_.stop(); }
    std::optional<patroni::ClusterProblem> warning() const;

private:
    void set_alarm(patroni::StoreAlarm alarm);

    StoreParts store_;
    ClusterPolls& polls_;
    patroni::dcs::Backend& backend_;
    patroni::transport::LoopTimer timer_;
    patroni::StoreAlarm alarm_ = patroni::StoreAlarm::none;
    std::shared_ptr<const bool> alive_ = std::make_shared<bool>(true);
};

}  // namespace console
