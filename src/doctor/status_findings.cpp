#include "base/text.hpp"
#include "doctor/findings.hpp"

#include <patroni/problem_kind.hpp>

#include <algorithm>
#include <utility>

namespace patroni::doctor {
namespace {

std::string evidence_of(const ClusterFacts& cluster, std::string_view member) {
    std::vector<std::string> lines;
    const ServerFacts* server = cluster.server(member);
    if (member == cluster.host.member) {
        lines = {cluster.host.postgres_evidence, cluster.host.patroni_evidence};
    } else if (server != nullptr) {
        lines = {server->log_evidence};
    }
    std::erase(lines, "");
    return joined(lines, "; ");
}

bool is_explained(const ClusterProblem& problem, const std::vector<Finding>& findings) {
    return std::ranges::any_of(findings, [&](const Finding& finding) {
        const bool is_same_member = finding.member == problem.member;
        return finding.severity &&
               (finding.kind == problem.kind ? is_same_member || problem.member.empty()
                                             : is_same_member && !problem.member.empty());
    });
}

}  // namespace

void add_status_findings(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const ClusterProblem& problem : cluster.status.problems) {
        if (is_explained(problem, findings)) {
            continue;
        }
        Finding finding{problem.kind, escape_untrusted(problem.message), problem.severity};
        // These describe the source, and say nothing about the health of the cluster.
        if (problem.kind == problem_kind::unlisted_member ||
            problem.kind == problem_kind::cluster_unread) {
            finding.severity = std::nullopt;
        }
        finding.member = problem.member;
        finding.evidence = problem.member.empty() ? "" : evidence_of(cluster, problem.member);
        if (!finding.evidence.empty()) {
            finding.remedy = "Correct the error in that line of the log";
        }
        findings.push_back(std::move(finding));
    }
}

}  // namespace patroni::doctor
