#include "patctl/doctor/checkup_advice.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/table.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace patctl::render {
namespace {

using patroni::codec::Checkup;

/// The endpoint is printed before the message.
std::string reason(const patroni::Error& error) {
    patroni::Error bare = error;
    bare.endpoint.clear();
    return to_line(bare);
}

std::string describe(const Checkup::Endpoint& endpoint) {
    const auto& diagnosis = endpoint.diagnosis;
    if (diagnosis.error) {
        return failed_step(endpoint.diagnosis) + ": " + reason(*diagnosis.error);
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

std::string advice_line(const std::string& advice) {
    return advice.empty() ? std::string() : "       -> " + safe(advice) + "\n";
}

std::string result_line(bool ok, const std::string& subject, const std::string& message,
                        const std::string& advice) {
    return std::string(ok ? "  ok   " : "  FAIL ") + subject +
           (message.empty() ? std::string() : "  " + message) + "\n" + advice_line(advice);
}

std::string settings_lines(const Checkup& checkup) {
    if (checkup.settings.empty()) {
        return {};
    }
    Table table;
    table.add_column("KEY");
    table.add_column("VALUE");
    table.add_column("FROM");
    for (const auto& setting : checkup.settings) {
        table.add_row({safe(setting.key), safe(setting.value), safe(setting.place)});
    }
    return "Configuration\n" + table.text("  ") + "\n";
}

std::string store_lines(const Checkup& checkup) {
    std::string text;
    for (const auto& endpoint : checkup.endpoints) {
        text += result_line(!endpoint.diagnosis.error, endpoint.diagnosis.endpoint.text(),
                            describe(endpoint), endpoint.advice);
    }
    if (!checkup.store_message.empty()) {
        text += result_line(false, safe(checkup.store_message), "", checkup.store_advice);
    }
    return text.empty() ? text : "DCS (" + checkup.source + ")\n" + text + "\n";
}

/// A namespace can have thousands of clusters.
std::string cluster_names(const Checkup::Scope& scope) {
    constexpr std::size_t k_most = 20;
    std::string names;
    for (std::size_t i = 0; i < scope.clusters.size() && i < k_most; ++i) {
        names += (names.empty() ? "" : ", ") + safe(scope.clusters[i]);
    }
    return scope.clusters.size() > k_most
               ? names + " and " + std::to_string(scope.clusters.size() - k_most) + " more"
               : names;
}

std::string scope_lines(const Checkup& checkup) {
    const auto& scope = checkup.scope;
    if (!scope.found && scope.message.empty()) {
        return {};
    }
    const bool ok = scope.found.value_or(false) && scope.message.empty();
    std::string subject = scope.name.empty() ? "every cluster" : safe(scope.name);
    std::string message = safe(scope.message);
    if (!scope.clusters.empty() && (scope.name.empty() || scope.found != true)) {
        message += (message.empty() ? "" : "; ") + ("clusters: " + cluster_names(scope));
    }
    return "Scope (namespace " + safe(scope.name_space) + ")\n" +
           result_line(ok, subject, message, scope.advice) + "\n";
}

std::string member_lines(const Checkup& checkup) {
    std::string text;
    for (const auto& member : checkup.members) {
        const bool is_shown = std::ranges::count(checkup.findings, safe(member.advice),
                                                 &patroni::codec::Finding::remedy) > 0;
        text += result_line(
            member.ok,
            safe(member.name) + "  " + (member.api_url.empty() ? std::string("?") : member.api_url),
            safe(member.message), is_shown ? "" : member.advice);
    }
    return text.empty() ? text : "Members, as seen from this host\n" + text + "\n";
}

std::string finding_lines(const patroni::codec::Finding& finding) {
    std::string text = (finding.severity ? "  FAIL " : "  note ") +
                       (finding.member.empty() ? "" : safe(finding.member) + " ") + finding.cause +
                       "\n";
    if (!finding.evidence.empty()) {
        text += "       " + finding.evidence + "\n";
    }
    if (!finding.effect.empty()) {
        text += "       " + finding.effect + ".\n";
    }
    text += finding.remedy.empty() ? "" : "       -> " + finding.remedy + "\n";
    return text + (finding.command.empty() ? "" : "       -> " + finding.command + "\n");
}

std::string findings_text(const Checkup& checkup) {
    std::string text;
    for (const auto& finding : checkup.findings) {
        text += finding_lines(finding);
    }
    return text.empty() ? text : "Causes and risks\n" + text + "\n";
}

std::string unexamined_text(const Checkup& checkup) {
    std::string text;
    for (const auto& part : checkup.unexamined) {
        text += "  " + (part.member.empty() ? "" : safe(part.member) + "  ") + part.reason + "\n" +
                advice_line(part.remedy);
    }
    return text.empty() ? text : "Not examined\n" + text + "\n";
}

/// The order is that of the causes: the DCS, the findings, the members, the cluster.
std::string first_failure(const Checkup& checkup) {
    if (!checkup.store_message.empty()) {
        return safe(checkup.store_message);
    }
    const auto& findings = checkup.findings;
    const bool has_finding = !findings.empty() && findings.front().severity;
    for (const auto& endpoint : checkup.endpoints) {
        if (endpoint.diagnosis.error && !(has_finding && checkup.is_store_read())) {
            return endpoint.diagnosis.endpoint.text() + " " + describe(endpoint);
        }
    }
    if (has_finding) {
        const auto& first = findings.front();
        return (first.member.empty() ? "" : safe(first.member) + " ") + first.cause;
    }
    const auto member = std::ranges::find(checkup.members, false, &Checkup::Member::ok);
    if (member != checkup.members.end()) {
        return safe(member->name) + " " + safe(member->message);
    }
    return (checkup.scope.name.empty() ? "" : safe(checkup.scope.name) + ": ") +
           safe(checkup.scope.message);
}

std::string headline(const Checkup& checkup) {
    if (!checkup.is_healthy()) {
        return "FAIL  " + first_failure(checkup);
    }
    return checkup.unexamined.empty() ? "OK  no problems found"
                                      : "INCOMPLETE  no problems found in what was examined";
}

/// If the cluster was not found, the configuration may be the problem.
std::string pretty(const Checkup& checkup, bool is_verbose) {
    const bool shows_settings = is_verbose || checkup.scope.found != true;
    std::string text = headline(checkup) + "\n\n" + findings_text(checkup) + store_lines(checkup) +
                       scope_lines(checkup) + member_lines(checkup) + unexamined_text(checkup) +
                       (shows_settings ? settings_lines(checkup) : "");
    text.pop_back();  // Each part ends with an empty line.
    return text;
}

std::string tsv(const Checkup& checkup) {
    std::string text = tsv_line({"part", "subject", "state", "step", "message", "advice", "place"});
    for (const auto& setting : checkup.settings) {
        text += tsv_line({"configuration", setting.key, "", "", setting.value, "", setting.place});
    }
    for (const auto& endpoint : checkup.endpoints) {
        const bool failed = endpoint.diagnosis.error.has_value();
        text +=
            tsv_line({"store", endpoint.diagnosis.endpoint.text(), failed ? "failed" : "ok",
                      failed_step(endpoint.diagnosis), describe(endpoint), endpoint.advice, ""});
    }
    if (!checkup.store_message.empty()) {
        text +=
            tsv_line({"store", "", "failed", "", checkup.store_message, checkup.store_advice, ""});
    }
    if (const auto& scope = checkup.scope; scope.found || !scope.message.empty()) {
        const bool ok = scope.found.value_or(false) && scope.message.empty();
        text += tsv_line(
            {"scope", scope.name, ok ? "ok" : "failed", "", scope.message, scope.advice, ""});
    }
    for (const auto& member : checkup.members) {
        text += tsv_line({"member", member.name, member.ok ? "ok" : "failed", member.error,
                          member.message, member.advice, member.api_url});
    }
    for (const auto& finding : checkup.findings) {
        text += tsv_line({"finding", finding.member, finding.severity ? "failed" : "ok",
                          finding.kind, finding.cause,
                          finding.remedy + (finding.command.empty() ? "" : ": " + finding.command),
                          finding.evidence});
    }
    for (const auto& unexamined : checkup.unexamined) {
        text += tsv_line(
            {"not_examined", unexamined.member, "", "", unexamined.reason, unexamined.remedy, ""});
    }
    return text;
}

}  // namespace

std::string checkup_text(const Checkup& checkup, Format format, bool is_verbose) {
    if (is_document(format)) {
        return document_text(patroni::codec::doctor_document(checkup), format);
    }
    return format == Format::pretty ? pretty(checkup, is_verbose) : tsv(checkup);
}

}  // namespace patctl::render
