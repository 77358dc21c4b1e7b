#include "base/text.hpp"
#include "doctor/doctor.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_errors.hpp"

#include <algorithm>
#include <utility>

namespace patroni::doctor {
namespace {

constexpr const char* k_end_transaction = "End it if its client no longer needs it";

/// Returns a finding about a transaction that must end. `cause` is its consequence.
Finding harmful_transaction(const ClusterFacts& cluster, const ServerFacts& leader,
                            const Transaction& transaction, const std::string& cause) {
    Finding finding{.kind = "old_transaction",
                    .cause = {},
                    .member = leader.member,
                    .evidence = description_of(transaction)};
    if (transaction.pid != 0) {
        const std::string pid = std::to_string(transaction.pid);
        finding.cause = "has a transaction of pid " + pid + " " + cause;
        finding.remedy = k_end_transaction;
        cluster.add_psql(leader, "SELECT pg_terminate_backend(" + pid + ")", finding);
        return finding;
    }
    std::string name = escape_untrusted(transaction.name);  // Chosen by a user.
    for (std::size_t at = 0; (at = name.find('\'', at)) != std::string::npos; at += 2) {
        name.insert(at, 1, '\'');
    }
    finding.kind = "prepared_transaction";
    finding.cause = "has a prepared transaction '" + name + "' " + cause;
    finding.remedy = "In database " + escape_untrusted(transaction.database) + " of " +
                     escape_untrusted(leader.member) + ", run COMMIT PREPARED '" + name +
                     "' or ROLLBACK PREPARED '" + name + "'. Its application knows which";
    return finding;
}

/// A working transaction ends on its own, a prepared or an idle one may not. But a working one is
/// also idle between its statements. Timeouts keep each wait short, so the holder's age counts too.
bool has_blocked_too_long(const LockWait& wait) {
    using namespace std::chrono_literals;
    if (wait.holder.pid == 0) {  // It is prepared.
        return wait.holder.age >= 3s;
    }
    if (wait.holder.state == "active") {
        return wait.longest >= 60s || wait.holder.age >= 60s;
    }
    return wait.longest >= 3s || wait.holder.age >= 20s;
}

void add_lock_waits(const ClusterFacts& cluster, const ServerFacts& leader,
                    std::vector<Finding>& findings) {
    for (const LockWait& wait : leader.lock_waits) {
        if (!has_blocked_too_long(wait)) {
            continue;
        }
        const std::string sessions = wait.sessions == 0 ? "every session that uses a table"
                                     : wait.sessions == 1
                                         ? "another session"
                                         : std::to_string(wait.sessions) + " other sessions";
        Finding finding = harmful_transaction(cluster, leader, wait.holder,
                                              "that blocks " + sessions + " by a lock");
        if (wait.longest.count() > 0) {
            finding.effect = "The longest wait so far is " + duration_text(wait.longest);
        }
        findings.push_back(std::move(finding));
    }
}

void add_transactions(const ClusterFacts& cluster, const ServerFacts& leader,
                      std::vector<Finding>& findings) {
    if (leader.old_transactions.empty()) {
        return;
    }
    const Transaction& oldest = leader.old_transactions.front();
    Finding finding =
        harmful_transaction(cluster, leader, oldest, "that prevents the removal of old rows");
    finding.effect = "VACUUM cannot remove rows that were deleted since then, so tables grow";
    if (oldest.state == "active") {  // It is working, for example as a backup.
        finding.severity.reset();
        finding.remedy = k_end_transaction;
        finding.command.clear();
    }
    findings.push_back(std::move(finding));
}

/// A server without a free connection may refuse this login as well.
void add_refused_logins(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const ServerFacts& server : cluster.servers) {
        if (server.failure && postgres::lacks_free_connection(server.failure->text)) {
            findings.push_back({.kind = "connections_used_up",
                                .cause = "has no free connection: all of max_connections are in "
                                         "use",
                                .severity = Severity::critical,
                                .member = server.member,
                                .effect = "New clients are refused",
                                .remedy = "Close connections of applications to it"});
        }
    }
}

/// With synchronous_mode_strict, this is a finding about Patroni.
void add_commit_wait(const ClusterFacts& cluster, const ServerFacts& leader,
                     std::vector<Finding>& findings) {
    if (!cluster.has_waiting_commits() || cluster.is_blocked_by_strict_mode()) {
        return;
    }
    findings.push_back(
        {.kind = "commits_wait",
         .cause = "has " + std::to_string(leader.commit_wait.sessions) +
                  (leader.commit_wait.sessions == 1 ? " session" : " sessions") +
                  " whose COMMIT waits for a synchronous standby",
         .severity = Severity::critical,
         .member = leader.member,
         .evidence = "synchronous_standby_names is " +
                     escape_untrusted(leader.setting("synchronous_standby_names")),
         .effect = "The longest wait so far is " + duration_text(leader.commit_wait.longest),
         .remedy = "Bring that standby back, or correct synchronous_standby_names. Patroni sets it "
                   "if synchronous_mode is on"});
}

/// The statistics do not count every failure of a base backup.
void add_checksum_failures(const ClusterFacts& cluster, const ServerFacts& server,
                           std::vector<Finding>& findings) {
    const auto log = cluster.log_of(server.member);
    const auto logged = std::ranges::find_if(log, [&](const LogError& error) {
        return error.known->area == LogArea::damage &&
               is_recent(error, server, std::chrono::hours(24));
    });
    if (server.checksum_failures == 0 && logged == log.end()) {
        return;
    }
    const bool is_leader = cluster.status.is_led_by(server.member);
    findings.push_back(
        {.kind = "checksum_failures",
         .cause = "has read damaged pages: " +
                  (server.checksum_failures > 0
                       ? std::to_string(server.checksum_failures) + " checksum failures"
                       : "a checksum is wrong"),
         .severity = is_leader ? Severity::critical : Severity::warning,
         .member = server.member,
         .evidence = logged != log.end() ? quoted_error("log", *logged) : "",
         .effect =
             "Queries on these pages and copies of this member fail. Its disk may be defective",
         .remedy = std::string(is_leader ? "Switch over to a healthy replica, and check the disk"
                                         : "Check the disk") +
                   ". Then copy the data of this member again"});
}

void add_connections(const ServerFacts& leader, std::vector<Finding>& findings) {
    if (!leader.connections.is_exhausted()) {
        return;
    }
    const postgres::ClientGroup& group = leader.connections.largest_group;
    findings.push_back(
        {.kind = "connections_used_up",
         .cause = "has no free connection: all " + std::to_string(leader.connections.limit) +
                  " connections for ordinary users are in use (max_connections)",
         .severity = Severity::critical,
         .member = leader.member,
         .evidence =
             "user " + escape_untrusted(group.user) + ", application " +
             (group.application.empty() ? "without a name" : escape_untrusted(group.application)) +
             ", from " + escape_untrusted(group.host) + " has " + std::to_string(group.connections),
         .effect = "New clients are refused",
         .remedy = "Close the connections of that application, or terminate them with "
                   "pg_terminate_backend. A connection pooler prevents this"});
}

void add_wraparound(const ServerFacts& leader, std::vector<Finding>& findings) {
    // PostgreSQL refuses writes at about 2^31 - 3,000,000.
    constexpr std::int64_t k_warning = 1'500'000'000;
    constexpr std::int64_t k_limit = 2'144'000'000;
    if (leader.oldest_xid_age < k_warning) {
        return;
    }
    const std::int64_t left = (k_limit - leader.oldest_xid_age) / 1'000'000;
    findings.push_back({.kind = "wraparound",
                        .cause = "has not frozen old rows for " +
                                 std::to_string(leader.oldest_xid_age / 1'000'000) +
                                 " million transactions",
                        .severity = Severity::critical,
                        .member = leader.member,
                        .effect = left > 0 ? "PostgreSQL refuses writes after " +
                                                 std::to_string(left) + " million more transactions"
                                           : "PostgreSQL refuses writes now, or very soon",
                        .remedy = "End old transactions and old prepared transactions, and drop "
                                  "unused replication slots. Then run VACUUM as a superuser in the "
                                  "database with the largest age(datfrozenxid)"});
}

void add_multixact_wraparound(const ServerFacts& leader, std::vector<Finding>& findings) {
    constexpr std::int64_t k_warning = 1'500'000'000;
    if (leader.oldest_multixact_age >= k_warning) {
        findings.push_back({.kind = "wraparound",
                            .cause = "has not frozen old rows for " +
                                     std::to_string(leader.oldest_multixact_age / 1'000'000) +
                                     " million multixacts",
                            .severity = Severity::critical,
                            .member = leader.member,
                            .effect = "At 2,144 million, PostgreSQL refuses shared row locks, such "
                                      "as those of foreign keys",
                            .remedy = "End old transactions. Then run VACUUM as a superuser in the "
                                      "database with the largest mxid_age(datminmxid)"});
    }
}

void add_crashes(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const ServerFacts& server : cluster.servers) {
        for (const LogError& error : cluster.log_of(server.member)) {
            if (error.known->area == LogArea::crash &&
                is_recent(error, server, std::chrono::hours(1))) {
                findings.push_back(finding_of(error, server.member, cluster));
            }
        }
    }
}

}  // namespace

std::vector<Finding> capacity_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    add_refused_logins(cluster, findings);
    add_crashes(cluster, findings);
    for (const ServerFacts& server : cluster.servers) {
        add_checksum_failures(cluster, server, findings);
    }
    if (const ServerFacts* leader = cluster.leader()) {
        add_wraparound(*leader, findings);
        add_multixact_wraparound(*leader, findings);
        add_connections(*leader, findings);
        add_commit_wait(cluster, *leader, findings);
        add_lock_waits(cluster, *leader, findings);
        add_transactions(cluster, *leader, findings);
    }
    return findings;
}

}  // namespace patroni::doctor
