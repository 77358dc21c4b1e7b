#pragma once

#include "console/actions/changes.hpp"
#include "console/fleet/fleet_view.hpp"
#include "daemon_support/metrics_page.hpp"

#include <patroni/types/value.hpp>

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

namespace console {

// The responses for programs: docs/operations/console.md.

struct OwnCounts {
    std::map<std::pair<std::string, int>, std::uint64_t> requests;         ///< By route and status.
    std::map<std::pair<std::string, std::string>, std::uint64_t> changes;  ///< Command, outcome.
    std::size_t streams = 0;
};
patroni::daemon_support::MetricsPage::Labels labels_of(const WatchedCluster& cluster);
/// `GET /metrics`.
std::string metrics(const FleetMonitor& fleet, const OwnCounts& own, const std::string& url);
/// `GET /metrics/members`: Patroni's own metrics, of members that responded to the last poll.
std::string member_metrics(const FleetMonitor& fleet);

/// The documents that consoles read from each other.
inline constexpr std::string_view k_fleet_format = "patroni.fleet/2";
inline constexpr std::string_view k_events_format = "patroni.events/1";

/// `GET /api/v1/fleet`, with the clusters from `offset` on.
patroni::Value fleet_document(const FleetView& fleet, std::size_t offset = 0);
/// The same document of another console.
FleetView read_fleet_document(const patroni::Value& document);
patroni::Value line_document(const ClusterLine& line);
/// `GET /api/v1/clusters/STORE/SCOPE`.
patroni::Value cluster_document(const Row& row);
/// `GET /api/v1/clusters/STORE/SCOPE/outages`. Explanations come from logs, so only operators get
/// them.
patroni::Value outages_document(const Row& row, std::span<const Event> outages, bool is_operator);
/// `GET /api/v1/silences`.
patroni::Value silences_document(const FleetMonitor& fleet);
/// `GET /api/v1/events`. `next`: the value of `before` for the next page; empty: there is none.
patroni::Value events_document(const std::vector<Event>& events, const std::string& next = {});
std::vector<Event> read_events_document(const patroni::Value& document);
/// `POST /api/v1/plans`, `GET /api/v1/operations/ID`.
patroni::Value change_document(const Change& change);
/// `GET /api/v1/targets`: Prometheus' HTTP service discovery, for Patroni's own metrics.
patroni::Value targets_document(const FleetMonitor& fleet);

}  // namespace console
