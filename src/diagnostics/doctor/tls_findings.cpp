// The certificates and keys that the configuration of a member names.
#include "base/certificate_expiry.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "doctor/findings.hpp"

#include <optional>
#include <utility>

namespace patroni::doctor {
namespace {

std::string named(const TlsFile& file) {
    return escape_untrusted(file.path) + " (" + file.setting + ")";
}

/// Patroni keeps what it has loaded, so a member that works only has a risk.
Finding unusable_file(const ClusterFacts& cluster, const HostFacts& host, const TlsFile& file) {
    const bool is_missing = file.state == TlsFile::State::missing;
    Finding finding{.kind = "certificate_file",
                    .cause = "names the file " + named(file) + ", which " +
                             (is_missing ? "does not exist" : "the user of Patroni may not read"),
                    .member = host.member,
                    .effect = "New connections that need it fail, at the latest after a restart",
                    .remedy = "On the host of " + escape_untrusted(host.member) +
                              (is_missing ? ", restore that file" : ", correct its permissions") +
                              ", or correct " + host.config_file()};
    const MemberHealth* member = cluster.status.find(host.member);
    const bool works = member != nullptr && member->healthy && cluster.status.leader() != nullptr;
    // These files cannot be why a member is unhealthy.
    const bool is_for_later =
        file.setting.starts_with("ctl.") || contains(file.setting, ".rewind.");
    return works || is_for_later ? as_risk(std::move(finding)) : finding;
}

std::optional<Finding> expiring_file(const ClusterFacts& cluster, const HostFacts& host,
                                     const TlsFile& file) {
    const WallTime now = wall_now();
    const std::string expiry = file.validity ? expiry_warning(*file.validity, now) : "";
    if (expiry.empty()) {
        return std::nullopt;
    }
    const bool has_expired = file.validity->ends <= now;
    return Finding{.kind = has_expired ? "certificate_expired" : "certificate_expires",
                   .cause = "has a certificate in " + named(file) + " that " + expiry,
                   .severity = has_expired && cluster.status.leader() == nullptr
                                   ? Severity::critical
                                   : Severity::warning,
                   .member = host.member,
                   .effect = has_expired ? "New connections that verify it fail"
                                         : "New connections that verify it will fail then",
                   .remedy = "On the host of " + escape_untrusted(host.member) +
                             ", replace it by a new certificate, and reload Patroni"};
}

}  // namespace

std::vector<Finding> tls_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const HostFacts& host : cluster.hosts) {
        if (host.tls_files.seen() == nullptr) {
            continue;
        }
        for (const TlsFile& file : *host.tls_files.seen()) {
            if (file.state != TlsFile::State::readable) {
                findings.push_back(unusable_file(cluster, host, file));
            } else if (auto finding = expiring_file(cluster, host, file)) {
                findings.push_back(*std::move(finding));
            }
        }
    }
    return findings;
}

}  // namespace patroni::doctor
