#include "base/text.hpp"
#include "doctor/doctor.hpp"
#include "doctor/findings.hpp"

#include <patroni/problem_kind.hpp>

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::doctor {
namespace {

struct Evidence {
    std::vector<std::string> errors;
    std::vector<std::string> context;
};

Evidence evidence_of(const ClusterFacts& cluster, std::string_view member) {
    const HostFacts& host = cluster.host(member);
    Evidence evidence{host.logs.errors, host.logs.context};
    if (const ServerFacts* server = cluster.server(member);
        server != nullptr && !host.logs.postgres) {
        evidence.errors.push_back(server->log_evidence);
        evidence.context.push_back(server->log_context);
    }
    if (!host.start.evidence.empty()) {
        evidence.errors.insert(evidence.errors.begin(), host.start.evidence);
    }
    std::erase(evidence.errors, "");
    std::erase(evidence.context, "");
    return evidence;
}

void add_evidence(const ClusterFacts& cluster, Finding& finding) {
    auto [lines, context] = evidence_of(cluster, finding.member);
    if (cluster.lacks_patroni(cluster.host(finding.member))) {
        finding.remedy = "Start Patroni on the host of " + escape_untrusted(finding.member) +
                         (lines.empty() ? "" : ". If it ends again, correct the error in its log");
    } else if (!lines.empty()) {
        finding.remedy = "Correct the error in the log";
    }
    lines.insert(lines.end(), context.begin(), context.end());
    finding.evidence = joined(lines, k_between_lines);
}

/// A host can show trouble that no problem of `status` names: its member has no key, or it is one
/// of several that do not take the leader lock.
void add_host_findings(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const bool has_leader = cluster.status.leader() != nullptr;
    for (const HostFacts& host : cluster.hosts) {
        const bool is_listed = cluster.status.find(host.member) != nullptr;
        const bool has_finding = std::ranges::any_of(findings, [&](const Finding& one) {
            return is_cause(one) && one.member == host.member;
        });
        if (has_finding || !host.is_known() || (is_listed && has_leader)) {
            continue;
        }
        Finding finding{.kind = is_listed ? "not_leading" : "not_joined",
                        .cause = is_listed ? "has not become the leader"
                                 : cluster.lacks_patroni(host)
                                     ? "has no running Patroni"
                                     : "is not a known member of the cluster",
                        .member = host.member};
        add_evidence(cluster, finding);
        if (!is_listed || !finding.evidence.empty()) {
            findings.push_back(std::move(finding));
        }
    }
}

void add_repeated_errors(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const HostFacts& host : cluster.hosts) {
        const MemberHealth* member = cluster.status.find(host.member);
        if (member != nullptr && member->healthy && !host.logs.repeated_error.empty()) {
            findings.push_back({.kind = "patroni_error",
                                .cause = "logs the same error in each HA loop",
                                .member = host.member,
                                .evidence = host.logs.repeated_error,
                                .remedy = "Correct the error in that line of the log"});
        }
    }
}

bool is_explained(const ClusterProblem& problem, const std::vector<Finding>& findings) {
    return std::ranges::any_of(findings, [&](const Finding& finding) {
        const bool is_same_member = finding.member == problem.member;
        return finding.severity &&
               (finding.kind == problem.kind
                    ? is_same_member || problem.member.empty()
                    : is_same_member && !problem.member.empty() && is_cause(finding));
    });
}

}  // namespace

void add_status_findings(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const std::vector<Finding> known = findings;
    std::set<std::string> with_evidence = {""};
    for (const ClusterProblem& problem : cluster.status.problems) {
        if (is_explained(problem, known)) {
            continue;
        }
        // A cause continues the name of its member.
        const bool has_subject =
            problem.message.starts_with("its ") || problem.message.starts_with("the ");
        const char* verb = has_subject && !problem.member.empty() ? "has a problem: " : "";
        Finding finding{problem.kind, verb + escape_untrusted(problem.message), problem.severity};
        // These describe the source, and say nothing about the health of the cluster.
        if (problem.kind == problem_kind::unlisted_member ||
            problem.kind == problem_kind::cluster_unread) {
            finding.severity = std::nullopt;
        }
        finding.member = problem.member;
        if (is_cause(finding) && with_evidence.insert(problem.member).second) {
            add_evidence(cluster, finding);
        }
        findings.push_back(std::move(finding));
    }
    add_host_findings(cluster, findings);
    add_repeated_errors(cluster, findings);
}

}  // namespace patroni::doctor
