#include "advice/cluster_state.hpp"
#include "advice/next_commands.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "cluster_settings/member_tags.hpp"
#include "doctor/findings.hpp"
#include "doctor/host_commands.hpp"
#include "observe/member_notes.hpp"

#include <algorithm>

namespace patroni::doctor {
namespace {

void add_pause(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const auto& status = cluster.status;
    // Without a running Patroni, the end of the pause changes nothing.
    if (status.paused != true || status.has_problem(problem_kind::nobody_answered)) {
        return;
    }
    if (const MemberHealth* stopped = advice::stopped_leader(status)) {
        findings.push_back(
            {.kind = "paused",
             .cause = "is the leader, and its PostgreSQL is stopped. Patroni does "
                      "not start it, because the cluster is paused",
             .severity = Severity::critical,
             .member = stopped->name,
             .effect = "The cluster accepts no writes",
             .remedy = "Start it",
             .command = cluster.command("restart", shell_word(stopped->name) + " --dry-run")});
        return;
    }
    std::string since;
    for (const HostFacts& host : cluster.hosts) {
        if (const LogSummary* log = host.patroni_log.seen(); log != nullptr && since.empty()) {
            since = log->paused_since;
        }
    }
    const bool is_led = status.leader() != nullptr || !status.primaries_seen.empty();
    findings.push_back(
        {.kind = "paused",
         .cause = "The cluster is paused: Patroni does not fail over",
         .severity = is_led ? std::nullopt : std::optional(Severity::critical),
         .evidence = since.empty() ? "" : "log of Patroni: paused since " + since + " or earlier",
         .effect = is_led ? "If the leader fails, the cluster accepts no writes"
                          : "The cluster accepts no writes",
         .remedy = "End the pause when the maintenance is over",
         .command = cluster.command("resume", "--dry-run"),
         .is_risk = is_led});
}

void add_strict_mode(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    if (!cluster.is_blocked_by_strict_mode()) {
        return;
    }
    findings.push_back(
        {.kind = "synchronous_mode_strict",
         .cause = "Commits wait, because synchronous_mode_strict is on and no synchronous standby "
                  "responds",
         .severity = Severity::critical,
         .effect = "Clients hang in COMMIT",
         .remedy = "Bring a standby back. If that takes too long, let commits continue without "
                   "one. A failover can then lose them",
         .command = cluster.command(
             "edit-config", advice::settings_without_strict_mode(cluster.status) + " --dry-run")});
}

void add_shared_addresses(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const ClusterProblem& problem : cluster.status.problems) {
        if (problem.kind == problem_kind::shared_address) {
            findings.push_back(
                {.kind = "shared_address",
                 .cause = "publishes the PostgreSQL address of another member",
                 .severity = problem.severity,
                 .member = problem.member,
                 .effect = "Clients and replicas can connect to the wrong server",
                 .remedy = "On the host of " + escape_untrusted(problem.member) +
                           ", correct postgresql.connect_address in its patroni.yml, "
                           "and reload Patroni",
                 .command = patroni_command(cluster.host(problem.member), "reload")});
        }
    }
}

/// The members then query themselves instead of each other.
void add_shared_api(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const auto& members = cluster.status.members;
    const auto same =
        std::ranges::adjacent_find(members, [](const MemberHealth& one, const MemberHealth& next) {
            return one.discovered.api && one.discovered.api == next.discovered.api;
        });
    if (same != members.end()) {
        findings.push_back(
            {.kind = "shared_address",
             .cause = "Several members publish the same REST API, " + same->discovered.api->text(),
             .severity = Severity::critical,
             .effect = "Switchovers fail, and a failover can choose the wrong member",
             .remedy = "In each patroni.yml, set restapi.connect_address to the address of that "
                       "host, and reload Patroni"});
    }
}

void add_promotion(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    if (const std::string text = advice::recent_promotion(cluster.status, wall_now());
        !text.empty()) {
        findings.push_back({.kind = "recent_promotion",
                            .cause = text,
                            .severity = std::nullopt,
                            .command = cluster.command("postmortem", "")});
    }
}

void add_schedule(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const auto& planned = cluster.status.scheduled_switchover;
    if (planned) {
        findings.push_back(
            {.kind = "scheduled_switchover",
             .cause = "A switchover is scheduled for " + escape_untrusted(planned->at),
             .severity = std::nullopt,
             .effect = "All connections to the leader are closed then",
             .remedy = "If it is not intended, cancel it",
             .command = cluster.command("flush", "switchover --dry-run")});
    }
}

void add_clocks(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    constexpr std::chrono::seconds k_max_difference{10};
    for (const MemberHealth& member : cluster.status.members) {
        const auto lag = observe::notes_of(member).clock_lag.value_or(std::chrono::seconds(0));
        if (std::chrono::abs(lag) > k_max_difference) {
            findings.push_back(
                {.kind = "clock_differs",
                 .cause = "has a clock that is " + duration_text(std::chrono::abs(lag)) +
                          (lag.count() > 0 ? " behind" : " ahead of") + " the clock of this host",
                 .member = member.name,
                 .effect = "Scheduled changes happen at another time, and "
                           "certificates can seem to be expired",
                 .remedy = "Synchronize the clocks, for example with chrony"});
        }
    }
}

/// Without a leader, a member that Patroni does not promote needs a change or a manual failover.
void add_obstacles(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const auto& status = cluster.status;
    if (status.leader() != nullptr || status.starting_leader() != nullptr ||
        status.heir() != nullptr) {
        return;
    }
    for (const MemberHealth& member : status.members) {
        if (member.watchdog_failed) {
            findings.push_back({.kind = "no_candidate",
                                .cause = "cannot be promoted: its required watchdog does not work",
                                .severity = Severity::critical,
                                .member = member.name,
                                .effect = "The cluster accepts no writes",
                                .remedy = watchdog_remedy(member.name)});
        } else if (member.can_take_over == false && member.role_source == FactSource::live &&
                   !cluster_settings::allows_promotion(member.tags)) {
            const std::string name = escape_untrusted(member.name);
            findings.push_back({.kind = "no_candidate",
                                .cause = "cannot be promoted: it " + member.obstacle,
                                .severity = Severity::critical,
                                .member = member.name,
                                .effect = "The cluster accepts no writes",
                                .remedy = "On the host of " + name +
                                          ", remove nofailover from the tags in its patroni.yml, "
                                          "and reload Patroni",
                                .command = patroni_command(cluster.host(member.name), "reload")});
        }
    }
}

}  // namespace

std::string watchdog_remedy(std::string_view member) {
    return "On the host of " + escape_untrusted(member) +
           ", provide the watchdog device (the kernel module softdog) and let Patroni's user write "
           "to it, "
           "or change watchdog.mode in patroni.yml. Then restart Patroni";
}

std::vector<Finding> patroni_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    add_shared_addresses(cluster, findings);
    add_shared_api(cluster, findings);
    add_strict_mode(cluster, findings);
    add_pause(cluster, findings);
    add_obstacles(cluster, findings);
    add_schedule(cluster, findings);
    add_clocks(cluster, findings);
    add_promotion(cluster, findings);
    return findings;
}

}  // namespace patroni::doctor
