#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "client_config/settings.hpp"
#include "doctor/findings.hpp"
#include "doctor/host_commands.hpp"
#include "doctor/log_errors.hpp"
#include "observe/member_identity.hpp"
#include "observe/published_addresses.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace patroni::doctor {
namespace {

using Found = std::optional<Finding>;

std::string on_host(const HostFacts& host) {
    return "On the host of " + escape_untrusted(host.member);
}

/// For a host whose data directory was read.
std::string data_directory(const HostFacts& host) {
    return host.config.seen()->data_directory();
}

/// The files of its host show it, even if no other source knows that server.
Found unmanaged_primary(const ClusterFacts& cluster, const HostFacts& host) {
    const auto* leader = cluster.status.leader();
    const auto* own = cluster.status.find(host.member);
    const Postmaster* postmaster = host.running();
    if (postmaster == nullptr || !postmaster->is_primary || postmaster->state == "stopping" ||
        (own != nullptr && own->observed_at)) {
        return std::nullopt;
    }
    const bool is_starting = postmaster->state == "starting";
    Finding finding{.kind = "second_primary",
                    .cause = std::string(is_starting ? "is starting" : "still runs") +
                             " PostgreSQL as a primary, but its Patroni ",
                    .severity = Severity::critical,
                    .member = host.member,
                    .evidence = escape_untrusted(data_directory(host)) +
                                " has a running postmaster and no standby.signal"};
    if (leader != nullptr && leader != own) {
        finding.cause +=
            "does not respond, and " + escape_untrusted(leader->name) + " is the leader";
        finding.effect = is_starting ? "When it has started, this is a split brain"
                                     : "This is a split brain. Its writes will be lost";
        finding.remedy = on_host(host) +
                         ", stop PostgreSQL in immediate mode. Copy its data directory if you need "
                         "those writes, and then start Patroni";
        finding.command = pg_ctl_command(host, "stop -m immediate");
        return finding;
    }
    finding.kind = "unmanaged_primary";
    finding.cause += "is not running";
    finding.effect = "Nothing stops it if another member is promoted, and then its writes are lost";
    finding.remedy =
        on_host(host) +
        ", start Patroni. If another member is the leader by then, first stop PostgreSQL there";
    finding.command = patroni_command(host, "start");
    return cluster.lacks_patroni(host) ? Found(finding) : std::nullopt;
}

Found invalid_file(const ClusterFacts&, const HostFacts& host) {
    if (!host.invalid_file || host.invalid_file->endpoint.empty()) {
        return std::nullopt;
    }
    return Finding{
        .kind = "invalid_patroni_file",
        .cause = "has an error in a configuration file of Patroni",
        .member = host.member,
        .evidence = escape_untrusted(to_line(*host.invalid_file), 400),
        .remedy = on_host(host) + ", correct that file. If Patroni is stopped, start it then"};
}

/// Patroni exits if a member with its name responds.
Found taken_name(const ClusterFacts& cluster, const HostFacts& host) {
    const MemberConfig* config = host.config.whole();
    if (config == nullptr || !config->pid.empty() || !host.is_stopped()) {
        return std::nullopt;
    }
    const std::string name = config->text("name");
    const MemberHealth* other = observe::find_by_name_in_patroni(cluster.status, name);
    const auto address = config->api_address();
    if (other == nullptr || !other->observed_at || !other->discovered.api || !address ||
        observe::published_api(*other)->address == *address) {
        return std::nullopt;
    }
    return Finding{.kind = "name_is_taken",
                   .cause = "The name " + escape_untrusted(name) + " in " + host.config_file() +
                            " is already that of a running member",
                   .evidence = "the file is for " + address->text() + ", but " +
                               escape_untrusted(name) + " responds at " +
                               other->discovered.api->text(),
                   .remedy = "Give this member another name in " + host.config_file() +
                             " on its host, and start Patroni"};
}

/// PostgreSQL itself compares these only when it starts, and Patroni ends then.
Found data_of_other_cluster(const ClusterFacts& cluster, const HostFacts& host) {
    const std::string expected = cluster.status.system_identifier.value_or("");
    const std::string own = host.data.seen() != nullptr ? host.data.seen()->system_identifier : "";
    if (own.empty() || expected.empty() || own == expected) {
        return std::nullopt;
    }
    const std::string data = escape_untrusted(data_directory(host));
    return Finding{
        .kind = "other_system_identifier",
        .cause = "has the data of another cluster: the system identifiers differ",
        .member = host.member,
        .evidence =
            data + " has " + shown_word(own) + ", the cluster has " + escape_untrusted(expected),
        .effect = "Patroni does not start there",
        .remedy = cluster.status.leader() != nullptr
                      ? on_host(host) + ", move the data directory " + data +
                            " away. Then start Patroni, which copies the data from the leader"
                      : "Keep this data, because no leader has another copy. If it is the right "
                        "data, for example after pg_upgrade, stop every Patroni and run patctl "
                        "remove. Otherwise correct scope or data_dir"};
}

/// A shutdown waits for each WAL sender and for the archiver.
Found blocked_shutdown(const ClusterFacts&, const HostFacts& host) {
    if (host.running() == nullptr) {
        return std::nullopt;
    }
    for (const std::string& title : host.running()->delays_shutdown) {
        const bool is_sender = contains(title, " walsender ");
        if (is_sender || contains(title, " archiver ")) {
            return Finding{
                .kind = "shutdown_blocked",
                .cause = std::string("is shutting down PostgreSQL, which waits for ") +
                         (is_sender ? "a walsender" : "archive_command"),
                .severity = host.running()->is_primary ? Severity::critical : Severity::warning,
                .member = host.member,
                .evidence = escape_untrusted(title, 200),
                .remedy = is_sender ? "Stop the client of that walsender, such as a consumer of "
                                      "logical replication. It has not confirmed the last WAL"
                                    : "Make the archive available, or end the process of "
                                      "archive_command on that host"};
        }
    }
    return std::nullopt;
}

/// Without Patroni, nothing ends a shutdown that hangs.
Found unfinished_shutdown(const ClusterFacts& cluster, const HostFacts& host) {
    if (host.running() == nullptr || host.running()->state != "stopping" ||
        !cluster.lacks_patroni(host)) {
        return std::nullopt;
    }
    return Finding{.kind = "shutdown_blocked",
                   .cause = "is shutting down PostgreSQL, and its Patroni has ended",
                   .member = host.member,
                   .evidence = escape_untrusted(joined(host.running()->delays_shutdown, "; "), 300),
                   .effect = "It refuses new connections",
                   .remedy = on_host(host) +
                             ", stop PostgreSQL in immediate mode if the shutdown "
                             "does not end. Then start Patroni",
                   .command = pg_ctl_command(host, "stop -m immediate")};
}

Found hung_restore(const ClusterFacts&, const HostFacts& host) {
    if (host.running() == nullptr || host.running()->waits_for_restore.empty()) {
        return std::nullopt;
    }
    return Finding{.kind = "restore_command_hangs",
                   .cause = "has been waiting for its restore_command for more than 10 s",
                   .member = host.member,
                   .evidence = escape_untrusted(host.running()->waits_for_restore, 200),
                   .remedy = on_host(host) +
                             ", check that the archive responds. Give restore_command a timeout, "
                             "and end the process that hangs"};
}

/// Returns where a Patroni looks for its cluster: "etcd3, namespace service".
std::string place_in_store(const MemberConfig& config) {
    const std::string configured = config.text("namespace");
    auto parts = split(configured, '/');
    std::erase(parts, "");
    return std::string(client_config::store_section(config.configuration)) + ", namespace " +
           (parts.empty() ? "service" : shown_word(joined(parts, "/")));
}

Found other_store(const ClusterFacts& cluster, const HostFacts& host) {
    const HostFacts& leader = cluster.host(cluster.status.lock_holder.value_or(""));
    if (host.config.whole() == nullptr || leader.config.whole() == nullptr) {
        return std::nullopt;
    }
    const std::string own_place = place_in_store(*host.config.whole());
    const std::string right_place = place_in_store(*leader.config.whole());
    if (own_place == right_place) {
        return std::nullopt;
    }
    const bool is_primary = host.running() != nullptr && host.running()->is_primary;
    return Finding{
        .kind = "other_dcs",
        .cause = "looks for its cluster in another place than the leader",
        .severity = is_primary ? Severity::critical : Severity::warning,
        .member = host.member,
        .evidence = host.config_file() + " has " + own_place + "; that of " +
                    escape_untrusted(leader.member) + " has " + right_place,
        .effect = is_primary ? "It runs as a second primary, whose writes will be lost" : "",
        .remedy = on_host(host) +
                  (is_primary ? ", stop Patroni, and save its data directory. Then" : ",") +
                  " correct that file, and restart Patroni"};
}

Found refused_patroni(const HostFacts& host) {
    const std::string* refusal = host.own_refusal.seen();
    if (refusal == nullptr || refusal->empty()) {
        return std::nullopt;
    }
    const std::string hba_file =
        escape_untrusted(host.config.seen()->config_directory()) + "/pg_hba.conf";
    return Finding{
        .kind = "patroni_login",
        .cause = "runs PostgreSQL, which refuses the login of its Patroni",
        .member = host.member,
        .evidence = *refusal,
        .remedy = on_host(host) +
                  (contains(*refusal, "pg_hba.conf")
                       ? ", add a line for that login to " + hba_file +
                             ", and reload PostgreSQL. Add it to postgresql.pg_hba too, because "
                             "Patroni overwrites the file"
                       : ", correct postgresql.authentication.superuser in " + host.config_file() +
                             ", and reload Patroni"),
        .command = contains(*refusal, "pg_hba.conf") ? pg_ctl_command(host, "reload")
                                                     : patroni_command(host, "reload")};
}

/// A Patroni that reports a running PostgreSQL still has its old session.
Found locked_out_patroni(const ClusterFacts& cluster, const HostFacts& host) {
    const MemberHealth* member = cluster.status.find(host.member);
    const bool has_session = member != nullptr && member->state == "running";
    return has_session ? std::nullopt : refused_patroni(host);
}

Found starting_leader(const ClusterFacts& cluster) {
    const auto* leader = cluster.status.starting_leader();
    if (leader == nullptr) {
        return std::nullopt;
    }
    const std::string limit = duration_text(cluster.status.primary_start_timeout);
    return Finding{.kind = "crash_recovery",
                   .cause =
                       "is the leader, and its PostgreSQL is starting. After a crash it first "
                       "replays its WAL (crash recovery)",
                   .severity = Severity::critical,
                   .member = leader->name,
                   .effect = "The cluster accepts no writes until it has replayed its WAL",
                   .remedy = "Wait. After " + limit +
                             " (primary_start_timeout) Patroni promotes another member",
                   .command = cluster.command("wait", "--for primary")};
}

Finding stopped_server(const HostFacts& host, std::string kind, const std::string& cause,
                       const std::string& remedy) {
    return {.kind = std::move(kind),
            .cause = (host.running() != nullptr ? "would not start PostgreSQL again: "
                                                : "cannot start PostgreSQL: ") +
                     cause,
            .member = host.member,
            .remedy = remedy};
}

// The start was checked only if the data directory was read.

bool is_altered(const HostFacts& host, const std::string& parameter) {
    return host.data.seen()->altered_parameters.contains(parameter);
}

bool is_dynamic(const HostFacts& host, const ClusterFacts& cluster, const std::string& parameter) {
    return !is_altered(host, parameter) && host.parameter(parameter) == nullptr &&
           value_at(host.dynamic_or_copy(cluster.dynamic), "postgresql.parameters." + parameter) !=
               nullptr;
}

/// Returns where a parameter is set. ALTER SYSTEM takes precedence over Patroni.
std::string place_of(const HostFacts& host, const ClusterFacts& cluster,
                     const std::string& parameter) {
    if (is_dynamic(host, cluster, parameter)) {
        return "with patctl edit-config";
    }
    const std::string file =
        is_altered(host, parameter)
            ? escape_untrusted(data_directory(host)) + "/postgresql.auto.conf"
        : host.parameter(parameter) != nullptr
            ? host.config_file()
            : escape_untrusted(host.config.seen()->config_directory()) + "/postgresql.base.conf";
    return "in " + file + " on the host of " + escape_untrusted(host.member);
}

/// If another member has loaded the library, it is missing on this host alone.
bool is_loaded_elsewhere(const ClusterFacts& cluster, const std::string& library) {
    return std::ranges::any_of(cluster.servers, [&](const ServerFacts& server) {
        return contains(server.setting("shared_preload_libraries"), library);
    });
}

Finding missing_library(const ClusterFacts& cluster, const HostFacts& host,
                        const StartCheck& start) {
    constexpr const char* k_setting = "shared_preload_libraries";
    const std::string& library = start.missing_libraries.front();
    Finding finding =
        stopped_server(host, "missing_library",
                       std::string(k_setting) + " contains " + escape_untrusted(library) +
                           ", which is not installed",
                       "Install the library on the host of " + escape_untrusted(host.member) +
                           ", or remove it " + place_of(host, cluster, k_setting));
    if (is_dynamic(host, cluster, k_setting) && !is_loaded_elsewhere(cluster, library)) {
        finding.command = cluster.command(
            "edit-config", shell_word("postgresql.parameters." + std::string(k_setting) + "=" +
                                      start.other_libraries) +
                               " --dry-run");
    }
    return finding;
}

/// Finds what PostgreSQL reports before its log is open.
Found failed_start(const ClusterFacts& cluster, const HostFacts& host) {
    if (host.data.seen() != nullptr && host.data.seen()->is_exposed) {
        Finding finding =
            stopped_server(host, "data_permissions",
                           "its data directory " + escape_untrusted(data_directory(host)) +
                               " has invalid permissions: other users may read it",
                           on_host(host) + ", give it the mode 700");
        finding.command = chmod_command(host);
        return finding;
    }
    if (host.start.seen() == nullptr) {
        return std::nullopt;
    }
    const StartCheck& start = *host.start.seen();
    if (!start.errors.empty() && host.is_stopped()) {  // A running server reports them itself.
        return finding_of(start.errors.front(), host.member, cluster);
    }
    if (start.lacks_config_file) {
        return stopped_server(host, "missing_config_file",
                              escape_untrusted(host.config.seen()->config_directory()) +
                                  "/postgresql.conf does not exist",
                              on_host(host) +
                                  ", restore postgresql.conf or create an empty one. Or correct "
                                  "postgresql.config_dir in " +
                                  host.config_file());
    }
    if (start.memory != 0 && start.shared_buffers > start.memory) {
        return stopped_server(host, "too_little_memory",
                              "shared_buffers is " + byte_size_text(start.shared_buffers) +
                                  ", but the host has only " + byte_size_text(start.memory) +
                                  " of memory",
                              "Lower shared_buffers " + place_of(host, cluster, "shared_buffers"));
    }
    if (!start.missing_libraries.empty()) {
        return missing_library(cluster, host, start);
    }
    if (!start.missing_certificate.empty()) {
        return stopped_server(
            host, "certificate_file",
            "the file " + escape_untrusted(start.missing_certificate) + " does not exist",
            "Restore the file, or correct ssl_cert_file and ssl_key_file " +
                place_of(host, cluster, "ssl"));
    }
    return std::nullopt;
}

Found wrong_installation(const ClusterFacts&, const HostFacts& host) {
    const Programs* programs = host.programs.seen();
    if (programs == nullptr) {
        return std::nullopt;
    }
    if (programs->are_missing) {
        return stopped_server(host, "missing_programs",
                              "the program postgres does not exist in postgresql.bin_dir, " +
                                  escape_untrusted(programs->directory),
                              "Install PostgreSQL, or correct bin_dir in " + host.config_file() +
                                  ". Then restart Patroni");
    }
    const std::string version = host.data.seen() != nullptr ? host.data.seen()->version : "";
    if (!version.empty() && !programs->version.empty() && version != programs->version) {
        return stopped_server(
            host, "other_major_version",
            "its data is of version " + shown_word(version) + ", but the programs in " +
                escape_untrusted(programs->directory) + " are of version " +
                shown_word(programs->version),
            "Correct postgresql.bin_dir or data_dir in " + host.config_file() +
                ", so that both have the major version of the cluster. Then restart Patroni");
    }
    return std::nullopt;
}

/// While pg_basebackup is running, it has not copied PG_VERSION yet.
Found used_wal_directory(const ClusterFacts&, const HostFacts& host) {
    const auto is_refusal = [](const std::string& line) {
        return contains(line, "not empty") || contains(line, "failed to bootstrap") ||
               contains(line, "pg_basebackup exited");
    };
    const DataDirectory* data = host.data.whole();
    if (data == nullptr || data->used_wal_directory.empty() ||
        std::ranges::none_of(host.logged_errors(), is_refusal)) {
        return std::nullopt;
    }
    const std::string directory = escape_untrusted(data->used_wal_directory);
    return Finding{.kind = "waldir_not_empty",
                   .cause = "cannot copy the data: its waldir " + directory + " is not empty",
                   .member = host.member,
                   .remedy = on_host(host) + ", move the files in " + directory +
                             " away. Patroni then tries again"};
}

Found logged_or_checked_failure(const ClusterFacts& cluster, const HostFacts& host) {
    if (!cluster.is_down(host.member)) {
        return std::nullopt;
    }
    for (const LogError& error : cluster.log_of(host.member)) {
        if (error.known->area == LogArea::startup || error.known->area == LogArea::patroni) {
            return finding_of(error, host.member, cluster);  // Later ones are usually consequences.
        }
    }
    return failed_start(cluster, host);
}

/// Patroni reads these two only when it starts.
Found changed_file(const ClusterFacts& cluster, const HostFacts& host) {
    const MemberConfig* config = host.config.whole();
    if (config == nullptr || config->pid.empty()) {
        return std::nullopt;
    }
    const std::string name = config->text("name");
    const MemberHealth* named = observe::find_by_name_in_patroni(cluster.status, name);
    const bool is_taken = named != nullptr && named->name != host.member;
    const bool lacks_data = config->data_directory().empty() ||
                            (host.data.whole() != nullptr && host.data.whole()->version.empty());
    if (!is_taken && !lacks_data) {
        return std::nullopt;
    }
    return Finding{.kind = "invalid_patroni_file",
                   .cause = is_taken ? "has the name of another member in " + host.config_file()
                                     : "has a data_dir without data in " + host.config_file(),
                   .member = host.member,
                   .remedy = on_host(host) + ", correct that file"};
}

/// A member that works can have what would prevent its next start.
Found start_risk(const ClusterFacts& cluster, const HostFacts& host) {
    for (const auto cause :
         {&invalid_file, &changed_file, &other_store, &wrong_installation, &failed_start}) {
        if (Found found = host.running() != nullptr || host.invalid_file || cause == &changed_file
                              ? cause(cluster, host)
                              : std::nullopt) {
            found->effect = "The member would not come back after a restart or a reboot";
            return as_risk(*std::move(found));
        }
    }
    if (host.refuses_patroni()) {
        Finding finding = *refused_patroni(host);
        finding.effect = "Patroni still has its old session. After a restart, it is locked out";
        return as_risk(std::move(finding));
    }
    return taken_name(cluster, host);  // The healthy member with this name is on another host.
}

/// The first one that applies to a host explains the others.
Found first_cause(const ClusterFacts& cluster, const HostFacts& host) {
    for (const auto cause :
         {&unmanaged_primary, &invalid_file, &taken_name, &other_store, &data_of_other_cluster,
          &hung_restore, &blocked_shutdown, &unfinished_shutdown, &locked_out_patroni,
          &wrong_installation, &used_wal_directory, &logged_or_checked_failure}) {
        if (Found found = cause(cluster, host)) {
            return found;
        }
    }
    return std::nullopt;
}

}  // namespace

std::vector<Finding> startup_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const HostFacts& host : cluster.hosts) {
        const MemberHealth* member = cluster.status.find(host.member);
        Found found = member != nullptr && member->healthy ? start_risk(cluster, host)
                                                           : first_cause(cluster, host);
        if (found) {
            findings.push_back(*std::move(found));
        }
    }
    if (Found found = starting_leader(cluster);
        found && std::ranges::count(findings, found->member, &Finding::member) == 0) {
        findings.push_back(*std::move(found));
    }
    return findings;
}

}  // namespace patroni::doctor
