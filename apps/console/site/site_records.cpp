// The part of Site that lists events, outages and silences.
#include "console/actions/hidden_paths.hpp"
#include "console/history/event_search.hpp"
#include "console/pages/html_pages.hpp"
#include "console/site/requests.hpp"
#include "console/site/responses.hpp"
#include "console/site/site.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::daemon_support::respond;
using patroni::http_protocol::Response;

constexpr std::size_t k_max_listed_events = 1000;  ///< Per response.
constexpr std::size_t k_shown_events = 200;        ///< Per page.
constexpr std::string_view k_outages = "/outages";

/// The result of a change can name a file of the console's host.
std::vector<Event> shown_events(std::vector<Event> events, bool is_operator) {
    for (Event& event : events) {
        if (!is_operator && event.kind == k_change) {
            event.text = without_paths(event.text);
        }
    }
    return events;
}

}  // namespace

void Site::with_events(const EventQuery& query, bool asks_peers,
                       std::function<void(const std::vector<Event>&)> then) {
    const auto on_found = [this, alive = std::weak_ptr(alive_), query, asks_peers,
                           then = std::move(then)](std::vector<Event> own) {
        if (!alive.expired()) {
            asks_peers ? peers_.add_events(std::move(own), query, then) : then(own);
        }
    };
    // The reply owns the connection, so it must move to the loop, and must not be copied.
    const auto shared = std::make_shared<std::function<void(std::vector<Event>)>>(on_found);
    fleet_.events().search(
        {.matches = [search = EventSearch(query.words, query.is_audit)](
                        const Event& event) { return search.matches(event); },
         .before = query.before,
         .max = query.max,
         .done =
             [&runtime = runtime_, shared](std::optional<std::vector<Event>> found) {
                 runtime.post([then = std::exchange(*shared, nullptr), events = *std::move(found)] {
                     then(events);
                 });
             }});
}

void Site::list_events(const Request& request, std::string_view path, const Visitor& visitor,
                       const Reply& reply) {
    const patroni::Query parameters = patroni::parse_query(request.target);
    const auto parameter = [&](std::string_view name) {
        return patroni::find_parameter(parameters, name).value_or("");
    };
    const bool is_page = path != "/api/v1/events";
    EventQuery query{
        .words = parameter("q"),
        .is_audit = path == "/audit" || parameter("audit") == "1",
        .max = is_page ? k_shown_events
                       : std::min(number_in(parameters, "limit", k_page), k_max_listed_events)};
    if (!parameter("before").empty()) {
        const auto before = parse_position(parameter("before"));
        if (!before) {
            return reply(respond(400, "before: expected the value of `next` in the last page\n"));
        }
        query.before = *before;
    }
    if (!is_page && !parameter("kind").empty()) {
        query.words += " kind:" + parameter("kind");
    }
    if (auto refused = search_refusal(EventSearch(query.words), parameters); refused && !is_page) {
        return reply(*std::move(refused));
    }
    with_events(query, !peers_.empty() && !patroni::find_parameter(parameters, "own"),
                [=, is_part = wants_part(request)](const std::vector<Event>& found) {
                    const auto events = shown_events(found, visitor.may_change);
                    const bool is_full = !events.empty() && events.size() >= query.max;
                    const std::string next = is_full ? to_string(events.back().position()) : "";
                    reply(is_page ? html(events_page(events, query, next), is_part)
                                  : json(events_document(events, next)));
                });
}

/// Outages and silences.
std::optional<Response> Site::records_response(const Request& request, std::string_view path,
                                               const Visitor& visitor) {
    if (path == "/silences") {
        return html(silences_page(fleet_, visitor.may_change, client_options(request)),
                    wants_part(request));
    }
    if (path == "/api/v1/silences") {
        return json(silences_document(fleet_));
    }
    const auto row = find_row_of(k_outages, fleet_, path);
    if (!row) {
        return std::nullopt;
    }
    const auto outages = fleet_.events().outages().of(row->store->name(), row->cluster->name());
    return path.starts_with(k_clusters)
               ? json(outages_document(*row, outages, visitor.may_change))
               : html(outages_page(*row, outages, visitor.may_change), wants_part(request));
}

}  // namespace console
