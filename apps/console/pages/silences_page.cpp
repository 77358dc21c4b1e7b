#include "base/wall_now.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"

namespace console {
namespace {

Html end_button(const Row& row, const PlannedWork& work) {
    Html html;
    html
        << "<form data-post=\"/api/v1/silences/end\"><input type=hidden name=store value=\""_html
        << row.store->name() << "\"><input type=hidden name=scope value=\""_html
        << row.cluster->name() << "\"><input type=hidden name=member value=\""_html << work.member
        << "\"><button class=link>End the silence</button> <output class=warn></output></form>"_html;
    return html;
}

Html silence_rows(const Row& row, bool is_operator) {
    Html html;
    for (const PlannedWork& work : row.cluster->planned_work(patroni::wall_now())) {
        html << "<tr><td><a href=\"/c/"_html << row.path() << "\"><span class=name>"_html
             << short_name(row.cluster->name()) << "</span> <span class=store>"_html
             << row.store->name() << "</span></a><td>"_html
             << short_name(work.member.empty() ? "whole cluster" : work.member)
             << "<td class=num data-label=until>"_html << time_text(work.until)
             << "<td data-label=by>"_html << work.user << "<td class=cause>"_html << work.reason
             << "<td class=r>"_html << (is_operator ? end_button(row, work) : Html());
    }
    return html;
}

Html silence_table(const Html& rows) {
    Html html;
    html << "<table class=members><thead><tr><th>Cluster<th>Member<th>Until (UTC)<th>By<th>Reason"
            "<td></thead><tbody>"_html
         << rows << "</tbody></table>"_html;
    return html;
}

}  // namespace

Html silences_card(const Row& row, bool is_operator) {
    const Html rows = silence_rows(row, is_operator);
    Html html;
    if (!rows.text().empty()) {
        html << "<section class=card><h2>Silences</h2>"_html << silence_table(rows)
             << "</section>"_html;
    }
    return html;
}

Page silences_page(const FleetMonitor& fleet, bool is_operator, const std::string& client_options) {
    Html rows;
    for (const Row& row : fleet.rows()) {
        rows << silence_rows(row, is_operator);
    }
    Page page{"Silences", "Silences", "", {}};
    page.content << "<main class=wide><h1>Silences</h1><p class=lead>A silence stops alerts, but "
                    "the pages still report its problems. To add one: <code>patctl silence CLUSTER "
                    "30min --reason TEXT"_html
                 << client_options << "</code></p><section class=card>"_html;
    if (rows.text().empty()) {
        page.content << "<p class=more>No cluster of this console is silenced.</p>"_html;
    } else {
        page.content << silence_table(rows);
    }
    page.content << "</section></main>"_html;
    return page;
}

}  // namespace console
