// A replica that is being copied needs only time.
#include "base/host.hpp"
#include "doctor/findings.hpp"

#include <algorithm>
#include <iterator>

namespace patroni::doctor {
namespace {

/// If only the host name of the member is known, any backup can be its copy.
bool may_be_for(const BaseBackup& backup, const MemberHealth& member) {
    const std::string address = member.postgres ? address_bytes(member.postgres->host) : "";
    return address.empty() || address == address_bytes(backup.client_address);
}

bool has_advancing_copy(const MemberHealth& member, const ClusterFacts& cluster) {
    if (!is_being_copied(member)) {
        return false;
    }
    std::vector<BaseBackup> backups;
    for (const ServerFacts& server : cluster.servers) {
        std::ranges::copy_if(server.base_backups, std::back_inserter(backups),
                             [&](const BaseBackup& one) { return may_be_for(one, member); });
    }
    return !backups.empty() && std::ranges::all_of(backups, &BaseBackup::is_advancing);
}

}  // namespace

bool is_being_copied(const MemberHealth& member) {
    return !member.error && member.state == "creating replica";
}

void excuse_advancing_copies(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const MemberHealth& member : cluster.status.members) {
        if (!has_advancing_copy(member, cluster)) {
            continue;
        }
        // Its logs still have the errors that the copy repairs. A full disk would end the copy.
        std::erase_if(findings, [&](const Finding& one) {
            return one.member == member.name && is_cause(one) && one.kind != "disk_full";
        });
        for (Finding& finding : findings) {
            if (finding.kind == problem_kind::no_candidate &&
                finding.severity == Severity::warning) {
                finding = as_risk(finding);
            }
        }
        findings.push_back({.kind = "being_copied",
                            .cause = "is being copied, and the copy is advancing",
                            .severity = std::nullopt,
                            .member = member.name,
                            .remedy = "Wait until the copy is complete"});
    }
}

void excuse_copied_members(DoctorReport& report) {
    for (DoctorReport::Member& member : report.members) {
        const bool is_copied = std::ranges::any_of(report.findings, [&](const Finding& one) {
            return one.kind == "being_copied" && one.scope == member.scope &&
                   one.member == member.name;
        });
        if (is_copied) {
            member.ok = true;
            member.message = "is being copied";
            member.error.clear();
            member.advice.clear();
        }
    }
}

}  // namespace patroni::doctor
