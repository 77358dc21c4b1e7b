#pragma once

#include "console/fleet/alerts.hpp"
#include "console/fleet/memory.hpp"
#include "console/history/events.hpp"
#include "console/watch/partner_watch.hpp"
#include "console/watch/watched_store.hpp"
#include "entry_points/runtime_impl.hpp"
#include "transport/loop_timer.hpp"

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace console {

/// How soon a cluster needs attention, the most urgent first.
enum class Urgency {
    critical,
    unknown,
    degraded,    ///< Later: it works, but with less redundancy.
    recovering,  ///< Its worst problems are within their alert delays.
    healthy,
    unchecked,
};

/// The word in JSON documents: "needs_somebody".
std::string_view to_string(Urgency urgency) noexcept;
/// Unknown words are `unknown`.
Urgency urgency_from(std::string_view word) noexcept;
Urgency urgency_of(const WatchedCluster& cluster, Silenced silenced = Silenced::included);
/// The order of lists. A split brain comes first, because data is lost.
std::pair<Urgency, int> urgency_rank(Urgency urgency, std::optional<patroni::Verdict> verdict);

struct Row {
    const WatchedStore* store = nullptr;
    const WatchedCluster* cluster = nullptr;
    Urgency urgency = Urgency::healthy;

    const TimedProblem* problem() const;
    std::string path() const;
    /// What the console remembers of the members, as the value of `patctl::k_known_members`.
    std::string known_members() const;
};

/// "eu1/payments", percent-encoded.
std::string cluster_path(const std::string& store, const std::string& scope,
                         std::optional<int> group);

class FleetMonitor {
public:
    /// Called for visible changes of a cluster, or of a whole store (nullptr).
    using Changed = std::function<void(const WatchedStore&, const WatchedCluster*)>;

    FleetMonitor(patroni::Runtime& runtime, Changed changed)
        : runtime_(runtime),
          changed_(std::move(changed)),
          host_timer_(impl_of(runtime).context),
          alert_timer_(impl_of(runtime).context) {}

    /// `options`: those of patctl for the same store. Throws Failure (config unsupported).
    void add(std::string name, patroni::Seeds seeds, patroni::ClientOptions client_options,
             std::string options, std::string login_options = {});
    /// Call it before `start`.
    void set_history(std::unique_ptr<EventHistory> history);
    void start();
    void stop();

    const std::vector<std::shared_ptr<WatchedStore>>& stores() const { return stores_; }
    /// The most urgent first, then by name.
    std::vector<Row> rows(Silenced silenced = Silenced::included) const;
    /// `name` has the Citus group: "demo", "demo/0".
    std::optional<Row> find(std::string_view store, std::string_view name) const;
    void poll_soon(const Row& row);
    void add_planned_work(const Row& row, const PlannedWork& work);
    /// Returns false unless `WatchedCluster::can_forget`.
    bool forget(const Row& row, const std::string& member);
    /// Returns false if the cluster has no partner with this scope.
    bool forget_partner(const Row& row, const std::string& scope);

    /// By the name of the DCS.
    const std::map<std::string, Alerts>& alerts() const noexcept { return alerts_; }
    /// For a console with HTTPS.
    void watch_certificate(std::function<std::optional<patroni::ValidityPeriod>()> validity) {
        own_certificate_ = std::move(validity);
    }
    /// About the certificate and the history file of the console.
    std::vector<patroni::ClusterProblem> warnings() const;

    EventLog& events() noexcept { return events_; }
    const EventLog& events() const noexcept { return events_; }

private:
    void on_change(const WatchedStore& store, const WatchedCluster* cluster,
                   const LeaderChange* change);
    void restore(const WatchedStore& store, WatchedCluster& cluster);
    void end_finished_work(const WatchedStore& store, const WatchedCluster& cluster);
    void update_lost_hosts();
    void update_alerts();
    void save_outages(patroni::WallTime now);
    StoreState state_of(const WatchedStore& store) const;

    patroni::Runtime& runtime_;
    Changed changed_;
    std::vector<std::shared_ptr<WatchedStore>> stores_;
    EventLog events_;
    Memory memory_;
    PartnerWatch partners_;
    patroni::transport::LoopTimer host_timer_;
    std::map<std::string, Alerts> alerts_;
    patroni::transport::LoopTimer alert_timer_;
    patroni::WallTime started_at_{};
    patroni::WallTime outages_saved_at_{};
    std::function<std::optional<patroni::ValidityPeriod>()> own_certificate_;
};

}  // namespace console
