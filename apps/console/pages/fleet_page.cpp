#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"
#include "console/fleet/fleet_view.hpp"
#include "console/fleet/search.hpp"
#include "console/fleet/search_hints.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace console {
namespace {

using patctl::render::size_text;

void add_filter(Html& html, std::string_view name, const std::string& query, std::size_t count,
                std::string_view tone, const std::string& current, bool is_exact = true) {
    html << "<a href=\"/"_html
         << (query.empty() ? "" : "?q=" + patroni::percent_encode_query(query))
         << "\" class=\""_html << (query == current ? "on" : "") << "\"><span>"_html << name
         << "</span><b class=\""_html << (count > 0 ? tone : "") << "\">"_html
         << (is_exact     ? count_text(count)
             : count == 0 ? "?"
                          : count_text(count) + "+")
         << "</b></a>"_html;
}

Html filters(const FleetView& fleet, const std::string& query) {
    Html html;
    html << "<aside><h2>Clusters</h2>"_html;
    add_filter(html, "All clusters", "", fleet.size(), "", query);
    add_filter(html, "Needs attention now", "now", fleet.count(Urgency::critical), "crit", query,
               fleet.knows_all_clusters());
    // A cluster counts only after its alert delay, because it may be in a switchover.
    add_filter(html, "Writes are down", "nowrites", fleet.without_writes, "crit", query,
               fleet.knows_all_clusters() && fleet.pending_critical == 0);
    html << (fleet.problems.empty() ? ""_html : "<h2>Problems</h2>"_html);
    for (const auto& [kind, count] : fleet.problems) {
        add_filter(html, problem_name(kind), "problem:" + kind, count,
                   fleet.critical.contains(kind) ? "crit" : "warn", query);
    }
    html << "<h2>Other</h2>"_html;
    add_filter(html, "Restart pending", "restart", fleet.restarts, "", query);
    add_filter(html, "Paused", "paused", fleet.paused, "", query);
    add_filter(html, "Leader change, 24 h", "changed", fleet.changed, "", query);
    add_filter(html, "Mixed versions", "mixed", fleet.mixed, "", query);
    html << "<h2>DCS</h2>"_html;
    for (const StoreLine& store : fleet.stores) {
        add_filter(html, store.name, "store:" + store.name, store.clusters.size(), "", query);
    }
    html << "</aside>"_html;
    return html;
}

void add_name(Html& html, const ClusterLine& line, bool has_stores) {
    html << "<span class=name>"_html << short_name(line.name(), k_whole_name) << "</span>"_html;
    if (has_stores) {
        html << " <span class=store>"_html << line.store << "</span>"_html;
    }
    if (line.paused == true) {
        html << " <span class=\"chip w\">paused</span>"_html;
    }
}

std::string age_text(const ProblemLine* problem) {
    return problem == nullptr ? "" : patroni::duration_text(patroni::wall_now() - problem->since);
}

std::string summary_of(const ProblemLine* problem) {
    return problem == nullptr ? "" : problem->summary;
}

void add_urgent(Html& html, const ClusterLine& line, bool has_stores) {
    const ProblemLine* problem = line.problem();
    html << "<a data-key=\""_html << line.store << "/"_html << line.name() << "\" href=\""_html
         << line.url << "\">"_html << mark(line.urgency, line.verdict, 15) << "<span>"_html;
    add_name(html, line, has_stores);
    html << "<br><span class=verdict>"_html
         << (line.writes_down_since ? "Writes are down"
             : problem != nullptr   ? problem_name(problem->kind)
                                    : "")
         << "</span></span><span><span class=what>"_html << summary_of(problem)
         << "</span><br><span class=why>"_html << line.advice << "</span></span>"_html
         << draw(line.signs) << "<span class=age>"_html << age_text(problem) << "</span></a>"_html;
}

void add_line(Html& html, const ClusterLine& line, bool has_stores) {
    const ProblemLine* problem = line.problem();
    const std::string summary =
        line.urgency == Urgency::unchecked ? "Not checked yet" : summary_of(problem);
    html << "<tr data-key=\""_html << line.store << "/"_html << line.name() << "\" class=\""_html
         << (problem == nullptr ? "well" : "") << "\"><td>"_html << mark(line.urgency, line.verdict)
         << (summary.empty() ? "<td class=title colspan=2>"_html : "<td class=title>"_html)
         << "<a href=\""_html << line.url << "\">"_html;
    add_name(html, line, has_stores);
    html << "</a>"_html;
    if (!summary.empty()) {
        html << "<td class=summary><span class=lines>"_html << summary << "</span>"_html;
    }
    html << "<td class=signs>"_html << draw(line.signs) << "<td class=\"dim leader\">"_html
         << short_name(line.leader_text(), 16) << "<td class=lag>"_html << sparkline(line.lags)
         << "<span>"_html << size_text(line.lag) << "</span><td class=age>"_html
         << age_text(problem);
}

Html cluster_list(const FleetView& fleet, std::size_t begin, std::size_t end) {
    Html html;
    const bool has_stores = fleet.stores.size() > 1;
    const auto& lines = fleet.clusters;
    std::size_t i = begin;
    if (i < end && lines[i].urgency == Urgency::critical) {
        html << "<div class=urgent>"_html;
        for (; i < end && lines[i].urgency == Urgency::critical; ++i) {
            add_urgent(html, lines[i], has_stores);
        }
        html << "</div>"_html;
    }
    if (i < end) {
        html << "<table class=list><thead><tr><th><th>Cluster<th>Problem<th>Members<th>Leader"
                "<th class=lag>Lag, last hour<th class=age>Duration</thead><tbody>"_html;
        for (; i < end; ++i) {
            add_line(html, lines[i], has_stores);
        }
        html << "</tbody></table>"_html;
    }
    return html;
}

Html fleet_heading(const FleetView& fleet) {
    Html html;
    html << "<h1>"_html << fleet.headline() << "</h1><p class=lead>"_html << fleet.details()
         << "</p>"_html;
    return html;
}

/// The state of the whole fleet stays on the page, because a search must not hide an alert.
Html search_heading(const FleetView& fleet, const std::string& query) {
    const Search search(query);
    Html html;
    html << "<h1>"_html << (fleet.total == 0 ? "No" : count_text(fleet.total))
         << (fleet.total <= 1 ? " cluster matches “" : " clusters match “") << query
         << "”</h1>"_html
         << "<p class=\"lead"_html << (fleet.urgent_count() > 0 ? " crit" : "")
         << "\"><a href=\"/\">All clusters: "_html << fleet.headline() << ".</a></p>"_html
         << unknown_filters(search.unknown_words(), Search::k_syntax);
    if (fleet.unreachable_stores() > 0 || !fleet.knows_all_clusters()) {
        html << "<p class=\"lead warn\">Matches may be missing. "_html << fleet.details()
             << "</p>"_html;
    }
    if (fleet.total == 0) {
        for (const std::string& hint : search_hints(search, fleet)) {
            html << "<p class=\"lead warn\">"_html << hint << "</p>"_html;
        }
    }
    return html;
}

}  // namespace

Page fleet_page(const FleetView& fleet, const std::string& query, std::size_t begin) {
    const std::size_t now = fleet.urgent_count();
    Page page{(now > 0 ? std::to_string(now) + " · " : "") + "Clusters", "Clusters", query, {}};
    Html& html = page.content;
    html << "<div class=shell>"_html << filters(fleet, query) << "<main>"_html
         << (patroni::trim(query).empty() ? fleet_heading(fleet) : search_heading(fleet, query));
    for (const std::string& warning : fleet.warnings) {
        html << "<p class=\"lead warn\">"_html << warning << ".</p>"_html;
    }
    const std::size_t end = std::min(begin + k_page, fleet.clusters.size());
    html << cluster_list(fleet, std::min(begin, end), end);
    if (end < fleet.total) {
        html << "<p class=more><a href=\"/?q="_html << patroni::percent_encode_query(query)
             << "&amp;from="_html << end << "\">The next "_html
             << std::min(k_page, fleet.total - end) << "</a></p>"_html;
    }
    html << "</main></div><footer><span><kbd>j</kbd> <kbd>k</kbd> move</span><span><kbd>↵</kbd> "
            "open</span><span><kbd>/</kbd> search</span><span><kbd>1</kbd>–<kbd>5</kbd> "
            "filter</span><span><kbd>g</kbd> <kbd>e</kbd> "
            "events</span><span><kbd>?</kbd> all keys</span><span class=range>"_html
         << (fleet.clusters.empty() ? 0 : begin + 1) << "–"_html << end << " of "_html
         << count_text(fleet.total) << "</span></footer>"_html;
    return page;
}

}  // namespace console
