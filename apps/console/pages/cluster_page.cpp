#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"
#include "console/actions/hidden_paths.hpp"
#include "console/fleet/advice.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;

constexpr std::size_t k_events = 20;

Html steps_card(const Row& row, bool is_operator) {
    const TimedProblem* problem = current_problem(row);
    const bool is_alarm =
        problem != nullptr && problem->what.severity == patroni::Severity::critical;
    Html html;
    html << "<section class=\"card advice\"><h2>Next steps</h2><p class=\"calm"_html
         << (is_alarm ? " alarm" : "") << "\">"_html << advice(row) << "</p><ol class=steps>"_html;
    for (const Step& step : next_steps(row)) {
        html << "<li>"_html << step.text;
        if (!step.command.empty()) {
            html << command_box(is_operator ? step.command : without_file_options(step.command));
        }
    }
    html << "</ol></section>"_html;
    return html;
}

/// The page does not wait for an alert delay if both the test writes and the polls show a failure,
/// or if Patroni cannot end it.
Urgency shown_urgency(const Row& row) {
    const bool is_down =
        row.cluster->leadership().no_commit_since() && !row.cluster->status().accepts_writes();
    const TimedProblem* problem = current_problem(row);
    const bool needs_user = problem != nullptr &&
                            problem->what.severity == patroni::Severity::critical &&
                            !may_recover(row, *problem);
    return is_down || needs_user ? Urgency::critical : row.urgency;
}

Html outage_line(const WatchedStore& store) {
    Html html;
    if (store.outage()) {
        html << "<p class=\"lead warn\">"_html << *store.outage() << ".</p>"_html;
    }
    return html;
}

Html topology_card(const Row& row) {
    const auto& members = row.cluster->status().members;
    const auto responses = std::ranges::count_if(
        members, [](const MemberHealth& one) { return one.observed_at.has_value(); });
    Html html;
    html << "<section class=\"card topology\"><h2>Topology <span>as of "_html
         << time_text(*row.cluster->checked_at()) << " UTC · "_html << responses << " of "_html
         << members.size() << " members responded"_html
         << "</span></h2>"_html << topology_drawing(*row.cluster) << "</section>"_html;
    return html;
}

/// `field` is "member" or "partner".
Html forget_button(const Row& row, std::string_view field, const std::string& name,
                   std::string_view question) {
    Html html;
    html << "<form data-post=\"/api/v1/clusters/"_html << row.path()
         << "/forget\"><input type=hidden name="_html << field << " value=\""_html << name
         << "\"><button class=link>"_html << question << " Forget "_html << short_name(name)
         << "</button> <output class=warn></output></form>"_html;
    return html;
}

/// The summary opens to the whole message, which can have keys and addresses.
void add_problem(Html& html, const Row& row, const TimedProblem& problem, bool is_operator) {
    const auto& [kind, member] = std::tie(problem.what.kind, problem.what.member);
    html << "<div class=\"prob"_html << (problem.is_critical() ? " crit" : "")
         << "\"><details><summary>"_html << summary(row.cluster->status(), problem)
         << "</summary><p>"_html << sentence(problem) << "<br>Since "_html
         << time_text(problem.since) << " UTC. Kind: <code>"_html << kind
         << "</code></p></details><span class=age>"_html
         << patroni::duration_text(patroni::wall_now() - problem.since)
         << "</span><div class=note>"_html << problem_name(kind)
         << (may_recover(row, problem) ? "; usually resolves on its own" : "");
    if (is_operator && kind == patroni::problem_kind::gone && row.cluster->can_forget(member)) {
        html << forget_button(row, "member", member, "Removed or renamed?");
    }
    html << "</div></div>"_html;
}

/// For partners that may have been made independent, or removed.
Html partner_buttons(const Row& row) {
    const ClusterStatus& status = row.cluster->status();
    Html html;
    for (const patroni::PartnerStatus& partner : status.partners) {
        if (status.primary && partner.has_primary != false) {
            html << forget_button(row, "partner", partner.scope, "Independent or removed?");
        }
    }
    return html;
}

/// The changes that are possible now, the most likely first. Reinit is in the table of members.
std::vector<std::string_view> possible_changes(const Row& row) {
    const ClusterStatus& status = row.cluster->status();
    std::vector<std::string_view> commands;
    if (row.store->is_down()) {
        return commands;
    }
    if (status.paused == true) {
        commands.emplace_back("resume");
    }
    if (!other_primaries(status).empty()) {
        return commands;
    }
    if (status.leader() == nullptr && shown_urgency(row) == Urgency::critical) {
        commands.emplace_back("failover");
    } else if (status.leader() != nullptr && status.members.size() > 1) {
        commands.emplace_back("switchover");
    }
    commands.emplace_back("restart");
    if (status.paused != true) {
        commands.emplace_back("pause");
    }
    return commands;
}

/// Each link to a change shows a plan first. A viewer gets the state instead.
Html actions(const Row& row, bool is_operator) {
    const bool has_problems = !row.cluster->problems().empty();
    const Html diagnosis = diagnosis_button(row, "Find the cause", has_problems);
    Html html;
    html << "<nav class=btns>"_html << (has_problems ? diagnosis : Html());
    if (is_operator) {
        bool is_first = true;
        for (const std::string_view command : possible_changes(row)) {
            html << "<a class=\"btn"_html << (std::exchange(is_first, false) ? "" : " quiet")
                 << "\" href=\"/c/"_html << row.path() << "/"_html << command << "\">"_html
                 << find_change_kind(command)->title << "…</a>"_html;
        }
    } else {
        html << (row.cluster->status().paused == true ? "<span class=\"chip w\">paused</span>"_html
                                                      : "<span class=chip>not paused</span>"_html)
             << "<span class=chip>read-only access</span>"_html;
    }
    html << (has_problems ? Html() : diagnosis) << "</nav>"_html;
    return html;
}

Html events_card(const FleetMonitor& fleet, const Row& row) {
    Html html;
    const auto events = fleet.events().of_cluster(row.store->name(), row.cluster->name(), k_events);
    if (!events.empty()) {
        html << "<section class=card><h2>Events <a href=\"/events?q="_html
             << patroni::percent_encode_query(cluster_query(row.store->name(), row.cluster->name()))
             << "\">all</a></h2>"_html << event_rows(events, false) << "</section>"_html;
    }
    return html;
}

}  // namespace

Page cluster_page(const FleetMonitor& fleet, const Row& row, bool is_operator,
                  const std::optional<Change>& active_change) {
    const WatchedCluster& cluster = *row.cluster;
    const Urgency urgency = shown_urgency(row);
    Page page{(urgency == Urgency::critical ? "! " : "") + cluster.name(), "", "", {}};
    Html& html = page.content;
    html << "<main class=\"wide cluster\" data-cluster=\""_html << row.path() << "\">"_html
         << crumb(row.path(), row.store->name(), cluster.name())
         << (cluster.checked_at() ? actions(row, is_operator) : Html()) << "<h1>"_html
         << mark(urgency, cluster.status().verdict, 17) << " "_html
         << short_name(cluster.name(), 60) << "</h1>"_html;
    if (!cluster.checked_at()) {
        html << "<p class=lead>Its members have not been checked yet.</p></main>"_html;
        return page;
    }
    html << (urgency == Urgency::critical ? "<p class=\"lead crit\">"_html : "<p class=lead>"_html)
         << state_text(cluster) << "</p>"_html << (is_operator ? partner_buttons(row) : Html())
         << outage_line(*row.store) << progress_link(active_change) << "<div class=grid><div>"_html
         << topology_card(row);
    if (!cluster.problems().empty()) {
        html << "<section class=card><h2>Problems</h2>"_html;
        for (const TimedProblem& problem : cluster.problems()) {
            add_problem(html, row, problem, is_operator);
        }
        html << "</section>"_html;
    }
    html << "</div>"_html << steps_card(row, is_operator) << "</div><section class=card>"_html
         << member_table(row, is_operator) << "</section>"_html << silences_card(row, is_operator)
         << role_drawing(cluster)
         << outages_card(row, fleet.events().outages().of(row.store->name(), cluster.name()),
                         is_operator)
         << events_card(fleet, row) << "</main>"_html;
    return page;
}

}  // namespace console
