#pragma once

#include "console/watch/watched_cluster.hpp"

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace console {

/// Its fields do not change while it lasts, because Prometheus would take it for a new alert.
struct Alert {
    std::string scope = {};  ///< Empty: several clusters, or the DCS.
    std::optional<int> group = {};
    patroni::ClusterProblem problem;  ///< Its message is a whole sentence.
};

/// The state of one DCS and its clusters.
struct StoreState {
    std::string name;
    std::vector<const WatchedCluster*> clusters = {};
    /// `store_lost`, or `members_unreachable` for the clusters in `unreachable`.
    std::optional<TimedProblem> outage = {};
    std::set<const WatchedCluster*> unreachable = {};
    std::set<std::string> lost_hosts = {};
    std::vector<TimedProblem> warnings = {};  ///< About the DCS itself.
};

/// Makes one alert for each cause from the open problems of one DCS. It has no I/O and no clock.
/// docs/operations/alerts.md has the rules.
class Alerts {
public:
    struct Cause {
        std::string cluster;  ///< Empty: several.
        std::string name;

        friend auto operator<=>(const Cause&, const Cause&) = default;
    };

    /// `firing`: the alerts of an earlier run, which continue if their causes do.
    explicit Alerts(std::map<Cause, Alert> firing = {}) : firing_(std::move(firing)) {}

    /// Call it about once a second.
    void update(const StoreState& store, patroni::WallTime now);
    const std::map<Cause, Alert>& firing() const noexcept { return firing_; }

private:
    void add_outage(const StoreState& store, patroni::WallTime now);
    bool add_many_clusters(const StoreState& store, patroni::WallTime now);
    void add_critical(const WatchedCluster& cluster, bool may_be_shared, patroni::WallTime now);
    void add_warnings(const StoreState& store, const WatchedCluster& cluster,
                      bool shares_certificate, patroni::WallTime now);
    void add(const Cause& cause, const Alert& alert, bool may_begin);
    /// Continues the alert if it was firing.
    void keep(const Cause& cause);
    bool is_new_failure(const WatchedCluster& cluster) const;

    /// Until then the cluster is recovering from a shared cause, and has no alert of its own.
    struct Cover {
        patroni::WallTime until{};
        std::string cause;
    };

    std::map<Cause, Alert> firing_;
    std::map<Cause, Alert> before_;      ///< Of the previous update.
    patroni::WallTime store_lost_at_{};  ///< The last time of an outage.
    patroni::WallTime many_failed_at_{};
    std::map<std::string, Cover> covers_;  ///< By cluster.
    /// By cluster: it is recovering from a critical problem.
    std::map<std::string, patroni::WallTime> no_warning_until_;
};

// Kinds of alerts that affect many clusters.
inline constexpr std::string_view k_members_unreachable = "members_unreachable";
inline constexpr std::string_view k_many_clusters = "many_clusters";

}  // namespace console
