#pragma once

#include "console/actions/changes.hpp"
#include "console/fleet/fleet_view.hpp"
#include "console/history/event_search.hpp"
#include "console/pages/html.hpp"

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace console {

struct Page {
    std::string title;
    std::string current;  ///< The active entry of the navigation: "Clusters".
    std::string query;
    Html content;
};

/// Clusters per page. A browser needs seconds for thousands of them.
inline constexpr std::size_t k_page = 100;
/// The clusters that match `query`, the most urgent first, from line `begin` on. `fleet` must have
/// them up to the end of the page.
Page fleet_page(const FleetView& fleet, const std::string& query, std::size_t begin);
/// `active_change`: the running change of this cluster.
Page cluster_page(const FleetMonitor& fleet, const Row& row, bool is_operator,
                  const std::optional<Change>& active_change = {});
/// The plan of a change, with a button to execute it. `change` is nullptr until a member is chosen.
/// `obstacle`: why there is no button.
Page change_page(const EventLog& events, const Row& row, const ChangeKind& kind,
                 const Change* change, const std::string& obstacle,
                 const std::optional<Change>& active_change);
/// `document`: see `diagnosis_document`.
Page diagnosis_page(const Row& row, const patroni::Value& document);
Page progress_page(const FleetMonitor& fleet, const Change& change);
/// `next`: the position of the next page; empty: there is none.
Page events_page(const std::vector<Event>& events, const EventQuery& query,
                 const std::string& next = {});
/// `outages`: see `OutageLog::of`.
Page outages_page(const Row& row, std::span<const Event> outages, bool is_operator);
Page silences_page(const FleetMonitor& fleet, bool is_operator, const std::string& client_options);
Page missing_page(const FleetMonitor& fleet);

std::string document(const Page& page);
/// Adds the name and the role of the visitor to a `document`.
void add_user(std::string& document, const std::string& name, bool is_operator);
/// Only the content, which the script of an open page requests.
std::string part(const Page& page);

Html crumb(const std::string& path, const std::string& store, const std::string& cluster);
/// Starts a diagnosis and opens its page. `is_main`: the most important button of the page.
Html diagnosis_button(const Row& row, const std::string& text, bool is_main);
Html progress_link(const std::optional<Change>& active_change);
Html topology_drawing(const WatchedCluster& cluster);
/// The roles that this console has observed; empty in its first seconds.
Html role_drawing(const WatchedCluster& cluster);
Html member_table(const Row& row, bool is_operator);
/// "leader", "sync standby", "old primary".
std::string role_label(const patroni::ClusterStatus& status, const patroni::MemberHealth& member);
/// The total of this month and the last outages; empty if there are none.
Html outages_card(const Row& row, std::span<const Event> outages, bool is_operator);
/// Empty if the cluster has no silence.
Html silences_card(const Row& row, bool is_operator);
/// The search for the events of one cluster.
std::string cluster_query(const std::string& store, const std::string& cluster);
Html event_rows(const std::vector<Event>& events, bool with_cluster);

}  // namespace console
