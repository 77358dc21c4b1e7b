#include "advice/state_text.hpp"
#include "advice/words.hpp"
#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "cluster_settings/member_tags.hpp"
#include "codec/fields.hpp"
#include "console/actions/change_outcome.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace console {
namespace {

using patroni::MemberHealth;
using patroni::Value;
using patroni::codec::list_field;
using patroni::codec::text_field;
using Target = ChangeKind::Target;

std::string member_query(const std::string& member) {
    return member.empty() ? "?all=1" : "?member=" + patroni::percent_encode_query(member);
}

/// Choices are links, so that the URL has the whole state of the page.
void add_choice(Html& html, const std::string& label, const std::string& address,
                const std::string& about, bool is_chosen, bool is_possible = true) {
    if (is_possible) {
        html << "<a data-key=\""_html << label << "\" class=\""_html << (is_chosen ? "chosen" : "")
             << "\" href=\""_html << address << "\">"_html;
    } else {
        html << "<span class=no>"_html;
    }
    html << "<i></i><b>"_html << label << "</b><span>"_html << about << "</span>"_html
         << (is_possible ? "</a>"_html : "</span>"_html);
}

/// For one of `ClusterStatus::successors`.
bool can_be_chosen(const patroni::ClusterStatus& status, const ChangeKind& kind,
                   const MemberHealth& member) {
    if (kind.target != Target::candidate) {
        return member.name != status.lock_holder;
    }
    return member.can_take_over == true ||
           (kind.can_lose_data && member.observed_at &&
            patroni::cluster_settings::allows_promotion(member.tags));
}

/// A failover has no default if Patroni would promote no member.
bool lacks_only_choice(const Row& row, const Change& change) {
    const auto& status = row.cluster->status();
    return change.kind->command == "failover" && change.member.empty() &&
           std::ranges::any_of(status.successors(), [&](const MemberHealth* one) {
               return can_be_chosen(status, *change.kind, *one);
           });
}

Html member_choices(const Row& row, const ChangeKind& kind, const Change* change) {
    Html html;
    const auto& status = row.cluster->status();
    const auto is_chosen = [&](const std::string& member) {
        return change != nullptr && change->member == member;
    };
    html << "<div class=choice>"_html;
    if (kind.target == Target::any_member) {
        add_choice(html, "all members", member_query(""),
                   "one at a time: the replicas, then a switchover, which restarts the leader",
                   is_chosen(""));
        if (const MemberHealth* leader = status.leader()) {
            add_choice(html, leader->name, member_query(leader->name),
                       "the leader: no writes until it is running again", is_chosen(leader->name));
        }
    }
    for (const MemberHealth* one : status.successors()) {
        std::string about = patroni::advice::role_text(*one) + ", ";
        about += kind.target == Target::candidate && !*one->can_take_over
                     ? one->obstacle
                     : patroni::advice::missing_wal_text(*one);
        add_choice(html, one->name, member_query(one->name), about, is_chosen(one->name),
                   can_be_chosen(status, kind, *one));
    }
    html << "</div>"_html;
    return html;
}

/// With or without --announce. While a cluster is paused, Patroni runs no scheduled changes.
Html time_choices(const Row& row, const Change& change) {
    Html html;
    if (!change.kind->can_be_announced || row.cluster->status().paused == true) {
        return html;
    }
    const std::string address = member_query(change.member);
    html << "<p class=lead>When?</p><div class=choice>"_html;
    add_choice(
        html, "announced", address,
        "in a few seconds, so that patroni-router can hold its clients. No statement fails with "
        "PgBouncer; without it, sessions are closed (57P01)",
        change.is_announced);
    add_choice(html, "now", address + "&at=once", "running transactions fail",
               !change.is_announced);
    html << "</div>"_html;
    return html;
}

/// A failover is no measure for a switchover: it waits until the leader lock expires.
Html expected_outage(const EventLog& events, const Change& change) {
    constexpr std::size_t k_compared = 3;
    Html html;
    const auto times = events.switchover_seconds(change.store, change.cluster, k_compared);
    if (change.kind->command == "switchover" && !times.empty()) {
        html << "<li>Expect no writes for up to <b>"_html << std::ranges::max(times)
             << " s</b>. The last "_html << (times.size() == 1 ? "switchover" : "switchovers")
             << " took "_html;
        for (std::size_t i = 0; i < times.size(); ++i) {
            html << (i == 0 ? "" : ", ") << times[i] << " s"_html;
        }
        html << "."_html;
    }
    return html;
}

Html plan_details(const EventLog& events, const Change& change) {
    Html html;
    html << "<ul class=facts>"_html;
    for (const Value& step : change.plan) {
        if (const std::string summary = text_field(step, "summary"); !summary.empty()) {
            html << "<li><b>"_html << summary << "</b>"_html;
        }
        for (const char* field : {"notices", "warnings"}) {
            for (const Value& warning : list_field(step, field)) {
                if (std::ranges::count(list_field(step, "notes"), warning) == 0) {
                    html << "<li class=warn>"_html << *warning.if_string();
                }
            }
        }
        for (const Value& note : list_field(step, "notes")) {
            html << "<li class=dim>"_html << *note.if_string();
        }
    }
    std::vector<std::string> requests;
    for (const Value& step : change.plan) {
        for (const Value& request : list_field(step, "requests")) {
            requests.push_back(text_field(request, "call") + "  " + text_field(request, "api_url") +
                               "  " + text_field(request, "member"));
        }
    }
    html << expected_outage(events, change) << "</ul>"_html
         << command_box(patroni::joined(requests, "\n"));
    return html;
}

std::string button_text(const Change& change) {
    return std::string(change.kind->title) +
           (change.kind->target == Target::any_member && change.member.empty() ? " all members"
            : change.member.empty()                                            ? ""
            : change.kind->target == Target::candidate ? " to " + change.member
                                                       : " " + change.member);
}

Html execute_form(const Row& row, const Change& change) {
    Html html;
    html << "<form class=end data-post=\"/api/v1/plans/"_html << change.id
         << "/execute\" data-then=\"/operations/"_html << change.id << "\">"_html;
    if (change.kind->can_lose_data) {
        html
            << "<input name=confirm required autocomplete=off aria-label=\"Cluster name\" placeholder=\"Type "_html
            << shortened(row.cluster->name(), 16) << " to continue\">"_html;
    }
    html
        << (change.kind->can_lose_data ? "<button class=\"btn danger\">"_html
                                       : "<button class=\"btn main\">"_html)
        << button_text(change) << "</button><a class=btn href=\"/c/"_html << row.path()
        << "\">Cancel</a><span class=dim>Valid until "_html << time_text(change.valid_until())
        << " UTC, while the cluster matches the plan</span><output class=warn></output></form>"_html;
    return html;
}

Html plan(const EventLog& events, const Row& row, const Change& change,
          const std::string& obstacle) {
    Html html = plan_details(events, change);
    if (obstacle.empty()) {
        html << execute_form(row, change);
    }
    html << "<p class=lead>"_html
         << (obstacle.empty() ? "The same command for a terminal:"
                              : obstacle + ". Command for a terminal:")
         << "</p>"_html << command_box(change.command);
    return html;
}

std::string_view outcome_classes(const Change& change) {
    if (change.outcome != "done") {
        return "calm alarm";
    }
    return change.has_warning ? "lead warn" : "calm";
}

Html outcome(const Change& change) {
    Html html;
    if (!change.ended) {
        html
            << "<p class=calm>In progress.</p><form class=end data-post=\"/api/v1/operations/"_html
            << change.id
            << "/stop\"><button class=btn title=\"A request that was sent is still carried out\">Stop</button><output class=warn></output></form>"_html;
        return html;
    }
    html << "<p class=\""_html << outcome_classes(change) << "\"><b>"_html
         << capitalized(change.outcome) << "</b>"_html << separator_after(change.outcome)
         << change.result
         << (change.outcome == "unknown" ? ". Check the cluster before you repeat the change." : "")
         << "</p>"_html;
    return html;
}

}  // namespace

Html crumb(const std::string& path, const std::string& store, const std::string& cluster) {
    Html html;
    html << "<div class=crumb><a href=\"/\">Clusters</a> / <a href=\"/?q=store:"_html << store
         << "\">"_html << store << "</a> / <a href=\"/c/"_html << path << "\">"_html
         << short_name(cluster, 40) << "</a></div>"_html;
    return html;
}

Html progress_link(const std::optional<Change>& active_change) {
    Html html;
    if (active_change) {
        html << "<p class=calm><a href=\"/operations/"_html << active_change->id << "\">"_html
             << active_change->user << " is changing this cluster now: "_html
             << active_change->command << "</a></p>"_html;
    }
    return html;
}

Page change_page(const EventLog& events, const Row& row, const ChangeKind& kind,
                 const Change* change, const std::string& obstacle,
                 const std::optional<Change>& active_change) {
    const std::string cluster = row.cluster->name();
    Page page{std::string(kind.title) + " " + cluster, "", "", {}};
    Html& html = page.content;
    html << "<main class=\"wide narrow\" data-cluster=\""_html << row.path() << "\">"_html
         << crumb(row.path(), row.store->name(), cluster) << "<h1>"_html << kind.title << ": "_html
         << short_name(cluster, 60) << "</h1>"_html << progress_link(active_change);
    if (row.cluster->status().paused == true && kind.command != "resume") {
        html
            << "<p class=\"lead warn\">The cluster is paused: maintenance may be in progress, and there is no automatic failover.</p>"_html;
    }
    if (kind.target != Target::cluster) {
        const auto& leader = row.cluster->published().leader;
        html << "<p class=lead>"_html
             << (kind.target == Target::candidate
                     ? (leader ? "From " + *leader + " to:" : "There is no leader. Promote:")
                     : "Which member?")
             << "</p>"_html << member_choices(row, kind, change);
    }
    if (change != nullptr && !lacks_only_choice(row, *change)) {
        html << time_choices(row, *change);
        if (change->refusal.empty()) {
            html << plan(events, row, *change, obstacle);
        } else {
            html << "<p class=\"calm alarm\">Not possible: "_html << change->refusal << "</p>"_html;
        }
    } else {
        html << "<p class=end><a class=btn href=\"/c/"_html << row.path()
             << "\">Cancel</a></p>"_html;
    }
    html << "</main>"_html;
    return page;
}

Page progress_page(const FleetMonitor& fleet, const Change& change) {
    const std::string title = std::string(change.kind->title) + ": " + change.cluster;
    Page page{(change.ended ? change.outcome + " · " : "… ") + title, "", "", {}};
    Html& html = page.content;
    html << "<main class=\"wide narrow\" data-cluster=\""_html << change.path << "\">"_html
         << crumb(change.path, change.store, change.cluster);
    html << "<h1>"_html << title << "</h1>"_html;
    if (!change.began) {
        html << "<p class=lead>This change was not started.</p></main>"_html;
        return page;
    }
    html << "<p class=lead>"_html << change.user << ", "_html
         << patroni::to_iso(*change.began).substr(11, 8) << " UTC</p>"_html;
    html << outcome(change) << command_box(change.command);
    if (!change.messages.empty()) {
        html << command_box(change.messages);
    }
    if (const auto row = fleet.find(change.store, change.cluster);
        row && row->cluster->checked_at()) {
        html << "<section class=card><h2>Topology</h2>"_html << topology_drawing(*row->cluster)
             << "</section>"_html;
    }
    constexpr std::size_t k_max_shown_events = 100;
    html << "<section class=card><h2>Events</h2>"_html
         << event_rows(fleet.events().of_cluster(change.store, change.cluster, k_max_shown_events,
                                                 change.event),
                       false)
         << "</section></main>"_html;
    return page;
}

}  // namespace console
