#include "base/text.hpp"
#include "cluster_settings/member_tags.hpp"
#include "cluster_settings/setting_value.hpp"
#include "doctor/findings.hpp"
#include "doctor/host_commands.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace patroni::doctor {
namespace {

/// Several candidates can show the same risk.
void add_new(std::vector<Finding> risks, std::vector<Finding>& findings) {
    for (Finding& risk : risks) {
        const auto is_same = [&](const Finding& one) {
            return one.member == risk.member && one.cause == risk.cause;
        };
        if (std::ranges::none_of(findings, is_same)) {
            findings.push_back(std::move(risk));
        }
    }
}

void add_rejoin(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const MemberHealth* leader = cluster.status.leader();
    if (leader == nullptr || cluster.dynamic.is_null() || cluster.status.members.size() < 2) {
        return;
    }
    // Without the file of the leader, that of any member shows how the cluster is set up.
    const HostFacts* known = cluster.host(leader->name).config.whole() != nullptr
                                 ? &cluster.host(leader->name)
                                 : cluster.any_configured_host();
    const bool has_file = known != nullptr;
    const std::string& name = has_file ? known->member : leader->name;
    if (cluster.is_on(name, "use_pg_rewind") == false &&
        cluster.is_on(name, "remove_data_directory_on_diverged_timelines") == false) {
        findings.push_back(as_risk(
            {.kind = "no_rewind",
             .cause =
                 "Neither use_pg_rewind nor remove_data_directory_on_diverged_timelines is set",
             .evidence =
                 has_file ? "" : "only the dynamic configuration was read, and no patroni.yml",
             .effect =
                 "After a failover, the former primary may not rejoin until it is reinitialized",
             .remedy = "Set postgresql.use_pg_rewind with patctl edit-config"}));
    }
}

void add_unconfirmed_commits(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const auto& sync = cluster.status.sync;
    const std::string setting =
        cluster.leader() != nullptr ? cluster.leader()->setting("synchronous_commit") : "";
    if (sync &&
        (setting.empty() ? sync->commits_wait == false : setting == "local" || setting == "off")) {
        findings.push_back(as_risk({.kind = "commits_do_not_wait",
                                    .cause = "Synchronous mode is on, but no commit waits for a "
                                             "standby, because synchronous_commit is " +
                                             (setting.empty() ? "local or off" : setting),
                                    .effect = "A failover can lose confirmed commits",
                                    .remedy = "Set synchronous_commit to on"}));
    }
}

void add_patroni_versions(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    std::set<std::string> versions;
    std::set<std::string> majors;
    for (const MemberHealth& member : cluster.status.members) {
        if (const std::string& version = member.patroni_version; !version.empty()) {
            versions.insert(shown_word(version));
            majors.insert(version.substr(0, version.find('.')));
        }
    }
    if (versions.size() > 1) {
        findings.push_back(
            {.kind = "versions_differ",
             .cause = "The members run different versions of Patroni: " + joined(versions),
             .severity = std::nullopt,
             .effect = "An older one may ignore settings, or choose another leader",
             .remedy = "Finish the update",
             .is_risk = majors.size() > 1});
    }
}

/// Another user cannot tell whether Patroni may open the device.
bool is_watchdog_known(const HostFacts& host) {
    return host.config.whole() != nullptr && host.data.whole() != nullptr &&
           host.system.whole() != nullptr;
}

/// Patroni accepts "require" and "required", "auto" and "automatic". Each other word turns it off.
bool has_watchdog_mode(const HostFacts& host, std::string_view beginning) {
    const std::string mode = to_lower(host.config.whole()->text("watchdog.mode"));
    return (mode.empty() ? "automatic" : mode).starts_with(beginning);
}

bool lacks_required_watchdog(const MemberHealth& member, const HostFacts& host) {
    return member.watchdog_failed ||
           (is_watchdog_known(host) && has_watchdog_mode(host, "require") &&
            !host.system.whole()->has_watchdog);
}

void add_missing_watchdogs(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const MemberHealth& member : cluster.status.members) {
        if (lacks_required_watchdog(member, cluster.host(member.name))) {
            findings.push_back(
                as_risk({.kind = "watchdog_missing",
                         .cause = "requires a watchdog, but has no device that works",
                         .member = member.name,
                         .effect = "Patroni will not promote it",
                         .remedy = watchdog_remedy(member.name)}));
        }
    }
}

void add_rival_unit(const HostFacts& host, std::vector<Finding>& findings) {
    const HostSystem* system = host.system.seen();
    if (system != nullptr && !system->rival_unit.empty()) {
        findings.push_back(as_risk(
            {.kind = "postgresql_service",
             .cause = "has " + shown_word(system->rival_unit) + " enabled beside Patroni",
             .member = host.member,
             .effect = "After a reboot, systemd can start a former primary as a second primary",
             .remedy = "On its host, disable that unit",
             .command = disable_rival_command(host)}));
    }
}

Finding unusable_program(const HostFacts& host, const NeededFile& file) {
    const std::string on_host = "On the host of " + escape_untrusted(host.member);
    const std::string path = escape_untrusted(file.path);
    const std::string setting = shown_word(file.setting);
    Finding finding{.kind = "command_cannot_run",
                    .cause = "cannot run " + setting + ": " + path,
                    .member = host.member};
    if (file.state == NeededFile::State::missing) {
        finding.cause += " does not exist";
        finding.remedy = on_host + ", install or create it, or correct " + setting;
    } else {
        finding.cause += " is not executable for the user of Patroni";
        finding.remedy = on_host + ", correct the permissions of " + path + " with chmod";
    }
    if (file.setting == "archive_command") {
        finding.effect = "As the primary, it archives no WAL";
    } else if (contains(file.setting, ".callbacks.")) {
        finding.effect = "Patroni goes on without that callback, and does not repeat it";
    }
    return as_risk(std::move(finding));
}

void add_unusable_programs(const ClusterFacts& cluster, const HostFacts& host,
                           std::vector<Finding>& findings) {
    if (host.needed_files.seen() == nullptr) {
        return;
    }
    const MemberHealth* member = cluster.status.find(host.member);
    const bool can_lead = member == nullptr || cluster_settings::allows_promotion(member->tags);
    std::set<std::string> reported;  // One script often serves all callbacks.
    for (const NeededFile& file : *host.needed_files.seen()) {
        const bool is_needed = can_lead || file.setting != "archive_command";
        if (is_needed && file.state != NeededFile::State::usable &&
            reported.insert(file.path).second) {
            findings.push_back(unusable_program(host, file));
        }
    }
}

void add_unreachable_apis(const HostFacts& host, std::vector<Finding>& findings) {
    if (host.api_errors.seen() == nullptr) {
        return;
    }
    for (const auto& [member, error] : *host.api_errors.seen()) {
        const std::string other = shown_word(member);
        findings.push_back(as_risk(
            {.kind = "rest_api_unreachable",
             .cause = "cannot reach the REST API of " + other,
             .member = host.member,
             .evidence = escape_untrusted(error, 200),
             .effect =
                 "A switchover can be refused, and a failover can promote a member that is behind",
             .remedy =
                 "Open that port between the members, or correct restapi.connect_address of " +
                 other}));
    }
}

void add_trade_offs(const ClusterFacts& cluster, const MemberHealth& leader,
                    std::vector<Finding>& findings) {
    const HostFacts& host = cluster.host(leader.name);
    if (is_watchdog_known(host) && !has_watchdog_mode(host, "require") &&
        !(has_watchdog_mode(host, "auto") && host.system.whole()->has_watchdog)) {
        findings.push_back(
            {.kind = "no_watchdog",
             .cause = "has no watchdog",
             .severity = std::nullopt,
             .member = leader.name,
             .effect = "If its Patroni hangs or is killed, it stays a primary after a failover"});
    }
    // It exists since Patroni 3.0.
    if (leader.patroni_version >= "3" && !cluster.dynamic.is_null() &&
        !cluster_settings::is_truthy(cluster.dynamic_value("failsafe_mode"))) {
        findings.push_back({.kind = "no_failsafe_mode",
                            .cause = "failsafe_mode is off",
                            .severity = std::nullopt,
                            .effect = "If the DCS fails, the primary stops accepting writes"});
    }
}

}  // namespace

std::vector<Finding> risk_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings = login_risks(cluster.hosts);
    for (const HostFacts& host : cluster.hosts) {
        add_rival_unit(host, findings);
        add_unusable_programs(cluster, host, findings);
        add_unreachable_apis(host, findings);
    }
    for (const ServerFacts& server : cluster.servers) {
        add_new(restart_risks(cluster, server), findings);
    }
    for (const MemberHealth* member : cluster.status.successors()) {
        if (cluster_settings::allows_promotion(member->tags)) {
            add_new(promotion_risks(cluster, member->name), findings);
        }
    }
    add_unconfirmed_commits(cluster, findings);
    add_rejoin(cluster, findings);
    add_patroni_versions(cluster, findings);
    if (const MemberHealth* leader = cluster.status.leader()) {
        add_missing_watchdogs(cluster, findings);
        if (cluster.status.primary) {
            add_trade_offs(cluster, *leader, findings);
        }
    }
    return findings;
}

}  // namespace patroni::doctor
