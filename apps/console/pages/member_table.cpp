#include "advice/state_text.hpp"
#include "advice/words.hpp"
#include "base/postgres_version.hpp"
#include "base/url_encoding.hpp"
#include "codec/json.hpp"
#include "console/pages/html_pages.hpp"
#include "console/pages/shapes.hpp"
#include "observe/member_health.hpp"
#include "observe/replica_age.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace console {
namespace {

using patctl::render::size_text;
using patroni::MemberHealth;

void add_chips(Html& html, const MemberHealth& one) {
    if (const patroni::Value* at = one.scheduled_restart.find("schedule");
        at != nullptr && at->if_string() != nullptr) {
        html << "<span class=\"chip w\">restart scheduled for "_html << *at->if_string()
             << "</span> "_html;
    }
    if (one.pending_restart == true) {
        html << "<span class=\"chip w\">"_html << patroni::advice::pending_restart_text(one)
             << "</span> "_html;
    }
    const auto* tags = one.tags.if_object();
    for (std::size_t i = 0; tags != nullptr && i < std::min<std::size_t>(tags->size(), 8); ++i) {
        html << "<span class=chip>"_html << (*tags)[i].first << "="_html
             << patroni::codec::to_json((*tags)[i].second) << "</span> "_html;
    }
}

/// The label is shown on a phone, where the table has no head.
void add_lags(Html& html, const WatchedCluster& cluster, const MemberHealth& one) {
    html << "<td class=\"r"_html << (one.has_reason(patroni::problem_kind::lagging) ? " late" : "")
         << "\" data-label=\"receive lag\">"_html
         << size_text(one.receive_lag_bytes ? one.receive_lag_bytes : one.lag_bytes)
         << "<td class=\"r"_html
         << (one.has_reason(patroni::problem_kind::replay_lag) ? " late" : "")
         << "\" data-label=\"replay lag\">"_html;
    if (const LagHistory* lags = cluster.lag_history(one.name)) {
        html << sparkline(lags->replay_lags());
    }
    const std::string age = patroni::observe::age_text(one);
    html << size_text(one.replay_lag_bytes) << "<td class=r data-label=\"data age\">"_html
         << (age.empty() ? "?" : age);
}

/// The member key of a lost host says "running" until it expires.
std::string state_label(const MemberHealth& one) {
    if (!one.observed_at && one.error) {
        return patroni::observe::has_tls_error(one) ? "unknown" : "not responding";
    }
    return one.replication_state.value_or(one.state.empty() ? "?" : one.state);
}

void add_member(Html& html, const Row& row, const MemberHealth& one, bool is_operator) {
    const patroni::ClusterStatus& status = row.cluster->status();
    const Sign sign = sign_of(status, one);
    const bool is_primary = sign == Sign::leader || sign == Sign::other_primary;
    html << "<tr"_html << (sign == Sign::other_primary ? " class=crit"_html : ""_html)
         << "><td><span class=pips>"_html << draw(sign, one.name) << "</span><span class=name>"_html
         << short_name(one.name, k_whole_name) << "</span><td class=mono>"_html
         << (one.postgres ? one.postgres->text() : "?") << "<td>"_html << role_label(status, one)
         << "<td>"_html << state_label(one) << "<td data-label=timeline>"_html
         << (one.timeline ? std::to_string(*one.timeline) : "?");
    if (is_primary || sign == Sign::gone) {
        html << "<td class=r><td class=r><td class=r>"_html;
    } else {
        add_lags(html, *row.cluster, one);
    }
    html << "<td class=dim data-label=Patroni>"_html << one.patroni_version
         << "<td class=dim data-label=PostgreSQL>"_html
         << (one.server_version ? patroni::postgres_version(*one.server_version) : "")
         << "<td>"_html;
    add_chips(html, one);
    html << "<td class=r>"_html;
    if (is_operator && !is_primary && one.observed_at && status.leader() != nullptr) {
        html << "<a class=\"link danger\" title=\"Deletes the data of this member\" href=\"/c/"_html
             << row.path() << "/reinit?member="_html << patroni::percent_encode_query(one.name)
             << "\">Reinitialize…</a>"_html;
    }
}

}  // namespace

std::string role_label(const patroni::ClusterStatus& status, const MemberHealth& member) {
    const Sign sign = sign_of(status, member);
    return sign == Sign::leader          ? "leader"
           : sign != Sign::other_primary ? patroni::advice::role_text(member)
           : member.observed_at          ? "primary, no lock"
                                         : "old primary";
}

Html member_table(const Row& row, bool is_operator) {
    Html html;
    html << "<table class=members><thead><tr><th>Member<th>Address<th>Role<th>State<th>TL"
            "<th class=r>Receive lag<th class=r>Replay lag<th class=r>Data age"
            "<th>Patroni<th>PostgreSQL<td><td></thead><tbody>"_html;
    for (const MemberHealth& one : row.cluster->status().members) {
        add_member(html, row, one, is_operator);
    }
    html << "</tbody></table>"_html;
    return html;
}

}  // namespace console
