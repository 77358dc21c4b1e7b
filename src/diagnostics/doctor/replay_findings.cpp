#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "doctor/findings.hpp"

#include <algorithm>
#include <iterator>

namespace patroni::doctor {
namespace {

/// With less, the conflict may have just begun.
constexpr std::uint64_t k_min_waiting_bytes = std::uint64_t{1} << 20U;

bool is_replay_blocked(const ClusterFacts& cluster, const ServerFacts& server) {
    if (server.replay->blockers.empty()) {
        return false;
    }
    const MemberHealth* member = cluster.status.find(server.member);
    return server.replay->waiting_bytes >= k_min_waiting_bytes ||
           (member != nullptr && member->replays_late());
}

std::string effect_of(const Replay& replay) {
    return "It has received but not replayed " + byte_size_text(replay.waiting_bytes) +
           " of WAL. Queries there return old data, and a promotion would have to wait";
}

Finding blocked_replay(const ClusterFacts& cluster, const ServerFacts& server) {
    const Transaction& blocker = server.replay->blockers.front();
    const std::string pid = std::to_string(blocker.pid);
    const bool is_idle = blocker.state.starts_with("idle");
    Finding finding{.kind = "replay_blocked",
                    .cause = "cannot replay WAL: a transaction blocks it (pid " + pid + ")",
                    .member = server.member,
                    .evidence = description_of(blocker),
                    .effect = effect_of(*server.replay),
                    .remedy = "Wait until it ends, or end it. Its client then gets an error"};
    const std::string function = is_idle ? "pg_terminate_backend" : "pg_cancel_backend";
    cluster.add_psql(server, "SELECT " + function + "(" + pid + ")", finding);
    return finding;
}

/// PostgreSQL itself pauses a standby with a lower limit than its primary, and shuts it down if the
/// replay is resumed.
Finding paused_replay(const ClusterFacts& cluster, const ServerFacts& server) {
    Finding finding{.kind = "replay_paused",
                    .cause = "does not replay WAL, because its replay was paused",
                    .member = server.member,
                    .evidence = "pg_is_wal_replay_paused() is true",
                    .effect = effect_of(*server.replay),
                    .remedy =
                        "Continue the replay with pg_wal_replay_resume(), unless its log has "
                        "\"insufficient parameter settings\""};
    const ServerFacts* leader = cluster.leader();
    if (leader == nullptr || leader->settings.whole() == nullptr ||
        server.settings.whole() == nullptr) {
        return finding;
    }
    for (const std::string name :
         {"max_connections", "max_prepared_transactions", "max_locks_per_transaction",
          "max_wal_senders", "max_worker_processes"}) {
        const auto own = parse_integer<int>(server.setting(name));
        const auto needed = parse_integer<int>(leader->setting(name));
        if (own && own < needed) {
            finding.kind = "lower_limit";
            finding.cause =
                "has paused its replay, because its " + name + " is lower than that of the leader";
            finding.evidence = std::to_string(*own) + " instead of " + std::to_string(*needed);
            finding.remedy = "Restart it. Resuming the replay would shut it down";
            finding.command = cluster.command("restart", shell_word(server.member) + " --dry-run");
            return finding;
        }
    }
    finding.remedy = "Continue the replay";
    cluster.add_psql(server, "SELECT pg_wal_replay_resume()", finding);
    return finding;
}

/// Returns an empty text unless the delay is in the dynamic configuration. In a standby cluster, it
/// can be intended for the standby leader.
std::string removal_of_delay(const ClusterFacts& cluster) {
    std::string arguments;
    for (const std::string key : {"postgresql.parameters_replica.recovery_min_apply_delay",
                                  "postgresql.parameters.recovery_min_apply_delay",
                                  "postgresql.recovery_conf.recovery_min_apply_delay"}) {
        if (cluster.dynamic_value(key) != nullptr) {
            arguments += key + "=null ";
        }
    }
    if (arguments.empty() || cluster.status.standby_leader) {
        return {};
    }
    return cluster.command("edit-config", arguments + "--dry-run");
}

/// One delayed standby protects against mistakes. If all are delayed, a failover takes as long.
void add_delay(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    std::vector<std::string> delayed;
    std::chrono::milliseconds shortest = std::chrono::milliseconds::max();
    for (const ServerFacts& server : cluster.servers) {
        if (server.replay && server.replay->delay.count() > 0) {
            delayed.push_back(escape_untrusted(server.member));
            shortest = std::min(shortest, server.replay->delay);
        }
    }
    if (const auto configured = cluster_settings::delay_of_all_replicas(cluster.dynamic);
        cluster.servers.empty() && configured.count() > 0) {
        shortest = configured;
        for (const MemberHealth* member : cluster.status.successors()) {
            delayed.push_back(escape_untrusted(member->name));
        }
    }
    if (delayed.empty()) {
        return;
    }
    const bool is_each = std::ssize(delayed) + 1 == std::ssize(cluster.status.members);
    const std::string time = duration_text(shortest);
    findings.push_back({.kind = "replay_delayed",
                        .cause = joined(delayed) + (delayed.size() == 1 ? " replays" : " replay") +
                                 " WAL " + time + " late, because recovery_min_apply_delay is set",
                        .severity = is_each ? std::optional(Severity::warning) : std::nullopt,
                        .effect = is_each ? "Queries on every replica return old data" : "",
                        .remedy = "If this is not intended, remove the setting",
                        .command = is_each ? removal_of_delay(cluster) : ""});
}

}  // namespace

std::vector<Finding> replay_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const ServerFacts& server : cluster.servers) {
        if (!server.replay) {
            continue;
        }
        const Replay& replay = *server.replay;
        if (replay.is_paused) {
            findings.push_back(paused_replay(cluster, server));
        } else if (is_replay_blocked(cluster, server)) {
            findings.push_back(blocked_replay(cluster, server));
        }
    }
    add_delay(cluster, findings);
    return findings;
}

}  // namespace patroni::doctor
