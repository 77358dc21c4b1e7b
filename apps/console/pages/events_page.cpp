#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"
#include "patctl/render/words.hpp"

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

std::string kind_name(const std::string& kind) {
    return kind == "leader"   ? "Leader changes"
           : kind == k_change ? "Changes"
           : kind == k_work   ? "Silences"
                              : problem_name(kind);
}

std::string end_text(const Event& event) {
    if (event.kind == "leader" || event.kind == k_work || event.kind == k_login_failed) {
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

/// A link for each kind in the list, which narrows the search.
Html kind_filters(const std::vector<Event>& events, const std::string& query) {
    std::map<std::string, std::size_t> counts;
    for (const Event& event : events) {
        ++counts[event.kind];
    }
    Html html;
    html << "<nav class=filters aria-label=Filters>"_html;
    if (!query.empty()) {
        html << "<a href=\"?\">Clear the filter</a>"_html;
    }
    for (const auto& [kind, count] : counts) {
        if (counts.size() > 1) {
            html << filter_link(query + (query.empty() ? "kind:" : " kind:") + kind,
                                Html() << kind_name(kind) << " <b>"_html << count << "</b>"_html);
        }
    }
    html << "</nav>"_html;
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
            html << "<td class=name>"_html
                 << (event.cluster.empty()
                         ? filter_link("store:" + event.store, short_name(event.store))
                         : filter_link(cluster_query(event.store, event.cluster),
                                       Html() << short_name(event.cluster)
                                              << " <span class=store>"_html
                                              << short_name(event.store) << "</span>"_html));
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
    const EventSearch search(query);
    for (const std::string& word : search.unknown_words()) {
        page.content << "<p class=warn>Unknown filter “"_html << word << "”. Use: "_html
                     << valid_words(word, EventSearch::k_syntax) << "</p>"_html;
    }
    page.content << kind_filters(events, query) << "<section class=card>"_html
                 << event_rows(events, true)
                 << (events.empty() ? "<p class=more>No matching events.</p>"_html : ""_html)
                 << "</section>"_html;
    if (!next.empty()) {
        page.content << "<p class=more><a href=\"?q="_html << patroni::percent_encode_query(query)
                     << "&amp;before="_html << next << "\">Older events</a></p>"_html;
    }
    page.content << "</main>"_html;
    return page;
}

}  // namespace console
