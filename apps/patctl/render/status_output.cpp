#include "patctl/render/status_output.hpp"

#include "advice/cluster_state.hpp"
#include "advice/state_text.hpp"
#include "advice/status_document.hpp"
#include "advice/words.hpp"
#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "codec/documents.hpp"
#include "codec/json.hpp"
#include "codec/pod_text.hpp"
#include "observe/replica_age.hpp"
#include "patctl/render/next_steps.hpp"
#include "patctl/render/table.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <functional>

namespace patctl::render {
namespace {

using patroni::ClusterStatus;
using patroni::FactSource;
using patroni::MemberHealth;
using patroni::Role;
using patroni::StatusReport;
using patroni::Verdict;

std::string mark(const MemberHealth& member, const ClusterStatus& cluster) {
    if (!member.healthy) {
        return "!";
    }
    return cluster.is_led_by(member.name) ? "*" : "";
}

/// Prefers the address of PostgreSQL to that of the REST API.
std::string address(const MemberHealth& member) {
    if (member.postgres) {
        return member.postgres->text();
    }
    return member.discovered.api ? "api " + member.discovered.api->address.text() : "?";
}

/// While PostgreSQL is running, its replication state is more precise: "streaming".
std::string state(const MemberHealth& member) {
    if (member.role == Role::gone) {
        return "-";
    }
    if (member.role_source != FactSource::live && patroni::codec::is_down(member.pod)) {
        return safe(member.pod->fault);
    }
    if (member.state == "running" && member.replication_state) {
        return safe(*member.replication_state);
    }
    return member.state.empty() ? "?" : safe(member.state);
}

/// `fall_back`: uses the single value of members that do not report receive and replay lag.
std::string lag(const MemberHealth& member, const std::optional<std::uint64_t>& exact,
                bool fall_back) {
    if (member.role == Role::primary || member.role == Role::gone) {
        return "-";
    }
    return size_text(exact || !fall_back ? exact : member.lag_bytes);
}

std::string age(const MemberHealth& member) {
    if (member.role == Role::primary || member.role == Role::gone) {
        return "-";
    }
    const std::string text = patroni::observe::age_text(member);
    return text.empty() ? "?" : text;
}

/// "now" is the member's own response. Published values can be as old as the ttl.
std::string as_of(const MemberHealth& member, const ClusterStatus& cluster,
                  const std::string& store) {
    const std::string age = ", < " + std::to_string(cluster.ttl.count()) + " s";
    const auto published = [&](FactSource source) {
        // A pod keeps the last state of its member indefinitely.
        return source == FactSource::cluster ? "/cluster" + age
               : store == "Kubernetes"       ? store
                                             : store + age;
    };
    switch (member.role_source) {
        case FactSource::live:
            return member.lag_source == FactSource::live || member.lag_source == FactSource::none
                       ? "now"
                       : "now; lag " + published(member.lag_source);
        case FactSource::cluster:
        case FactSource::dcs:
            return member.role == Role::gone ? store : published(member.role_source);
        case FactSource::none:
            break;
    }
    return "?";
}

std::string number(const std::optional<std::int64_t>& value) {
    return value ? std::to_string(*value) : "?";
}

/// The position that a primary wrote, or the furthest that a standby received or replayed.
std::string position(const MemberHealth& member) {
    if (member.lsn) {
        return member.lsn->text();
    }
    const auto best = std::max(member.received_lsn, member.replayed_lsn);
    return best ? best->text() : "?";
}

void add_columns(Table& table, bool details, bool has_pods) {
    table.add_column("");
    table.add_column("MEMBER");
    table.add_column("ROLE");
    table.add_column("ADDRESS");
    table.add_column("STATE");
    table.add_column("TL", Table::Align::right);
    table.add_column("RECV LAG", Table::Align::right);
    table.add_column("REPLAY LAG", Table::Align::right);
    table.add_column("DATA AGE", Table::Align::right);
    table.add_column("AS OF");
    if (details) {
        table.add_column("LSN");
        table.add_column("PATRONI");
        table.add_column("POSTGRESQL");
        table.add_column("REST API");
        table.add_column("TAGS");
    }
    if (details && has_pods) {
        table.add_column("NODE");
        table.add_column("POD");
        table.add_column("RESTARTS");
    }
}

void add_pod(const std::optional<patroni::Pod>& pod, std::vector<std::string>& cells) {
    const patroni::Pod shown = pod.value_or(patroni::Pod());
    cells.push_back(safe(shown.node));
    cells.push_back(safe(patroni::trim(shown.state + " " + shown.ready)));
    cells.push_back(safe(shown.restarts));
}

std::string member_table(const ClusterStatus& cluster, const StatusStyle& style,
                         const std::string& store) {
    Table table;
    add_columns(table, style.details, patroni::codec::has_pods(cluster));
    for (const auto& member : cluster.members) {
        std::vector<std::string> cells = {mark(member, cluster),
                                          safe(member.name),
                                          patroni::advice::role_text(member),
                                          address(member),
                                          state(member),
                                          number(member.timeline),
                                          lag(member, member.receive_lag_bytes, true),
                                          lag(member, member.replay_lag_bytes, false),
                                          age(member),
                                          as_of(member, cluster, store)};
        if (style.details) {
            cells.push_back(position(member));
            cells.push_back(member.patroni_version.empty() ? "?" : safe(member.patroni_version));
            cells.push_back(number(member.server_version));
            cells.push_back(member.discovered.api ? member.discovered.api->text() : "?");
            cells.push_back(member.tags.is_null() ? ""
                                                  : safe(patroni::codec::to_json(member.tags)));
            if (patroni::codec::has_pods(cluster)) {
                add_pod(member.pod, cells);
            }
        }
        table.add_row(std::move(cells));
    }
    return table.text();
}

/// " (for 2 min)", with `status -w`.
std::string duration(std::chrono::seconds time) {
    if (time < std::chrono::seconds(5)) {
        return {};
    }
    return " (for " + patroni::duration_text(time) + ")";
}

int rank(Verdict verdict) {
    switch (verdict) {
        case Verdict::split:
            return 4;
        case Verdict::no_leader:
            return 3;
        case Verdict::unknown:
            return 2;
        case Verdict::degraded:
            return 1;
        case Verdict::ok:
            break;
    }
    return 0;
}

std::string cluster_block(const ClusterStatus& cluster, const StatusStyle& style,
                          const std::string& store) {
    std::string text = to_line(cluster) + "\n";
    if (!cluster.members.empty()) {
        text += member_table(cluster, style, store);
    }
    auto problems = cluster.problems;
    std::ranges::stable_sort(problems, std::greater(), &patroni::ClusterProblem::severity);
    for (const auto& problem : problems) {
        text += "! " + (problem.member.empty() ? std::string() : safe(problem.member) + "  ") +
                safe(problem.message) + duration(problem.lasted) + "  [" + safe(problem.kind) +
                "]\n";
    }
    if (!cluster.unchecked.empty()) {
        text += "? " + patroni::advice::unchecked_text(cluster) + "\n";
    }
    for (const auto& partner : cluster.partners) {
        text += "- " + patroni::advice::partner_text(partner) + "\n";
    }
    for (const auto& member : cluster.members) {
        if (member.pending_restart == true) {
            text += "- " + safe(member.name) + "  " +
                    patroni::advice::pending_restart_text(member) + "\n";
        }
        const auto* at = member.scheduled_restart.find("schedule");
        if (at != nullptr && at->if_string() != nullptr) {
            text += "- " + safe(member.name) + "  restart scheduled at " + safe(*at->if_string()) +
                    "\n";
        }
    }
    return text;
}

/// For a report with only this cluster.
std::string closing_lines(const ClusterStatus& cluster, const StatusReport& report,
                          const StatusStyle& style) {
    std::string text;
    if (const auto name = patroni::ClusterName::parse(cluster.scope); name.group) {
        text += "This is only group " + std::to_string(*name.group) + " of the Citus cluster " +
                safe(name.scope) + "\n";
    }
    const std::string promotion = patroni::advice::recent_promotion(cluster, report.observed_at);
    if (!promotion.empty() && !patroni::advice::shows_handover(cluster)) {
        text += promotion + ". If it was not planned: patctl postmortem" + safe(style.source) +
                " " + patroni::shell_word(cluster.scope) + "\n";
    }
    return text;
}

/// Several clusters have one line each, the worst first; `-v` shows their tables.
std::string pretty(const StatusReport& report, const StatusStyle& style) {
    std::vector<const ClusterStatus*> clusters;
    for (const auto& cluster : report.clusters) {
        clusters.push_back(&cluster);
    }
    std::sort(clusters.begin(), clusters.end(), [](const auto* a, const auto* b) {
        const int worse = rank(a->verdict) - rank(b->verdict);
        return worse != 0 ? worse > 0 : a < b;  // Otherwise in the order of the report.
    });
    const bool tables = clusters.size() == 1 || style.details;
    std::string text;
    bool bad = false;
    for (const auto* cluster : clusters) {
        text += tables ? cluster_block(*cluster, style, patroni::advice::store_name(report.source))
                       : to_line(*cluster) + "\n";
        text += tables && clusters.size() > 1 ? "\n" : "";
        bad = bad || cluster->verdict != Verdict::ok;
    }
    if (clusters.empty()) {
        text += "UNKNOWN  no cluster found\n";
    }
    for (const auto& problem : report.problems) {
        text += "! " + safe(problem.where) + ": " + safe(problem.message) + "\n";
    }
    if (clusters.size() == 1) {
        text += closing_lines(*clusters.front(), report, style);
    }
    if (bad && !style.details) {
        text += next_steps(*clusters.front(), clusters.size() == 1, style);
    }
    return text;
}

std::string tsv(const StatusReport& report) {
    std::string text = tsv_line({"scope",
                                 "system_identifier",
                                 "verdict",
                                 "name",
                                 "role",
                                 "role_source",
                                 "state",
                                 "healthy",
                                 "host",
                                 "port",
                                 "postgres",
                                 "timeline",
                                 "lag_bytes",
                                 "receive_lag_bytes",
                                 "replay_lag_bytes",
                                 "lag_source",
                                 "reasons",
                                 "error",
                                 "lag_seconds",
                                 "lag_seconds_at_least"});
    for (const auto& cluster : report.clusters) {
        for (const auto& member : cluster.members) {
            const auto& api = member.discovered.api;
            text +=
                tsv_line({cluster.scope,
                          cluster.system_identifier.value_or(""),
                          std::string(to_string(cluster.verdict)),
                          member.name,
                          std::string(to_string(member.role)),
                          std::string(to_string(member.role_source)),
                          member.state,
                          member.healthy ? "true" : "false",
                          api ? api->address.host : "",
                          api ? std::to_string(api->address.port) : "",
                          member.postgres ? member.postgres->text() : "",
                          cell_of(member.timeline),
                          cell_of(member.lag_bytes),
                          cell_of(member.receive_lag_bytes),
                          cell_of(member.replay_lag_bytes),
                          std::string(to_string(member.lag_source)),
                          patroni::joined(member.reasons, ","),
                          member.error ? std::string(to_string(member.error->kind)) : "",
                          member.lag_seconds ? patroni::codec::to_json(*member.lag_seconds) : "",
                          patroni::codec::to_json(member.lag_seconds_at_least)});
        }
    }
    return text;
}

}  // namespace

/// Colours the verdicts at the beginning of lines. All other control characters are escaped.
std::string with_colors(std::string_view text) {
    constexpr std::pair<Verdict, std::string_view> k_colors[] = {{Verdict::ok, "32"},
                                                                 {Verdict::degraded, "33"},
                                                                 {Verdict::no_leader, "31"},
                                                                 {Verdict::split, "31"},
                                                                 {Verdict::unknown, "31"}};
    std::string colored = "\n" + patroni::escape_lines(text);
    for (const auto& [verdict, color] : k_colors) {
        const std::string plain = "\n" + patroni::advice::verdict_text(verdict);
        const std::string bright = "\n\x1b[1;" + std::string(color) + "m" +
                                   patroni::advice::verdict_text(verdict) + "\x1b[0m";
        for (auto at = colored.find(plain + "  "); at != std::string::npos;
             at = colored.find(plain + "  ", at + bright.size())) {
            colored.replace(at, plain.size(), bright);
        }
    }
    return colored.substr(1);
}

std::string status_text(const StatusReport& report, const StatusStyle& style) {
    if (is_document(style.format)) {
        return document_text(patroni::advice::status_document(report), style.format);
    }
    return style.format == Format::pretty ? pretty(report, style) : tsv(report);
}

}  // namespace patctl::render
