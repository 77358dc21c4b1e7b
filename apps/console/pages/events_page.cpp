#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"
#include "console/history/outage_text.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <map>

namespace console {
namespace {

std::string date_of(patroni::WallTime at) {
    return patroni::to_iso(at).substr(0, 10);
}

std::string day_text(const std::string& date) {
    const patroni::WallTime now = patroni::wall_now();
    return date == date_of(now)                          ? "Today"
           : date == date_of(now - std::chrono::days(1)) ? "Yesterday"
                                                         : date;
}

std::string kind_name(std::string_view kind) {
    return kind == k_leader_change ? "Leader changes"
           : kind == k_outage      ? "Outages"
           : kind == k_change      ? "Changes"
           : kind == k_work        ? "Silences"
                                   : problem_name(kind);
}

std::string end_text(const Event& event) {
    if (event.facts.outage) {
        return "began " + begin_text(*event.facts.outage, event.at);
    }
    if (event.kind == k_leader || event.kind == k_work || event.kind == k_login_failed) {
        return "";
    }
    if (event.kind == k_change) {
        return event.ended ? "" : "in progress";
    }
    return event.ended ? "lasted " + patroni::duration_text(*event.ended - event.at) : "open";
}

Html filter_link(const std::string& query, const Html& text) {
    Html html;
    html << "<a href=\"?q="_html << patroni::percent_encode_query(query) << "\">"_html << text
         << "</a>"_html;
    return html;
}

/// The page of the cluster, or the other events of the DCS.
Html subject_link(const Event& event) {
    if (event.cluster.empty()) {
        return event.store.empty() ? Html()
                                   : filter_link("store:" + event.store, short_name(event.store));
    }
    Html html;
    html << "<a href=\""_html << event.peer << "/c/"_html
         << cluster_path(event.store, event.cluster, std::nullopt) << "\">"_html
         << short_name(event.cluster, k_whole_name) << " <span class=store>"_html
         << short_name(event.store) << "</span></a>"_html;
    return html;
}

std::map<std::string_view, std::size_t> count_by_kind(const std::vector<Event>& events) {
    std::map<std::string_view, std::size_t> counts;
    for (const Event& event : events) {
        if (event.kind != k_leader) {
            ++counts[event.kind];
        }
        for (const std::string_view kind : {k_leader_change, k_outage}) {
            if (has_kind(event, kind)) {
                ++counts[kind];
            }
        }
    }
    return counts;
}

/// A link for each kind in the list, which narrows the search. `is_whole`: there is no other page.
Html kind_filters(const std::vector<Event>& events, const std::string& query, bool is_whole) {
    const auto counts = count_by_kind(events);
    const auto words = patroni::split(query, ' ');
    Html html;
    html << "<nav class=filters aria-label=Filters>"_html;
    if (!query.empty()) {
        html << "<a href=\"?\">Clear the filter</a>"_html;
    }
    for (const auto& [kind, count] : counts) {
        const std::string filter = "kind:" + std::string(kind);
        if (counts.size() > 1 && !std::ranges::contains(words, filter)) {
            html << filter_link(query + (query.empty() ? "" : " ") + filter,
                                Html() << kind_name(kind) << " <b>"_html << count
                                       << (is_whole ? "" : "+") << "</b>"_html);
        }
    }
    html << "</nav>"_html;
    return html;
}

Html no_events(const EventSearch& search) {
    Html html;
    html << "<p class=more>No matching events."_html;
    for (const std::string& hint : search.hints()) {
        html << " "_html << hint;
    }
    html << "</p>"_html;
    return html;
}

}  // namespace

std::string cluster_query(const std::string& store, const std::string& cluster) {
    return "store:" + store + " cluster:" + cluster;
}

Html event_rows(const std::vector<Event>& events, bool with_cluster) {
    Html html;
    html << "<table class=log><tbody>"_html;
    std::string date;
    for (const Event& event : events) {
        if (std::exchange(date, date_of(event.at)) != date_of(event.at)) {
            html << "<tr class=day><th colspan="_html << (with_cluster ? 4 : 3) << ">"_html
                 << day_text(date);
        }
        html << "<tr class=\""_html << (event.is_critical && !event.ended ? "crit" : "")
             << "\"><td class=num title=UTC>"_html << patroni::to_iso(event.at).substr(11, 8);
        if (with_cluster) {
            html << "<td class=name>"_html << subject_link(event);
        }
        html << "<td class=text>"_html << event.text << "<td>"_html << end_text(event);
    }
    html << "</tbody></table>"_html;
    return html;
}

Page events_page(const std::vector<Event>& events, const EventQuery& wanted,
                 const std::string& next) {
    const std::string& query = wanted.words;
    const std::string title = wanted.is_audit ? "Audit" : "Events";
    Page page{title, title, query, {}};
    page.content << "<main class=wide><h1>"_html << title << "</h1><p class=lead>"_html
                 << (wanted.is_audit
                         ? "Changes, silences and failed logins, newest first. Times are in UTC."
                         : "Newest first. Times are in UTC.")
                 << "</p>"_html;
    const EventSearch search(query, wanted.is_audit);
    const bool is_whole = next.empty() && wanted.before == EventQuery::k_newest;
    page.content << unknown_filters(search.unknown_words(), EventSearch::k_syntax)
                 << kind_filters(events, query, is_whole) << "<section class=card>"_html
                 << event_rows(events, true) << (events.empty() ? no_events(search) : Html())
                 << "</section>"_html;
    if (!next.empty()) {
        page.content << "<p class=more><a href=\"?q="_html << patroni::percent_encode_query(query)
                     << "&amp;before="_html << next << "\">Older events</a></p>"_html;
    }
    page.content << "</main>"_html;
    return page;
}

}  // namespace console
