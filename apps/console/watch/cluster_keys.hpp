#pragma once

#include "report/without_keys.hpp"

#include <patroni/types/cluster.hpp>
#include <patroni/types/timestamp.hpp>

#include <memory>
#include <variant>

namespace console {

/// The last keys of one cluster, and whether its DCS still has them.
class ClusterKeys {
public:
    /// For keys that are not from the DCS in this run.
    void restore(std::shared_ptr<const patroni::Cluster> known);
    /// Returns true unless only WAL positions have changed.
    bool on_listed(std::shared_ptr<const patroni::Cluster> keys);
    /// `is_store_reset`: the DCS has lost its data, so the cluster is kept for a day.
    void on_lost(patroni::WallTime at, bool is_store_reset);
    /// Returns true if the cluster counts as running, although its keys may be lost.
    bool on_poll(bool has_running_member, patroni::WallTime now);

    /// nullptr before `restore` and `on_listed`.
    const std::shared_ptr<const patroni::Cluster>& last() const noexcept { return last_; }
    bool are_remembered() const noexcept { return std::holds_alternative<Remembered>(state_); }
    bool are_lost() const noexcept { return std::holds_alternative<Lost>(state_); }
    /// True without keys and running members, or after a day without keys.
    bool is_cluster_removed(patroni::WallTime now) const;
    /// Remembered keys count as those of a DCS that is down.
    patroni::report::WatchedKeys facts(bool is_store_down) const;

private:
    struct Listed {};
    struct Remembered {};
    struct Lost {
        patroni::WallTime at;
        patroni::WallTime running_until;
    };

    std::variant<Listed, Remembered, Lost> state_;
    std::shared_ptr<const patroni::Cluster> last_;
    bool were_read_ = false;  ///< An earlier run does not store all keys.
};

}  // namespace console
