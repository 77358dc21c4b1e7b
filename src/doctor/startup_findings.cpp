#include "base/byte_size.hpp"
#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_errors.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>

namespace patroni::doctor {
namespace {

/// PostgreSQL itself compares these only when it starts, and Patroni ends then.
std::vector<Finding> data_of_other_cluster(const ClusterFacts& cluster) {
    const HostFacts& host = cluster.host;
    const std::string& expected = cluster.status.system_identifier.value_or("");
    if (host.system_identifier.empty() || expected.empty() || host.system_identifier == expected) {
        return {};
    }
    return {{.kind = "other_system_identifier",
             .cause = "has the data of another cluster: the system identifiers differ",
             .member = host.member,
             .evidence = host.data_directory + " has " + host.system_identifier +
                         ", the cluster has " + escape_untrusted(expected),
             .effect = "Patroni does not start there",
             .remedy = "On the host of " + escape_untrusted(host.member) +
                       ", move the data directory " + host.data_directory +
                       " away. Then start Patroni, which copies the data from the leader"}};
}

/// The files of this host show it, even if no other source knows the address of that server.
std::vector<Finding> second_primary(const ClusterFacts& cluster) {
    const HostFacts& host = cluster.host;
    const auto* leader = cluster.status.leader();
    const auto* own = cluster.status.find(host.member);
    const bool is_managed = own != nullptr && own->observed_at;
    if (!host.runs_as_primary || is_managed || leader == nullptr || leader == own) {
        return {};
    }
    const std::string program = host.programs.empty() ? "pg_ctl" : host.programs + "/pg_ctl";
    return {{.kind = "second_primary",
             .cause = "still runs PostgreSQL as a primary, but its Patroni does not respond, and " +
                      escape_untrusted(leader->name) + " is the leader",
             .severity = Severity::critical,
             .member = host.member,
             .evidence = escape_untrusted(host.data_directory) +
                         " has a running postmaster and no standby.signal",
             .effect = "This is a split brain. Writes on this host will be lost",
             .remedy = "Stop PostgreSQL on this host. Copy its data directory if you need those "
                       "writes, and then start Patroni",
             .command =
                 shell_word(program) + " stop -m immediate -D " + shell_word(host.data_directory)}};
}

std::vector<Finding> starting_leader(const ClusterFacts& cluster) {
    const auto* leader = cluster.status.starting_leader();
    if (leader == nullptr) {
        return {};
    }
    const std::string limit = duration_text(cluster.status.primary_start_timeout);
    return {{.kind = "crash_recovery",
             .cause = "is the leader, and its PostgreSQL is starting. After a crash it first "
                      "replays its WAL (crash recovery)",
             .severity = Severity::critical,
             .member = leader->name,
             .effect = "The cluster accepts no writes until it has replayed its WAL",
             .remedy = "Wait. After " + limit +
                       " (primary_start_timeout) Patroni promotes another member",
             .command = cluster.command("wait", "--for primary")}};
}

Finding stopped_server(const HostFacts& host, std::string kind, const std::string& cause,
                       const std::string& remedy) {
    return {.kind = std::move(kind),
            .cause = "cannot start PostgreSQL: " + cause,
            .member = host.member,
            .remedy = remedy};
}

/// Returns where a parameter is set. ALTER SYSTEM takes precedence over Patroni.
std::string place_of(const HostFacts& host, std::string_view parameter) {
    if (host.altered_parameters.contains(parameter)) {
        return "in " + host.data_directory + "/postgresql.auto.conf on the host of " +
               escape_untrusted(host.member);
    }
    return host.parameters.contains(parameter)
               ? "in " + host.config_file + " on the host of " + escape_untrusted(host.member)
               : std::string("with patctl edit-config");
}

/// If another member has loaded the library, it is missing on this host alone.
bool is_loaded_elsewhere(const ClusterFacts& cluster, const std::string& library) {
    return std::ranges::any_of(cluster.servers, [&](const ServerFacts& server) {
        return contains(server.setting("shared_preload_libraries"), library);
    });
}

Finding missing_library(const ClusterFacts& cluster) {
    constexpr std::string_view k_setting = "shared_preload_libraries";
    const HostFacts& host = cluster.host;
    const std::string& library = host.start.missing_libraries.front();
    Finding finding =
        stopped_server(host, "missing_library",
                       std::string(k_setting) + " contains " + escape_untrusted(library) +
                           ", which is not installed",
                       "Install the library on the host of " + escape_untrusted(host.member) +
                           ", or remove it " + place_of(host, k_setting));
    if (!host.parameters.contains(k_setting) && !is_loaded_elsewhere(cluster, library)) {
        finding.command = cluster.command(
            "edit-config", shell_word("postgresql.parameters." + std::string(k_setting) + "=" +
                                      host.start.other_libraries) +
                               " --dry-run");
    }
    return finding;
}

/// Finds what PostgreSQL reports before its log is open.
std::optional<Finding> failed_start(const ClusterFacts& cluster) {
    const HostFacts& host = cluster.host;
    const StartCheck& start = host.start;
    const std::string name = escape_untrusted(host.member);
    if (host.is_exposed) {
        return stopped_server(
            host, "data_permissions",
            "its data directory " + host.data_directory +
                " has invalid permissions: other users may read it",
            "On the host of " + name + ", run: chmod 700 " + shell_word(host.data_directory));
    }
    if (!start.errors.empty()) {
        return finding_of(start.errors.front(), host.member, cluster);
    }
    if (start.memory != 0 && start.shared_buffers > start.memory) {
        return stopped_server(host, "too_little_memory",
                              "shared_buffers is " + byte_size_text(start.shared_buffers) +
                                  ", but the host has only " + byte_size_text(start.memory) +
                                  " of memory",
                              "Lower shared_buffers " + place_of(host, "shared_buffers"));
    }
    if (!start.missing_libraries.empty()) {
        return missing_library(cluster);
    }
    if (!start.missing_certificate.empty()) {
        return stopped_server(
            host, "certificate_file", "the file " + start.missing_certificate + " does not exist",
            "Restore the file, or correct ssl_cert_file and ssl_key_file " + place_of(host, "ssl"));
    }
    return std::nullopt;
}

}  // namespace

std::vector<Finding> startup_findings(const ClusterFacts& cluster) {
    if (auto other = data_of_other_cluster(cluster); !other.empty()) {
        return other;
    }
    if (auto second = second_primary(cluster); !second.empty()) {
        return second;
    }
    std::vector<Finding> findings = starting_leader(cluster);
    const HostFacts& host = cluster.host;
    const std::string& member = host.member;
    if (const auto* own = cluster.status.find(member);
        host.lacks_programs && (own == nullptr || !own->healthy)) {
        return {stopped_server(host, "missing_programs",
                               "the program postgres does not exist in postgresql.bin_dir, " +
                                   escape_untrusted(host.programs),
                               "Install PostgreSQL, or correct bin_dir in " + host.config_file +
                                   ". Then restart Patroni")};
    }
    if (!findings.empty() || member.empty() || !cluster.is_down(member)) {
        return findings;
    }
    constexpr std::array k_areas = {LogArea::startup, LogArea::patroni};
    for (const LogError& error : cluster.log_of(member)) {
        if (std::ranges::count(k_areas, error.known->area) > 0) {
            return {finding_of(error, member, cluster)};  // Later ones are usually consequences.
        }
    }
    if (auto failed = failed_start(cluster)) {
        findings.push_back(*std::move(failed));
    }
    return findings;
}

}  // namespace patroni::doctor
