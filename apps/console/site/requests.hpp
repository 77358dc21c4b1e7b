#pragma once

#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "console/fleet/fleet_monitor.hpp"
#include "console/fleet/search.hpp"
#include "daemon_support/embedded_http_server.hpp"

#include <optional>
#include <string>
#include <string_view>

// The paths and parameters of requests.
namespace console {

inline constexpr std::string_view k_clusters = "/api/v1/clusters/";

/// STORE/SCOPE or STORE/SCOPE/GROUP, each percent-encoded.
std::optional<Row> find_row(const FleetMonitor& fleet, std::string_view path);
/// The cluster of /c/STORE/SCOPE/ACTION or /api/v1/clusters/STORE/SCOPE/ACTION.
std::optional<Row> find_row_of(std::string_view action, const FleetMonitor& fleet,
                               std::string_view path);
/// Lists the DCSs, because one without `--store` has a name that the user has not chosen.
patroni::http_protocol::Response unknown_cluster(const FleetMonitor& fleet);

std::size_t number_in(const patroni::Query& query, std::string_view key, std::size_t fallback);
/// Returns the response for a parameter that should be a number, but is not.
std::optional<patroni::http_protocol::Response> number_refusal(const patroni::Query& query,
                                                               std::string_view path);

/// A misspelt filter must not match everything. Another console passes on the search of its page,
/// which reports the filter itself.
template <class AnySearch>
std::optional<patroni::http_protocol::Response> search_refusal(const AnySearch& search,
                                                               const patroni::Query& query) {
    if (search.unknown_words().empty() || patroni::find_parameter(query, "own")) {
        return std::nullopt;
    }
    const std::string& word = search.unknown_words().front();
    return patroni::daemon_support::respond(400, "unknown filter " + patroni::in_quotes(word) +
                                                     "; use " +
                                                     valid_words(word, AnySearch::k_syntax) + "\n");
}

}  // namespace console
