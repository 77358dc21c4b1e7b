#include "base/text.hpp"
#include "doctor/connection_advice.hpp"
#include "doctor/doctor.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/table.hpp"
#include "patctl/render/words.hpp"

#include <patroni/types/problem_kind.hpp>

#include <algorithm>

namespace patctl::render {
namespace {

using patroni::DoctorReport;
using patroni::doctor::k_between_lines;

/// The endpoint is printed before the message.
std::string reason(const patroni::Error& error) {
    patroni::Error bare = error;
    bare.endpoint.clear();
    return to_line(bare);
}

std::string describe(const DoctorReport::Endpoint& endpoint) {
    const auto& diagnosis = endpoint.diagnosis;
    if (diagnosis.error) {
        return patroni::doctor::failed_step(endpoint.diagnosis) + ": " + reason(*diagnosis.error);
    }
    std::string text = diagnosis.product.empty() ? std::string("responds") : diagnosis.product;
    if (!diagnosis.version.empty()) {
        text += " " + safe(diagnosis.version);
    }
    if (!diagnosis.store_id.empty()) {
        text += ", cluster id " + safe(diagnosis.store_id);
    }
    return text;
}

std::string cause_of(const patroni::DoctorFinding& finding) {
    return (finding.member.empty() ? "" : safe(finding.member) + " ") + finding.cause;
}

std::string advice_line(const std::string& advice) {
    return advice.empty() ? std::string() : "       -> " + safe(advice) + "\n";
}

/// A lost quorum is one finding. Its details are no further failures.
const char* mark_of(bool ok, const DoctorReport& report) {
    if (ok) {
        return "  ok   ";
    }
    return patroni::doctor::has_lost_quorum(report) ? "  --   " : "  FAIL ";
}

std::string result_line(const char* mark, const std::string& subject, const std::string& message,
                        const std::string& advice) {
    return mark + subject + (message.empty() ? std::string() : "  " + message) + "\n" +
           advice_line(advice);
}

std::string settings_lines(const DoctorReport& report) {
    if (report.settings.empty()) {
        return {};
    }
    Table table;
    table.add_column("KEY");
    table.add_column("VALUE");
    table.add_column("FROM");
    for (const auto& setting : report.settings) {
        table.add_row({safe(setting.key), safe(setting.value), safe(setting.place)});
    }
    return "Configuration\n" + table.text("  ") + "\n";
}

std::string store_lines(const DoctorReport& report) {
    std::string text;
    const auto& endpoints = report.endpoints;
    for (auto one = endpoints.begin(); one != endpoints.end(); ++one) {
        const bool follows = std::ranges::count(one + 1, endpoints.end(), one->advice,
                                                &DoctorReport::Endpoint::advice) > 0;
        text += result_line(mark_of(!one->diagnosis.error, report), one->diagnosis.endpoint.text(),
                            describe(*one), follows ? "" : one->advice);
    }
    if (!report.store_message.empty() && !patroni::doctor::has_lost_quorum(report)) {
        text += result_line(mark_of(false, report), safe(report.store_message), "",
                            report.store_advice);
    }
    return text.empty() ? text : "DCS (" + report.source + ")\n" + text + "\n";
}

/// A namespace can have thousands of clusters.
std::string cluster_names(const DoctorReport::Scope& scope) {
    constexpr std::size_t k_most = 20;
    std::string names;
    for (std::size_t i = 0; i < scope.clusters.size() && i < k_most; ++i) {
        names += (names.empty() ? "" : ", ") + safe(scope.clusters[i]);
    }
    return scope.clusters.size() > k_most
               ? names + " and " + std::to_string(scope.clusters.size() - k_most) + " more"
               : names;
}

/// True if a finding or an endpoint has this part of the message of the scope.
bool is_shown_above(std::string_view part, const DoctorReport& report) {
    const auto is_cause = [&](const patroni::DoctorFinding& one) {
        return patroni::contains(cause_of(one), part);
    };
    const auto is_of_endpoint = [&](const DoctorReport::Endpoint& one) {
        return one.diagnosis.error && patroni::contains(part, one.diagnosis.endpoint.text() + ": ");
    };
    return std::ranges::any_of(report.findings, is_cause) ||
           std::ranges::any_of(report.endpoints, is_of_endpoint);
}

/// The message joins its parts with semicolons.
std::string new_facts(const DoctorReport& report) {
    std::vector<std::string> parts;
    for (const std::string_view part : patroni::split(report.scope.message, ';')) {
        const std::string shown = safe(patroni::trim(part));
        if (!shown.empty() && !is_shown_above(shown, report)) {
            parts.push_back(shown);
        }
    }
    return parts.empty() && !report.scope.message.empty() ? "see above"
                                                          : patroni::joined(parts, "; ");
}

std::string scope_lines(const DoctorReport& report) {
    const auto& scope = report.scope;
    if (!scope.found && scope.message.empty()) {
        return {};
    }
    const bool ok = scope.found.value_or(false) && scope.message.empty();
    std::string subject = scope.name.empty() ? "every cluster" : safe(scope.name);
    std::string message = new_facts(report);
    if (!scope.clusters.empty() && (scope.name.empty() || scope.found != true)) {
        message += (message.empty() ? "" : "; ") + ("clusters: " + cluster_names(scope));
    }
    return "Scope (namespace " + safe(scope.name_space) + ")\n" +
           result_line(mark_of(ok, report), subject, message, scope.advice) + "\n";
}

std::string member_lines(const DoctorReport& report) {
    std::string text;
    for (const auto& member : report.members) {
        const bool is_shown = std::ranges::count(report.findings, safe(member.advice),
                                                 &patroni::DoctorFinding::remedy) > 0;
        text += result_line(
            mark_of(member.ok, report),
            safe(member.name) + "  " + (member.api_url.empty() ? std::string("?") : member.api_url),
            safe(member.message), is_shown ? "" : member.advice);
    }
    return text.empty() ? text : "Members, as seen from this host\n" + text + "\n";
}

std::string finding_lines(const patroni::DoctorFinding& finding) {
    std::string text = (finding.severity  ? "  FAIL "
                        : finding.is_risk ? "  risk "
                                          : "  note ") +
                       cause_of(finding) + "\n";
    for (std::string_view rest = finding.evidence; !rest.empty();) {
        const std::size_t end = std::min(rest.find(k_between_lines), rest.size());
        text += "       " + std::string(rest.substr(0, end)) + "\n";
        rest.remove_prefix(std::min(end + k_between_lines.size(), rest.size()));
    }
    if (!finding.effect.empty()) {
        text += "       " + finding.effect + ".\n";
    }
    text += finding.remedy.empty() ? "" : "       -> " + finding.remedy + "\n";
    return text + (finding.command.empty() ? "" : "       -> " + finding.command + "\n");
}

std::string findings_text(const DoctorReport& report) {
    std::string text;
    for (const auto& finding : report.findings) {
        text += finding_lines(finding);
    }
    return text.empty() ? text : "Causes and risks\n" + text + "\n";
}

std::string unexamined_text(const DoctorReport& report) {
    std::string text;
    for (const auto& part : report.unexamined) {
        text += "  " + (part.member.empty() ? "" : safe(part.member) + "  ") + part.reason + "\n" +
                advice_line(part.remedy);
    }
    return text.empty() ? text : "Not examined\n" + text + "\n";
}

/// The order is that of the causes: the DCS, the findings, the members, the cluster.
std::string first_failure(const DoctorReport& report) {
    const auto& findings = report.findings;
    const bool has_finding = !findings.empty() && findings.front().severity;
    if (has_finding && patroni::doctor::is_most_urgent(findings.front())) {
        return cause_of(findings.front());
    }
    if (!report.store_message.empty()) {
        return safe(report.store_message);
    }
    const bool has_working_endpoint =
        std::ranges::any_of(report.endpoints, [](const auto& one) { return !one.diagnosis.error; });
    for (const auto& endpoint : report.endpoints) {
        if (endpoint.diagnosis.error && !(has_finding && has_working_endpoint)) {
            return endpoint.diagnosis.endpoint.text() + " " + describe(endpoint);
        }
    }
    if (has_finding) {
        return cause_of(findings.front());
    }
    const auto member = std::ranges::find(report.members, false, &DoctorReport::Member::ok);
    if (member != report.members.end()) {
        return safe(member->name) + " " + safe(member->message);
    }
    return (report.scope.name.empty() ? "" : safe(report.scope.name) + ": ") +
           safe(report.scope.message);
}

/// Returns "pg1 has logged repeated errors" if there is a note about such errors.
std::string noted_errors(const DoctorReport& report) {
    const auto note = std::ranges::find_if(report.findings, [](const patroni::DoctorFinding& one) {
        return !one.severity && (one.kind == "login_refused" || one.kind == "statement_refused");
    });
    return note == report.findings.end() ? "" : safe(note->member) + " has logged repeated errors";
}

std::string headline(const DoctorReport& report) {
    const std::string errors = noted_errors(report);
    const std::string and_errors = errors.empty() ? "" : "; " + errors;
    const auto risks = std::ranges::count_if(report.findings, &patroni::DoctorFinding::is_risk);
    std::string rest = std::to_string(risks) + (risks == 1 ? " risk" : " risks");
    if (risks == 0) {
        rest = errors;
    } else if (!errors.empty()) {
        rest += ", and " + errors;
    }
    const std::string found = errors.empty() ? "no problems found" : "no failure found";
    const std::string but = rest.empty() ? "" : ", but " + rest;
    const auto login = std::ranges::find(report.findings, patroni::problem_kind::sql_unread,
                                         &patroni::DoctorFinding::kind);
    using patroni::doctor::Conclusion;
    switch (patroni::doctor::conclusion_of(report)) {
        case Conclusion::failed:
            return "FAIL  " + first_failure(report) + and_errors;
        case Conclusion::incomplete:
            return "INCOMPLETE  " + (login != report.findings.end()
                                         ? cause_of(*login) + and_errors
                                         : found + " in what was examined" + but);
        case Conclusion::at_risk:
            return "AT RISK  " + found + " now" + but;
        case Conclusion::ok:
            break;
    }
    return "OK  " + found + but;
}

/// If the cluster was not found, the configuration may be the problem.
std::string pretty(const DoctorReport& report, bool is_verbose) {
    const bool shows_settings = is_verbose || report.scope.found != true;
    std::string text = headline(report) + "\n\n" + findings_text(report) + store_lines(report) +
                       scope_lines(report) + member_lines(report) + unexamined_text(report) +
                       (shows_settings ? settings_lines(report) : "");
    text.pop_back();  // Each part ends with an empty line.
    return text;
}

std::string tsv(const DoctorReport& report) {
    std::string text = tsv_line({"part", "subject", "state", "step", "message", "advice", "place"});
    for (const auto& setting : report.settings) {
        text += tsv_line({"configuration", setting.key, "", "", setting.value, "", setting.place});
    }
    for (const auto& endpoint : report.endpoints) {
        const bool failed = endpoint.diagnosis.error.has_value();
        text += tsv_line({"store", endpoint.diagnosis.endpoint.text(), failed ? "failed" : "ok",
                          patroni::doctor::failed_step(endpoint.diagnosis), describe(endpoint),
                          endpoint.advice, ""});
    }
    if (!report.store_message.empty()) {
        text +=
            tsv_line({"store", "", "failed", "", report.store_message, report.store_advice, ""});
    }
    if (const auto& scope = report.scope; scope.found || !scope.message.empty()) {
        const bool ok = scope.found.value_or(false) && scope.message.empty();
        text += tsv_line(
            {"scope", scope.name, ok ? "ok" : "failed", "", scope.message, scope.advice, ""});
    }
    for (const auto& member : report.members) {
        text += tsv_line({"member", member.name, member.ok ? "ok" : "failed", member.error,
                          member.message, member.advice, member.api_url});
    }
    for (const auto& finding : report.findings) {
        text += tsv_line({"finding", finding.member, finding.severity ? "failed" : "ok",
                          finding.kind, finding.cause,
                          finding.remedy + (finding.command.empty() ? "" : ": " + finding.command),
                          finding.evidence});
    }
    for (const auto& unexamined : report.unexamined) {
        text += tsv_line(
            {"not_examined", unexamined.member, "", "", unexamined.reason, unexamined.remedy, ""});
    }
    return text;
}

}  // namespace

std::string doctor_text(const DoctorReport& report, Format format, bool is_verbose) {
    if (is_document(format)) {
        return document_text(patroni::codec::doctor_document(report), format);
    }
    return format == Format::pretty ? pretty(report, is_verbose) : tsv(report);
}

}  // namespace patctl::render
