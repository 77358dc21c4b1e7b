#include "advice/cluster_state.hpp"
#include "advice/next_commands.hpp"
#include "advice/state_text.hpp"
#include "base/text.hpp"
#include "codec/documents.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace patctl::render {

namespace problem_kind = patroni::problem_kind;

namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;

/// Returns the failover candidates, and what happens if the leader fails.
std::string state_text(const ClusterStatus& cluster) {
    const MemberHealth* leader = cluster.leader();
    std::string text = to_line(cluster) + "\n";
    text += cluster.successors().empty() ? "There is no other member.\n"
                                         : "Failover candidates:\n" + candidate_lines(cluster);
    if (leader != nullptr) {
        text += "If " + safe(leader->name) + " fails: " + safe(cluster.succession) + ".\n";
    }
    const patroni::ClusterProblem* dcs_alarm = patroni::advice::find_dcs_alarm(cluster);
    for (const auto& problem : cluster.problems) {
        const bool is_about_leader =
            problem.kind == problem_kind::leader_unseen
                ? !problem.member.empty()  // Otherwise the line about fencing has it.
                : problem.member.empty() || problem.kind == problem_kind::lock_without_primary ||
                      problem.kind == problem_kind::tls_failed;
        if ((leader == nullptr && is_about_leader) || &problem == dcs_alarm) {
            text += "! " + (problem.member.empty() ? "" : safe(problem.member) + "  ") +
                    safe(problem.message) + "\n";
        }
    }
    for (const std::string& line : patroni::advice::fencing_lines(cluster)) {
        text += "! " + line + "\n";
    }
    for (const std::string& warning : patroni::advice::leader_change_warnings(cluster)) {
        text += "! " + warning + "\n";
    }
    return text;
}

std::string next_step_text(const ClusterStatus& cluster, const std::string& source) {
    const auto advice = patroni::advice::leader_change_advice(cluster);
    if (!advice) {
        return {};
    }
    if (advice->command.empty()) {
        return "! " + advice->text + ".\n";
    }
    return advice->text + ":\n  " +
           complete_command(advice->command, source + " " + patroni::shell_word(cluster.scope)) +
           "\n";
}

std::string tsv(const ClusterStatus& cluster) {
    std::string text = tsv_line({"member", "can_take_over", "obstacle", "lag_bytes"});
    for (const MemberHealth* member : cluster.successors()) {
        text += tsv_line({member->name, *member->can_take_over ? "true" : "false", member->obstacle,
                          cell_of(member->lag_bytes)});
    }
    return text;
}

}  // namespace

std::string explanation(const ClusterStatus& cluster, const std::string& source, Format format) {
    if (!is_document(format)) {
        return format == Format::pretty ? state_text(cluster) + next_step_text(cluster, source)
                                        : tsv(cluster);
    }
    patroni::codec::OperationReport report;
    report.action = "explain";
    report.plan.scope = cluster.scope;
    report.plan.summary = to_line(cluster);
    report.plan.warnings = patroni::advice::leader_change_warnings(cluster);
    report.plan.status = cluster;
    return document_text(patroni::codec::operation_document(report), format);
}

}  // namespace patctl::render
