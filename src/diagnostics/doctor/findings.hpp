#pragma once

#include "doctor/host_facts.hpp"
#include "doctor/server_facts.hpp"

#include <patroni/status.hpp>
#include <patroni/types/doctor_report.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::doctor {

using Finding = DoctorFinding;

/// Returns a key such as "postgresql.use_slots"; nullptr if there is none.
const Value* value_at(const Value& document, std::string_view key);

/// Everything that is known about one cluster.
struct ClusterFacts {
    const ClusterStatus& status;
    std::vector<ServerFacts> servers = {};  ///< Of the members with a known address and a login.
    std::vector<HostFacts> hosts = {};      ///< Of the members with a route to their host.
    std::string source = {};                ///< The options that select the source, for commands.
    Value dynamic = {};                     ///< The dynamic configuration; null if it is unknown.
    bool has_libpq_user = false;            ///< The variables of this process select a login.
    bool knows_members = true;              ///< False if no source has listed the members.

    /// This host, if its file was taken for a copy. Then it is not among `hosts`.
    std::optional<HostFacts> host_with_copy = {};

    /// Returns a host whose configuration was read; nullptr if there is none.
    const HostFacts* any_configured_host() const;
    /// Has no facts if that host was not examined.
    const HostFacts& host(std::string_view member) const;
    /// Returns a key of the dynamic configuration, such as "postgresql.use_slots"; nullptr: none.
    const Value* dynamic_value(std::string_view key) const;
    /// Returns a switch below `postgresql`. The file of the member overrides the DCS. nullopt if
    /// neither was read.
    std::optional<bool> is_on(std::string_view member, const std::string& key) const;
    /// nullptr if there is none.
    const ServerFacts* server(std::string_view member) const;
    /// nullptr if there is no leader, or its PostgreSQL was not examined.
    const ServerFacts* leader() const;
    /// True if commits on the leader have been waiting for a synchronous standby for some seconds.
    bool has_waiting_commits() const;
    /// True if synchronous_mode_strict blocks commits, and there is no standby to confirm them.
    bool is_blocked_by_strict_mode() const;
    /// Returns the log of a PostgreSQL, from its host or from the server; nullptr if it is unknown.
    const LogSummary* postgres_log(std::string_view member) const;
    /// The known errors in the logs of a member: PostgreSQL's, and from its host Patroni's too.
    std::vector<LogError> log_of(std::string_view member) const;
    /// True if its PostgreSQL is not running, as far as is known.
    bool is_down(std::string_view member) const;
    /// True if the host has no process of this Patroni, and its REST API does not respond.
    bool lacks_patroni(const HostFacts& host) const;
    /// Returns the server from which a member replicates.
    std::string upstream_of(std::string_view member) const;
    /// Returns "patctl reinit demo pg3 --dry-run" for "reinit", "pg3 --dry-run".
    std::string command(std::string_view name, std::string_view arguments) const;
    /// Adds a psql command for one statement, as a superuser. `statement` must not contain text of
    /// a server.
    void add_psql(const ServerFacts& server, const std::string& statement, Finding& finding) const;
};

/// Returns all findings, the most important first.
std::vector<Finding> findings_of(const ClusterFacts& cluster);

// Each function returns the findings of one subject, the most important first. They have no I/O.

/// Why a replica does not stream.
std::vector<Finding> replication_findings(const ClusterFacts& cluster);
/// What blocks or delays the replay.
std::vector<Finding> replay_findings(const ClusterFacts& cluster);
/// Why a PostgreSQL is not running, and what a starting one waits for.
std::vector<Finding> pod_findings(const ClusterFacts& cluster);
std::vector<Finding> startup_findings(const ClusterFacts& cluster);
/// Volumes that fill up, and what keeps WAL on them.
std::vector<Finding> disk_findings(const ClusterFacts& cluster);
/// What stops the primary now or soon: locks, old transactions, too many connections.
std::vector<Finding> capacity_findings(const ClusterFacts& cluster);
/// Why clients cannot work with a server that Patroni calls healthy.
std::vector<Finding> client_findings(const ClusterFacts& cluster);
/// Logins and statements of applications that fail repeatedly.
std::vector<Finding> error_findings(const ClusterFacts& cluster);
/// Returns a gap if it is unknown whether the repeated errors of `server` are a failure.
std::optional<Gap> gap_in_work(const ClusterFacts& cluster, const ServerFacts& server);
/// Logins for failsafe_mode that are refused, or would be.
std::vector<Finding> login_findings(const ClusterFacts& cluster);
/// Certificates that expire, and files of TLS that cannot be read.
std::vector<Finding> tls_findings(const ClusterFacts& cluster);
/// What Patroni waits for: a pause, a synchronous standby, a scheduled change.
std::vector<Finding> patroni_findings(const ClusterFacts& cluster);
/// Settings that have no effect, or with which PostgreSQL would not start.
std::vector<Finding> setting_findings(const ClusterFacts& cluster);

/// Notes on settings in the section `bootstrap` that the cluster does not have.
std::vector<Finding> bootstrap_findings(const ClusterFacts& cluster);

/// What the next failure would break, and trade-offs as notes.
std::vector<Finding> risk_findings(const ClusterFacts& cluster);
/// The part of these that concerns the promotion of one member.
std::vector<Finding> promotion_risks(const ClusterFacts& cluster, std::string_view candidate);
/// The part of these that concerns the restart of one member.
std::vector<Finding> restart_risks(const ClusterFacts& cluster, const ServerFacts& server);
/// The part of these that the test logins of the hosts have shown, one for each cause.
std::vector<Finding> login_risks(const std::vector<HostFacts>& hosts);

/// Returns "its unit patroni is stopped" for a Patroni that is not running; empty without a unit.
std::string unit_state(const HostFacts& host);
/// Returns a line for the end of that unit, and one for a recent boot.
std::vector<std::string> systemd_evidence(const ClusterFacts& cluster, const HostFacts& host);
/// Sets the remedy for a Patroni that is not running.
void advise_start(const HostFacts& host, Finding& finding);

std::string watchdog_remedy(std::string_view member);

/// True for a failure that can be why its member is unhealthy. An expiring certificate is none.
bool is_cause(const Finding& finding);

/// Returns nullptr if there is none.
Finding* first_cause_of(std::string_view member, std::vector<Finding>& findings);

/// Makes a finding a risk.
Finding as_risk(Finding finding);

/// Puts causes first, and their consequences below them. Removes what would only distract.
void order_findings(DoctorReport& report);

/// Returns the parts that could not be examined. `password` is masked in them.
std::vector<DoctorReport::Unexamined> unexamined_parts(const ClusterFacts& cluster,
                                                       const std::string& password);

/// Adds each problem of `status` that the findings do not explain, with the deciding log lines.
void add_status_findings(const ClusterFacts& cluster, std::vector<Finding>& findings);

/// True if its Patroni reports that it is creating the replica.
bool is_being_copied(const MemberHealth& member);
/// Replaces the failures of a replica with a note while its base backup is advancing.
void excuse_advancing_copies(const ClusterFacts& cluster, std::vector<Finding>& findings);
/// Lets each member with that note pass.
void excuse_copied_members(DoctorReport& report);

/// Whatever makes `status --check` exit with 2 or 3 becomes a failure or a gap, even if no other
/// rule has reported it.
void agree_with_status(const StatusReport& status, DoctorReport& report);

/// Adds what the leader has logged about replication to the first cause of each replica.
void add_other_side(const ClusterFacts& cluster, std::vector<Finding>& findings);
/// Adds a line to its evidence, unless it has that one.
void add_evidence_line(const std::string& line, Finding& finding);

/// Returns user, database, state and age of a transaction.
std::string description_of(const Transaction& transaction);

/// True if the error was logged less than `time` before the log was read.
bool is_recent(const LogError& error, const ServerFacts& server, std::chrono::minutes time);

/// Returns a line of evidence. `log` is the name of the log in it.
std::string quoted_error(std::string_view log, const LogError& error);

/// Makes a finding from an error in the log of a member.
Finding finding_of(const LogError& error, std::string_view member, const ClusterFacts& cluster);

/// Replaces a remedy that needs a host, if the member runs in Kubernetes.
void adapt_to_pod(const ClusterFacts& cluster, Finding& finding);

}  // namespace patroni::doctor
