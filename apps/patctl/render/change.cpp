#include "patctl/render/change.hpp"

#include "advice/state_text.hpp"
#include "advice/words.hpp"
#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "codec/leader_change.hpp"
#include "observe/member_identity.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/table.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>
#include <cstdio>

namespace patctl::render {
namespace {

using patroni::Cluster;
using patroni::Outcome;
using patroni::PublishedMember;
using patroni::Result;
using patroni::codec::OperationReport;

std::string outcome_words(const patroni::Result<Outcome>& outcome) {
    return outcome ? to_line(*outcome) : "not sent: " + to_line(outcome.error());
}

/// A change with a bad effect is not called done.
std::string result_words(const OperationReport& report) {
    std::string line = to_line(*report.outcome);
    const std::string_view done = to_string(patroni::OutcomeKind::done);
    if (report.problem && report.outcome->kind == patroni::OutcomeKind::done) {
        line.replace(0, done.size(), "not successful");
    }
    return line;
}

std::string pretty_result(const OperationReport& report) {
    std::string text;
    if (report.steps.size() > 1) {
        for (const auto& step : report.steps) {
            text += "  " + safe(step.member) + "  " + outcome_words(step.outcome) + "\n";
        }
    }
    if (!report.outcome) {
        return text + "nothing was changed (--dry-run)\n";
    }
    text += result_words(report);
    if (report.plan.refusal) {
        return text + "\n";
    }
    text += " (" + std::to_string(report.elapsed.count()) + " ms" +
            (report.is_verified ? ", confirmed in the cluster" : "") + ")\n";
    return text;
}

std::string outcome_line(const std::string& member, const patroni::Result<Outcome>& outcome) {
    return outcome ? tsv_line({member, std::string(to_string(outcome->kind)),
                               std::string(to_string(outcome->reason)), outcome->message})
                   : tsv_line({member, "not_sent", std::string(to_string(outcome.error().kind)),
                               to_line(outcome.error())});
}

/// The last line has no member: it is the result of the whole change.
std::string tsv_result(const OperationReport& report) {
    std::string text = tsv_line({"member", "outcome", "reason", "message"});
    for (const auto& step : report.steps) {
        text += outcome_line(step.member, step.outcome);
    }
    return report.outcome ? text + outcome_line("", *report.outcome)
                          : text + tsv_line({"", "", "", report.plan.summary});
}

}  // namespace

std::string candidate_lines(const patroni::ClusterStatus& cluster) {
    Table table;
    for (int i = 0; i < 3; ++i) {
        table.add_column("");
    }
    for (const auto* member : cluster.successors()) {
        table.add_row({safe(member->name), patroni::advice::role_text(*member),
                       *member->can_take_over
                           ? "eligible, " + patroni::advice::missing_wal_text(*member)
                           : "not eligible: " + safe(member->obstacle)});
    }
    return table.rows_text("  ");
}

std::string config_lines(const patroni::ClusterStatus& cluster) {
    std::string text;
    for (const auto& member : cluster.members) {
        const bool is_silent = member.error || member.role == patroni::Role::gone;
        if (member.pending_restart == true || is_silent) {
            text +=
                "  " + safe(patroni::observe::name_in_patroni(member)) + "  " +
                (is_silent ? "is not responding" : patroni::advice::pending_restart_text(member)) +
                "\n";
        }
    }
    return text;
}

std::string step_line(const std::string& about, const OperationReport& report, Format format) {
    if (format == Format::yaml) {
        return "---\n" + document_text(patroni::codec::operation_document(report), format);
    }
    if (format == Format::json) {
        return patroni::codec::to_json(patroni::codec::operation_document(report)) + "\n";
    }
    if (!report.outcome && !report.error) {  // --dry-run.
        return format == Format::pretty ? "  " + safe(about) + "  " + report.plan.summary + "\n"
                                        : tsv_line({about, "", "", report.plan.summary});
    }
    const Result<Outcome> outcome =
        report.outcome ? Result<Outcome>(*report.outcome) : Result<Outcome>(*report.error);
    if (format != Format::pretty) {
        return outcome_line(about, outcome);
    }
    return "  " + safe(about) + "  " + (outcome ? result_words(report) : outcome_words(outcome)) +
           " (" + std::to_string(report.elapsed.count()) + " ms)\n";
}

std::string plan_text(const patroni::OperationPlan& plan, bool has_dcs) {
    if (plan.refusal) {
        return {};
    }
    std::string text = safe(plan.scope) + ": " + plan.summary + "\n";
    for (const auto& request : plan.requests) {
        text += "  " + safe(request.member) + "  " + request.call + "  " + request.api.text() +
                (plan.one_is_enough && plan.requests.size() > 1 ? "  (to the first that responds)"
                                                                : "") +
                "\n";
    }
    if (patroni::codec::changes_leader(plan) && has_dcs) {
        text += "  if it does not respond: the request is written to the DCS\n";
    }
    std::vector<std::string> warnings = plan.warnings;
    for (const patroni::Finding& finding : plan.findings) {
        if (finding.severity == patroni::Finding::Severity::note) {
            std::erase(warnings, finding.message);
            text += "  " + finding.message + "\n";
        }
    }
    if (patroni::codec::changes_leader(plan) && plan.status) {
        text += "Failover candidates:\n" + candidate_lines(*plan.status);
    }
    for (const auto& warning : warnings) {
        text += "! " + warning + "\n";
    }
    return text;
}

std::string seconds_text(std::chrono::steady_clock::duration time) {
    char text[32];
    std::snprintf(text, sizeof text, "%5.1f s", std::chrono::duration<double>(time).count());
    return text;
}

std::string change_result(const OperationReport& report, Format format) {
    if (is_document(format)) {
        return document_text(patroni::codec::operation_document(report), format);
    }
    return format == Format::pretty ? pretty_result(report) : tsv_result(report);
}

}  // namespace patctl::render
