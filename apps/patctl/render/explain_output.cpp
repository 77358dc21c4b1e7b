#include "codec/documents.hpp"
#include "patctl/render/change.hpp"
#include "patctl/render/command_output.hpp"
#include "patctl/render/next_steps.hpp"
#include "patctl/render/status_output.hpp"
#include "patctl/render/words.hpp"

#include <algorithm>

namespace patctl::render {
namespace {

using patroni::ClusterStatus;
using patroni::MemberHealth;

std::vector<std::string> warnings_of(const ClusterStatus& cluster) {
    std::vector<std::string> warnings;
    for (const MemberHealth* member : cluster.successors()) {
        if (*member->can_take_over && member->replays_late()) {
            warnings.push_back(late_replay_line(*member));
        }
    }
    if (std::string line = starting_line(cluster); !line.empty()) {
        warnings.push_back(std::move(line));
    }
    return warnings;
}

/// Returns the failover candidates, and what happens if the leader fails.
std::string state_text(const ClusterStatus& cluster) {
    const MemberHealth* leader = cluster.leader();
    std::string text = headline(cluster) + "\n";
    text += cluster.successors().empty() ? "There is no other member.\n"
                                         : "Failover candidates:\n" + candidate_lines(cluster);
    if (leader != nullptr) {
        text += "If " + safe(leader->name) + " fails: " + safe(cluster.succession) + ".\n";
    }
    for (const auto& problem : cluster.problems) {
        const bool is_about_leader =
            problem.kind == "leader_unseen"
                ? !problem.member.empty()  // Otherwise the line about fencing has it.
                : problem.member.empty() || problem.kind == "lock_without_primary" ||
                      problem.kind == "tls_failed";
        if (leader == nullptr && is_about_leader) {
            text += "! " + (problem.member.empty() ? "" : safe(problem.member) + "  ") +
                    safe(problem.message) + "\n";
        }
    }
    for (const std::string& line : fencing_lines(cluster)) {
        text += "! " + line + "\n";
    }
    for (const std::string& warning : warnings_of(cluster)) {
        text += "! " + warning + "\n";
    }
    return text;
}

/// Returns the command for a switchover or failover to `next`, or why it would fail.
std::string leader_change_text(const ClusterStatus& cluster, const MemberHealth& next,
                               const std::string& source) {
    const MemberHealth* leader = cluster.leader();
    if (leader != nullptr && next.has_reason("not_streaming")) {
        return "! A switchover could lose data: " + safe(next.name) + " is not streaming from " +
               safe(leader->name) + ".\n";
    }
    // Some versions refuse a named candidate, and need several eligible members.
    const bool is_named = leader == nullptr || next.takes_switchover;
    if (!is_named && !cluster.takes_switchover) {
        return "! Patroni refuses a switchover: " + ineligible_reasons(cluster, nullptr) + ".\n";
    }
    const std::string command = source + " " + shell_word(cluster.scope) +
                                (is_named ? " --candidate " + shell_word(next.name) : "") +
                                " --dry-run\n";
    if (leader != nullptr) {
        // One status cannot tell a usual lag from a connection that carries nothing.
        return safe(next.name) + " " + missing_wal_text(next) +
               ". A switchover first checks that it receives the WAL of " + safe(leader->name) +
               ", then closes all connections there:\n  patctl switchover" + command;
    }
    return std::string(awaits_failover(cluster)
                           ? "Wait for the automatic failover. If it does not happen: "
                           : "") +
           "A failover loses everything that the candidate has not received:\n  "
           "patctl failover" +
           command;
}

std::string next_step_text(const ClusterStatus& cluster, const std::string& source) {
    if (const std::string mismatch = lock_mismatch(cluster); !mismatch.empty()) {
        return "! A switchover is not possible: " + mismatch + ".\n";
    }
    if (const MemberHealth* stopped = stopped_leader(cluster)) {
        return "Start PostgreSQL on " + safe(stopped->name) + " again; it has all data:\n" +
               "  patctl restart" + source + " " + shell_word(cluster.scope) + " --member " +
               shell_word(stopped->name) + " --dry-run\n";
    }
    if (!starting_line(cluster).empty()) {
        return {};
    }
    const bool has_dcs =
        std::ranges::none_of(cluster.problems, [](const patroni::ClusterProblem& problem) {
            return problem.kind.starts_with("store_") || problem.kind == "failsafe";
        });
    // A failover beside a running primary causes a split brain.
    const bool may_cause_split = cluster.primaries_seen.size() > 1 ||
                                 (cluster.leader() == nullptr && !fencing_lines(cluster).empty());
    const MemberHealth* next = cluster.heir() != nullptr ? cluster.heir() : last_resort(cluster);
    return next == nullptr || !has_dcs || may_cause_split
               ? std::string()
               : leader_change_text(cluster, *next, source);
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
    report.plan.summary = headline(cluster);
    report.plan.warnings = warnings_of(cluster);
    report.before = cluster;
    return document_text(patroni::codec::operation_document(report), format);
}

}  // namespace patctl::render
