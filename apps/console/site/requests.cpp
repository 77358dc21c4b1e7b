#include "console/site/requests.hpp"

namespace console {

std::optional<Row> find_row(const FleetMonitor& fleet, std::string_view path) {
    // A link of the dashboard ends with the Citus group, which can be empty.
    if (path.ends_with('/')) {
        path.remove_suffix(1);
    }
    const auto slash = path.find('/');
    return slash == std::string_view::npos
               ? std::nullopt
               : fleet.find(patroni::percent_decode(path.substr(0, slash), false),
                            patroni::percent_decode(path.substr(slash + 1), false));
}

std::optional<Row> find_row_of(std::string_view action, const FleetMonitor& fleet,
                               std::string_view path) {
    for (const std::string_view begin : {std::string_view("/c/"), k_clusters}) {
        if (path.starts_with(begin) && path.substr(begin.size()).ends_with(action)) {
            path.remove_prefix(begin.size());
            return find_row(fleet, path.substr(0, path.size() - action.size()));
        }
    }
    return std::nullopt;
}

patroni::http_protocol::Response unknown_cluster(const FleetMonitor& fleet) {
    const std::string names =
        patroni::joined(fleet.stores(), ", ", [](const auto& store) { return store->name(); });
    return patroni::daemon_support::respond(404, "there is no such cluster; this console watches " +
                                                     (names.empty() ? "no DCS" : names) + "\n");
}

std::size_t number_in(const patroni::Query& query, std::string_view key, std::size_t fallback) {
    const auto text = patroni::find_parameter(query, key);
    return text ? patroni::parse_integer<std::size_t>(*text).value_or(fallback) : fallback;
}

std::optional<patroni::http_protocol::Response> number_refusal(const patroni::Query& query,
                                                               std::string_view path) {
    for (const std::string key : {path == "/" ? "from" : "limit", "offset"}) {
        const auto text = patroni::find_parameter(query, key);
        if (text && !patroni::parse_integer<std::size_t>(*text)) {
            return patroni::daemon_support::respond(
                400, key + ": expected a whole number; got " + patroni::in_quotes(*text) + "\n");
        }
    }
    return std::nullopt;
}

}  // namespace console
