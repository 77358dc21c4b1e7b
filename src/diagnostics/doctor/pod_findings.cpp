// What Kubernetes knows about the pods, and remedies for those who have no host to log in to.
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/pod_text.hpp"
#include "doctor/doctor.hpp"
#include "doctor/findings.hpp"

#include <algorithm>

namespace patroni::doctor {

std::vector<Finding> pod_findings(const ClusterFacts& cluster) {
    constexpr std::chrono::minutes k_recent{10};
    std::vector<Finding> findings;
    for (const MemberHealth& member : cluster.status.members) {
        if (!member.pod) {
            continue;
        }
        Pod pod = *member.pod;
        const std::vector<std::string> errors = cluster.host(member.name).logged_errors();
        const auto refusal = std::ranges::find_if(errors, [](const std::string& line) {
            return contains(line, "ApiException: (403)") || contains(line, "ApiException: (401)");
        });
        if (refusal != errors.end() && cluster.status.leader() == nullptr) {
            findings.push_back(
                {.kind = "dcs_refuses_patroni",
                 .cause = "cannot take the leader lock: Kubernetes refuses its service account",
                 .severity = Severity::critical,
                 .member = member.name,
                 .evidence = *refusal,
                 .remedy = "Restore the Role and the RoleBinding of the pod's service account"});
        }
        if (!pod.fault.empty()) {
            Finding& finding =
                findings.emplace_back(Finding{.kind = "pod_not_ready",
                                              .cause = codec::pod_cause(pod),
                                              .member = member.name,
                                              .evidence = joined(errors, k_between_lines)});
            pod.detail += finding.evidence;
            finding.remedy = codec::pod_remedy(pod);
        } else if (pod.last_end == "OOMKilled" && pod.last_ended_at > wall_now() - k_recent) {
            findings.push_back(
                {.kind = "process_killed",
                 .cause = "was restarted within the last 10 min: its container was OOMKilled",
                 .member = member.name});
        }
    }
    return findings;
}

void adapt_to_pod(const ClusterFacts& cluster, Finding& finding) {
    const MemberHealth* member = cluster.status.find(finding.member);
    if (member == nullptr || !member->pod) {
        return;
    }
    if (contains(finding.evidence, "No space left on device")) {
        finding.remedy = std::string(codec::k_enlarge_volume) + ". Never delete files in pg_wal";
    } else if (finding.kind == "process_killed") {
        finding.remedy = codec::k_add_memory;
    }
}

}  // namespace patroni::doctor
