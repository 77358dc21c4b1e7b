#include "advice/words.hpp"
#include "base/cluster_name.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "console/actions/hidden_paths.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::Value;
using patroni::codec::list_field;
using patroni::codec::text_field;

std::string with_full_stop(const std::string& text) {
    return text.ends_with('.') ? text : text + ".";
}

Html paragraph(const std::string& text) {
    Html html;
    if (!text.empty()) {
        html << "<p>"_html << with_full_stop(text) << "</p>"_html;
    }
    return html;
}

Html finding_card(const Value& finding) {
    Html html;
    const bool is_risk = patroni::cluster_settings::is_set(finding.find("risk"));
    const std::string severity = is_risk ? "risk" : text_field(finding, "severity");
    const std::string member = text_field(finding, "member");
    html << "<section class=\"card finding"_html << (severity == "critical" ? " crit" : "")
         << "\"><h2>"_html << (member.empty() ? "" : member + " ") << text_field(finding, "cause")
         << "<span>"_html << severity << "</span></h2>"_html;
    if (const std::string evidence = text_field(finding, "evidence"); !evidence.empty()) {
        html << "<p class=mono>"_html << evidence << "</p>"_html;
    }
    html << paragraph(text_field(finding, "effect")) << paragraph(text_field(finding, "remedy"));
    if (const std::string command = text_field(finding, "command"); !command.empty()) {
        html << command_box(command);
    }
    html << "</section>"_html;
    return html;
}

Html unexamined_card(const Value& document) {
    Html html;
    const auto& parts = list_field(document, "not_examined");
    if (parts.empty()) {
        return html;
    }
    html << "<section class=\"card finding\"><h2>Not examined</h2><ul>"_html;
    for (const Value& part : parts) {
        const std::string member = text_field(part, "member");
        html << "<li>"_html << (member.empty() ? "" : member + ": ")
             << with_full_stop(text_field(part, "reason")) << paragraph(text_field(part, "remedy"))
             << "</li>"_html;
    }
    html << "</ul></section>"_html;
    return html;
}

bool is_cause(const Value& finding) {
    return text_field(finding, "severity") != "note";
}

std::string summary_of(const Value& document) {
    const std::string ended = text_field(document, "ended");
    const std::string error = text_field(document, "error");
    if (text_field(document, "began").empty()) {
        return "This cluster has not been examined yet.";
    }
    if (ended.empty()) {
        return "Examining PostgreSQL, its logs and this host. This takes up to 10 seconds.";
    }
    return !error.empty() ? error
                          : "As of " + ended.substr(11, 8) + " UTC." +
                                (std::ranges::none_of(list_field(document, "findings"), &is_cause)
                                     ? " No cause was found in the parts that were examined."
                                     : "");
}

}  // namespace

Html diagnosis_button(const Row& row, const std::string& text, bool is_main) {
    Html html;
    html << "<form data-post=\"/api/v1/clusters/"_html << row.path()
         << "/doctor\" data-then=\"/c/"_html << row.path() << "/doctor\"><button class=\"btn"_html
         << (is_main ? " main" : " quiet") << "\">"_html << text
         << "</button><output class=warn></output></form>"_html;
    return html;
}

Page diagnosis_page(const Row& row, const Value& document) {
    const std::string cluster = row.cluster->name();
    Page page{"Causes " + cluster, "", "", {}};
    Html& html = page.content;
    html << "<main class=\"wide narrow\" data-cluster=\""_html << row.path() << "\">"_html
         << crumb(row.path(), row.store->name(), cluster);
    const bool is_first = text_field(document, "began").empty();
    if (is_first || !text_field(document, "ended").empty()) {
        html << "<nav class=btns>"_html
             << diagnosis_button(row, is_first ? "Find the cause" : "Examine again", true)
             << "</nav>"_html;
    }
    html << "<h1>Causes: "_html << cluster << "</h1><p class=lead>"_html << summary_of(document)
         << "</p>"_html;
    for (const Value& finding : list_field(document, "findings")) {
        html << finding_card(finding);
    }
    html << unexamined_card(document) << "<p class=lead>The same in a terminal:</p>"_html
         << command_box(without_file_options(patroni::advice::command_text(
                "doctor", row.store->options, patroni::ClusterName::parse(cluster).scope)))
         << "</main>"_html;
    return page;
}

}  // namespace console
