#include "patctl/render/change.hpp"

#include "base/text.hpp"
#include "codec/json.hpp"
#include "codec/setting_value.hpp"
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
    const Outcome& outcome = *report.outcome;
    text += to_line(outcome);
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
        table.add_row({safe(member->name), role_text(*member),
                       *member->can_take_over ? "eligible, " + missing_wal_text(*member)
                                              : "not eligible: " + safe(member->obstacle)});
    }
    return table.rows_text("  ");
}

std::string ineligible_reasons(const patroni::ClusterStatus& cluster,
                               const patroni::MemberHealth* candidate) {
    std::vector<std::string> reasons;
    for (const auto* member : cluster.successors()) {
        if (!member->obstacle.empty() && (candidate == nullptr || candidate == member)) {
            reasons.push_back(safe(member->name) + " " + safe(member->obstacle));
        }
    }
    if (reasons.empty() && candidate != nullptr && candidate->has_reason("lagging")) {
        return safe(candidate->name) + " " + missing_wal_text(*candidate);
    }
    return reasons.empty() ? "there is no synchronous standby" : patroni::joined(reasons, "; ");
}

std::string late_replay_line(const patroni::MemberHealth& member) {
    return safe(member.name) + " must replay " + size_text(member.bytes_to_replay()) +
           " of WAL before it accepts writes. Long queries there can block that";
}

bool is_starting(const patroni::MemberHealth& member) {
    return member.state == "starting" || member.state == "restarting";
}

std::string starting_line(const patroni::ClusterStatus& cluster) {
    const auto* leader = cluster.starting_leader();
    if (leader == nullptr) {
        return {};
    }
    if (cluster.paused == true) {
        return is_starting(*leader) ? "Wait for " + safe(leader->name) : "";
    }
    const auto patience = cluster.primary_start_timeout.count();
    return patience == 0 && std::ranges::any_of(cluster.members, &patroni::MemberHealth::takes_over)
               ? "Wait for the automatic failover"
               : "Wait for " + safe(leader->name) +
                     (patience > 0 ? ", up to " + std::to_string(patience) + " s" : "") +
                     ". A manual failover now would also wait for this start";
}

const patroni::MemberHealth* last_resort(const patroni::ClusterStatus& cluster) {
    const auto successors = cluster.successors();
    const auto alive = std::ranges::find_if(successors, [](const patroni::MemberHealth* member) {
        return member->role_source == patroni::FactSource::live && member->state == "running" &&
               patroni::codec::allows_promotion(member->tags);
    });
    const bool has_no_successor =
        cluster.verdict == patroni::Verdict::no_leader && !cluster.lock_holder &&
        cluster.paused != true &&
        std::ranges::none_of(cluster.members, &patroni::MemberHealth::takes_over);
    return has_no_successor && alive != successors.end() ? *alive : nullptr;
}

std::string fencing_line(const std::string& member) {
    return safe(member) +
           " does not report its state, and its PostgreSQL may still accept writes, which are "
           "lost. "
           "Make sure it is stopped";
}

bool starts_as_second_primary(const patroni::ClusterStatus& cluster,
                              const patroni::MemberHealth& member) {
    // After a restart, Patroni reports it as "demoted".
    const bool has_led =
        member.role == patroni::Role::primary || member.role == patroni::Role::demoted;
    return cluster.paused == true && has_led && member.state != "running" &&
           cluster.leader() != nullptr && !cluster.is_led_by(member.name);
}

const patroni::MemberHealth* stopped_leader(const patroni::ClusterStatus& cluster) {
    const auto found =
        std::ranges::find_if(cluster.members, [](const patroni::MemberHealth& member) {
            return member.role == patroni::Role::primary && member.has_reason("not_running") &&
                   !is_starting(member);
        });
    return cluster.paused == true && cluster.leader() == nullptr && found != cluster.members.end()
               ? &*found
               : nullptr;
}

std::vector<std::string> fencing_lines(const patroni::ClusterStatus& cluster) {
    std::vector<std::string> lines;
    for (const auto& problem : cluster.problems) {
        if (problem.kind == "unfenced_leader") {
            lines.push_back(safe(problem.member) + " " + safe(problem.message));
        } else if (problem.kind == "leader_unseen" && problem.member.empty()) {
            lines.push_back(safe(problem.message));  // The paused cluster has no lock holder.
        } else if (const auto* member = cluster.find(problem.member);
                   (problem.kind == "leader_unseen" || problem.kind == "tls_failed") &&
                   member != nullptr && member->postgres_listens != false) {
            lines.push_back(
                safe(problem.member) +
                " does not report its state, and its PostgreSQL may still accept writes. They "
                "are lost when another member becomes leader");
        }
    }
    return lines;
}

bool is_dcs_loss(const patroni::ClusterProblem& problem) {
    return problem.kind == "store_unseen" || problem.kind == "failsafe";
}

std::string lock_mismatch(const patroni::ClusterStatus& cluster) {
    const patroni::MemberHealth* leader = cluster.leader();
    if (leader == nullptr || cluster.lock_source == patroni::FactSource::none ||
        cluster.lock_holder == leader->name) {
        return {};
    }
    return safe(leader->name) + " is running as " +
           (cluster.standby_leader ? "standby leader" : "primary") +
           (cluster.lock_holder ? ", but " + safe(*cluster.lock_holder) + " has the leader lock"
                                : " without the leader lock");
}

std::string config_lines(const patroni::ClusterStatus& cluster) {
    std::string text;
    for (const auto& member : cluster.members) {
        const bool is_silent = member.error || member.role == patroni::Role::gone;
        if (member.pending_restart == true || is_silent) {
            text += "  " + safe(member.name) + "  " +
                    (is_silent ? "is not responding" : pending_restart_text(member)) + "\n";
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
    return format == Format::pretty ? "  " + safe(about) + "  " + outcome_words(outcome) + " (" +
                                          std::to_string(report.elapsed.count()) + " ms)\n"
                                    : outcome_line(about, outcome);
}

std::string plan_text(const OperationReport& report, bool has_dcs) {
    const patroni::OperationPlan& plan = report.plan;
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
    if (plan.leader_request && has_dcs) {
        text += "  if it does not respond: the request is written to the DCS\n";
    }
    if (report.before) {
        text += "Failover candidates:\n" + candidate_lines(*report.before);
    }
    for (const auto& warning : plan.warnings) {
        text += "! " + warning + "\n";
    }
    return text;
}

std::string state_changes(const Cluster& before, const Cluster& now) {
    std::vector<std::string> words;
    if (before.leader != now.leader) {
        words.push_back(now.leader ? safe(*now.leader) + " holds the leader lock"
                                   : safe(*before.leader) + " no longer holds the leader lock");
    }
    for (const PublishedMember& member : now.members) {
        const PublishedMember* old = before.find(member.name);
        if (old != nullptr &&
            (old->role_reported != member.role_reported || old->state != member.state)) {
            words.push_back(safe(member.name) + " " + safe(member.role_reported) + ", " +
                            safe(member.state));
        }
    }
    return patroni::joined(words, "; ");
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
