#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "doctor/doctor.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_errors.hpp"
#include "topology/member_identity.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace patroni::doctor {
namespace {

constexpr const char* k_end_transaction = "End it if its client no longer needs it";

/// Returns when the disk of pg_wal is full; empty if that is unknown or far away.
std::string disk_text(const ClusterFacts& cluster, const ServerFacts& leader) {
    const DataDirectory* data = cluster.host(leader.member).data.seen();
    if (data == nullptr || data->disk_bytes == 0) {
        return "The WAL can fill the disk, and then PostgreSQL stops";
    }
    const std::string free = "The disk of pg_wal has " + byte_size_text(data->free_bytes) + " free";
    const double rate = leader.wal_rate.value_or(0);
    constexpr double k_max_seconds = 30.0 * 24 * 3600;
    const double seconds = rate > 0 ? static_cast<double>(data->free_bytes) / rate : k_max_seconds;
    return seconds >= k_max_seconds
               ? free
               : free + ". At the present rate it is full in about " +
                     duration_text(std::chrono::seconds(std::llround(seconds)));
}

std::string slot_effect(const ClusterFacts& cluster, const ServerFacts& leader) {
    const std::string limit = leader.setting("max_slot_wal_keep_size");
    return !limit.empty() && limit != "-1"
               ? "At max_slot_wal_keep_size PostgreSQL removes the WAL, and the consumer needs a "
                 "new copy"
               : disk_text(cluster, leader);
}

std::string slot_remedy(const ClusterFacts& cluster, const Slot& slot) {
    // A list or registrator cannot tell Patroni's name of a member whose key has expired.
    const auto unnamed = std::ranges::find_if(cluster.status.members, [](const MemberHealth& one) {
        return one.error && one.patroni_name.empty();
    });
    if (!slot.is_logical && unnamed != cluster.status.members.end()) {
        return "The slot may belong to " + escape_untrusted(unnamed->name) +
               ", which does not respond. Start that member first";
    }
    return "Start the consumer of the slot. If it is no longer needed, remove the slot from slots "
           "with patctl edit-config. If it is in ignore_slots, run SELECT "
           "pg_drop_replication_slot('" +
           escape_untrusted(slot.name) + "')";
}

Finding inactive_slot(const ClusterFacts& cluster, const ServerFacts& leader, const Slot& slot) {
    return {
        .kind = "slot_keeps_wal",
        .cause = escape_untrusted(slot.description()),
        .severity = slot.is_neglected() ? std::optional(Severity::warning) : std::nullopt,
        .member = leader.member,
        .effect = slot.is_lost() ? "Its consumer cannot continue" : slot_effect(cluster, leader),
        .remedy = slot_remedy(cluster, slot)};
}

void add_slots(const ClusterFacts& cluster, const ServerFacts& leader,
               std::vector<Finding>& findings) {
    if (leader.slots.seen() == nullptr) {
        return;
    }
    for (const Slot& slot : *leader.slots.seen()) {
        const bool is_used = slot.retained_bytes > 0 || slot.is_lost();
        if (is_used && !slot.is_active && !topology::is_slot_of_member(cluster.status, slot.name)) {
            findings.push_back(inactive_slot(cluster, leader, slot));
        }
    }
}

/// Returns the setting with the name of the program. Arguments and variables can contain passwords.
std::string archiver_text(const std::string& command) {
    const std::string program = command.substr(0, command.find(' '));
    return command.empty() ? "archive_library"
           : program.find('=') != std::string::npos
               ? "archive_command"
               : "archive_command (" + escape_untrusted(program) + ")";
}

void add_archiver(const ClusterFacts& cluster, const ServerFacts& leader,
                  std::vector<Finding>& findings) {
    const Archiver archiver = leader.archiver.value_or(Archiver());
    const bool is_logged =
        std::ranges::any_of(cluster.log_of(leader.member), [&](const LogError& error) {
            return error.known->area == LogArea::archive &&
                   is_recent(error, leader, postgres::k_max_archive_wait);
        });
    const bool is_stuck = archiver.is_stuck() || (archiver.waiting_files > 1 && is_logged);
    if (!archiver.is_failing && !is_stuck) {
        return;
    }
    const std::string name = archiver_text(archiver.command);
    const LogSummary* log = cluster.postgres_log(leader.member);
    const std::string output = log != nullptr ? log->command_output : "";
    findings.push_back(
        {.kind = "archiving_fails",
         .cause =
             "cannot archive WAL: " + name + (archiver.is_failing ? " fails" : " hangs or fails"),
         .member = leader.member,
         .evidence = (archiver.is_failing ? escape_untrusted(archiver.failed_file) + " failed at " +
                                                escape_untrusted(archiver.failed_at) + ", "
                                          : "") +
                     std::to_string(archiver.waiting_files) + " files wait" +
                     (output.empty() ? "" : std::string(k_between_lines) + output),
         .effect = "Backups are incomplete. " + disk_text(cluster, leader),
         .remedy =
             "Correct archive_command or its target" +
             (output.empty() ? ". The PostgreSQL log on the host of " +
                                   escape_untrusted(leader.member) + " has the error of the command"
                             : "")});
}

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

void add_lock_waits(const ClusterFacts& cluster, const ServerFacts& leader,
                    std::vector<Finding>& findings) {
    for (const LockWait& wait : leader.lock_waits) {
        // A working transaction ends on its own, a prepared or an idle one may not.
        const bool is_prepared = wait.holder.pid == 0;
        const std::chrono::seconds limit(wait.holder.state == "active" ? 60 : 3);
        if ((is_prepared ? wait.holder.age : wait.longest) < limit) {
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

void add_disk(const HostFacts& host, std::vector<Finding>& findings) {
    constexpr std::uint64_t k_min_free = std::uint64_t{1} << 30U;
    const DataDirectory* data = host.data.seen();
    if (data == nullptr || data->disk_bytes == 0 || data->free_bytes > data->disk_bytes / 20 ||
        data->free_bytes > k_min_free) {
        return;
    }
    findings.push_back(
        {.kind = "disk_full",
         .cause = "has only " + byte_size_text(data->free_bytes) + " free on the disk of pg_wal",
         .severity = Severity::critical,
         .member = host.member,
         .effect = "PostgreSQL stops when the disk is full",
         .remedy = "Free space on that host, but never delete files in pg_wal"});
}

}  // namespace

std::vector<Finding> capacity_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const HostFacts& host : cluster.hosts) {
        add_disk(host, findings);
    }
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
        add_archiver(cluster, *leader, findings);
        add_slots(cluster, *leader, findings);
        add_transactions(cluster, *leader, findings);
    }
    return findings;
}

}  // namespace patroni::doctor
