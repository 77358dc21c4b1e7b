#pragma once

#include "console/fleet/fleet_monitor.hpp"
#include "console/text/words.hpp"

#include <patroni/status.hpp>
#include <patroni/types/timestamp.hpp>

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace console {

struct ProblemLine {
    std::string kind;
    std::string member;
    std::string text;
    patroni::Severity severity = patroni::Severity::warning;
    bool is_open = false;  ///< False while it is silenced, so that `check fleet` is quiet.
    patroni::WallTime since{};
    std::string summary = {};
};

struct ClusterLine {
    std::string store;
    std::string scope;
    std::optional<int> group;
    std::string url;
    Urgency urgency = Urgency::unchecked;
    std::optional<patroni::Verdict> verdict;  ///< nullopt: its members were not polled yet.
    std::optional<std::string> leader;
    std::size_t member_count = 0;  ///< Also members whose keys expired lately.
    std::size_t healthy = 0;
    std::vector<std::pair<std::string, Sign>> signs;  ///< Of each member, the leader first.
    std::vector<std::string> candidates;
    std::optional<std::uint64_t> lag;
    std::vector<std::optional<std::uint64_t>> lags;
    std::vector<ProblemLine> problems;
    std::string advice;
    std::optional<bool> paused;
    std::optional<patroni::WallTime> writes_down_since;
    std::optional<patroni::WallTime> as_of;

    std::string name() const { return group ? scope + "/" + std::to_string(*group) : scope; }
    /// All running primaries, or the holder of the lock before the first poll; "-": none.
    std::string leader_text() const;
    const ProblemLine* problem() const { return problems.empty() ? nullptr : &problems.front(); }
};

ClusterLine line_of(const Row& row);

struct StoreLine {
    std::string name;
    std::string source;  ///< "etcd3", or `k_console` for an unreachable console.
    std::uint64_t revision = 0;
    bool is_current = false;
    std::string outage;
    patroni::WallTime outage_since{};
    std::vector<std::string> lost_hosts = {};
    std::vector<Urgency> clusters = {};
    std::size_t without_writes = 0;

    static constexpr std::string_view k_console = "patctl serve";
    bool is_console() const { return source == k_console; }
};

/// The list of clusters of this console and of others: a summary, and the most urgent clusters.
struct FleetView {
    FleetView() = default;
    /// Pages include silenced problems, and the API leaves them out. `without_writes` always
    /// includes them.
    FleetView(const FleetMonitor& fleet, const std::string& query, std::size_t max,
              Silenced silenced = Silenced::included);
    void add(FleetView other, std::size_t max);

    std::size_t count(Urgency urgency) const;
    std::size_t size() const;
    std::size_t urgent_count() const { return count(Urgency::critical) + unreachable_stores(); }
    std::size_t unreachable_stores() const;
    /// False while clusters have not been read or checked.
    bool knows_all_clusters() const;
    /// "Writes are down in two clusters". Clusters come before an unreachable DCS.
    std::string headline() const;
    /// "One has two primaries, two have no leader. 42 degraded, 4,966 healthy."
    std::string details() const;

    std::vector<StoreLine> stores;
    std::vector<ClusterLine> clusters;  ///< The most urgent first.
    std::size_t total = 0;              ///< Clusters that match the query.
    using Counts = std::map<std::string, std::size_t>;
    Counts verdicts;
    Counts first_problems;  ///< The worst problem of each critical cluster.
    Counts problems;        ///< Clusters with an open problem of each kind.
    std::set<std::string> critical;
    std::set<std::string> warnings;       ///< About DCSs and consoles.
    std::vector<std::string> host_hints;  ///< See the function. Only if no cluster matches.

    std::size_t without_writes = 0;
    std::size_t pending_critical = 0;
    std::size_t in_planned_work = 0;  ///< It has problems, and all are silenced.
    std::size_t paused = 0;
    std::size_t restarts = 0;
    std::size_t changed = 0;
    std::size_t mixed = 0;

private:
    std::string writes_headline() const;
    void add(const Row& row, Silenced silenced);
    void add(const WatchedStore& store, const EventLog& events, Silenced silenced);
};

/// The numbers of clusters, with their fields in `GET /api/v1/fleet`.
inline constexpr std::array<std::pair<std::string_view, std::size_t FleetView::*>, 7>
    k_fleet_counters{{{"without_writes", &FleetView::without_writes},
                      {"in_doubt", &FleetView::pending_critical},
                      {"in_work", &FleetView::in_planned_work},
                      {"paused", &FleetView::paused},
                      {"pending_restart", &FleetView::restarts},
                      {"changed", &FleetView::changed},
                      {"mixed_versions", &FleetView::mixed}}};

}  // namespace console
