#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "console/history/cause_words.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"

#include <algorithm>

namespace console {
namespace {

constexpr std::size_t k_on_card = 5;
constexpr std::size_t k_on_page = 1000;

std::string total_text(const MonthTotal& total) {
    return count_text(total.count) + (total.count == 1 ? " outage" : " outages") + ", " +
           length_text(total.length, total.is_estimate) +
           (total.unmeasured > 0 ? " without " + count_text(total.unmeasured) + " unmeasured"
                                 : "") +
           (total.unconfirmed_length.count() > 0
                ? " (" + seconds_text(total.unconfirmed_length) + " unconfirmed)"
                : "");
}

std::string watched_text(const WatchedTime::Memory& watched) {
    if (!watched.since) {
        return "This console has not checked the cluster yet.";
    }
    const auto kept_since = OutageLog::kept_since(patroni::wall_now());
    const auto missed = std::chrono::ceil<std::chrono::seconds>(watched.missed);
    return "This list covers the time since " + time_text(std::max(*watched.since, kept_since)) +
           " UTC" +
           (missed.count() > 0 ? ", except for up to " + patroni::duration_text(missed) +
                                     " in which this console was not watching."
                               : ".");
}

std::string lead_text(const WatchedCluster& cluster, std::span<const Event> outages) {
    const WatchedTime::Memory watched = cluster.watched();
    const auto down_since = cluster.writes_down_since();
    const std::string down =
        down_since ? "Writes have been down since " + time_text(*down_since) + " UTC. " : "";
    if (outages.empty()) {
        return down + (down_since ? "No earlier outage" : "No outage") + " was recorded. " +
               watched_text(watched);
    }
    return down + watched_text(watched) +
           (outages.front().at < watched.since ? " Before that time, it may have gaps." : "") +
           " An outage is listed when writes have resumed. “Unconfirmed” means that no test write "
           "committed, but the network of this console may be the cause.";
}

/// The explanation names the cause again, so it opens only on request.
void add_cause(Html& html, const Event& event, bool is_operator) {
    if (event.facts.cause.empty()) {
        html << "<span class=dim>cause unknown</span>"_html;
        return;
    }
    const std::string summary = cause_in_one_line(event.facts.cause);
    const bool is_explained = is_operator && !event.facts.reason.empty();
    const std::string details =
        is_explained ? event.facts.reason : cause_in_words(event.facts.cause);
    if (details == summary) {
        html << summary;
    } else {
        html << "<details><summary>"_html << summary << "</summary>"_html << details
             << "</details>"_html;
    }
}

void add_outage(Html& html, const Event& event, bool is_operator) {
    const Outage& outage = *event.facts.outage;
    html << "<tr><td class=num>"_html << begin_text(outage, event.at) << "<td class=r>"_html
         << (outage.is_unconfirmed ? "<span class=chip>unconfirmed</span> "_html : ""_html)
         << length_text(outage) << "<td>"_html << short_name(outage.old_leader);
    if (outage.old_leader != event.member) {
        html << " → "_html << short_name(event.member);
    }
    html << "<td>"_html
         << (!outage.is_planned   ? ""
             : *outage.is_planned ? "planned"
                                  : "unplanned")
         << "<td class=cause>"_html;
    add_cause(html, event, is_operator);
}

Html outage_table(std::span<const Event> outages, std::size_t max, bool is_operator) {
    Html html;
    html << "<table class=members><thead><tr><th>Began (UTC)<th class=r>Without writes<th>Leader"
            "<th>Planned<th>Cause</thead><tbody>"_html;
    const auto shown = outages.last(std::min(outages.size(), max));
    std::for_each(shown.rbegin(), shown.rend(),
                  [&](const Event& event) { add_outage(html, event, is_operator); });
    html << "</tbody></table>"_html;
    return html;
}

Html month_table(std::span<const Event> outages) {
    Html html;
    html
        << "<table class=members><thead><tr><th>Month (UTC)<th>Total<th>Planned</thead><tbody>"_html;
    for (const MonthTotal& total : month_totals(outages)) {
        html << "<tr><td class=num>"_html << total.month << "<td>"_html << total_text(total)
             << "<td data-label=planned>"_html << seconds_text(total.planned_length);
    }
    html << "</tbody></table>"_html;
    return html;
}

}  // namespace

Html outages_card(const Row& row, std::span<const Event> outages, bool is_operator) {
    Html html;
    if (!outages.empty()) {
        const auto months = month_totals(outages, patroni::wall_now());
        html << "<section class=card><h2>Outages <a href=\"/c/"_html << row.path()
             << "/outages\">this month: "_html
             << (months.empty() ? "none recorded" : total_text(months.back()))
             << " · all</a></h2>"_html << outage_table(outages, k_on_card, is_operator)
             << "</section>"_html;
    }
    return html;
}

Page outages_page(const Row& row, std::span<const Event> outages, bool is_operator) {
    const std::string name = row.cluster->name();
    Page page{"Outages of " + name, "", "", {}};
    Html& html = page.content;
    html << "<main class=wide data-cluster=\""_html << row.path() << "\">"_html
         << crumb(row.path(), row.store->name(), name) << "<h1>Outages of "_html
         << short_name(name, 60) << "</h1><p class=lead>"_html << lead_text(*row.cluster, outages)
         << "</p>"_html;
    if (!outages.empty()) {
        html << "<section class=card>"_html << month_table(outages)
             << "</section><section class=card>"_html
             << outage_table(outages, k_on_page, is_operator) << "</section>"_html;
    }
    if (outages.size() > k_on_page) {
        html << "<p class=more>Older ones are in the API, and on Events.</p>"_html;
    }
    html << "</main>"_html;
    return page;
}

}  // namespace console
