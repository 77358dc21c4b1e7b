#pragma once

#include "console/watched_cluster.hpp"

#include <patroni/status.hpp>
#include <patroni/timestamp.hpp>

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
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
    std::optional<TimedProblem> outage = {};  ///< Why the clusters cannot be monitored.
    std::set<std::string> lost_hosts = {};
    std::optional<patroni::ClusterProblem> certificate = {};  ///< That of the DCS expires.
};

/// Makes one alert for each cause from the open problems of one DCS. It has no I/O and no clock.
/// docs/alerts.md has the rules.
class Alerts {
public:
    struct Cause {
        std::string cluster;  ///< Empty: several.
        std::string name;

        friend auto operator<=>(const Cause&, const Cause&) = default;
    };

    /// Call it about once a second.
    void update(const StoreState& store, patroni::WallTime now);
    const std::map<Cause, Alert>& firing() const noexcept { return firing_; }

private:
    std::set<const WatchedCluster*> add_shared_outage(const StoreState& store,
                                                      patroni::WallTime now);
    void add_cluster(const StoreState& store, const WatchedCluster& cluster,
                     bool shares_certificate, patroni::WallTime now);
    void add(const Cause& cause, Alert alert, bool may_begin);
    bool had_critical(const WatchedCluster& cluster) const;

    std::map<Cause, Alert> firing_;
    std::map<Cause, Alert> before_;  ///< Of the previous update.
    /// When many clusters failed together, or when the DCS was last unreachable.
    patroni::WallTime shared_outage_at_{};
    /// By cluster: until then it is recovering, and no alert of that severity begins.
    std::map<std::string, patroni::WallTime> no_critical_until_;
    std::map<std::string, patroni::WallTime> no_warning_until_;
};

// Kinds of alerts that affect many clusters.
inline constexpr std::string_view k_members_unreachable = "members_unreachable";
inline constexpr std::string_view k_many_clusters = "many_clusters";

}  // namespace console
