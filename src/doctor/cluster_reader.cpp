#include "doctor/cluster_reader.hpp"

#include "base/host.hpp"
#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "doctor/server_reader.hpp"
#include "postgres/server_settings.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <future>
#include <iterator>
#include <utility>

namespace patroni::doctor {
namespace {

using config::Configuration;
using Unexamined = DoctorReport::Unexamined;

/// The keys of `postgresql.authentication.superuser` in patroni.yml, with libpq's names.
constexpr std::array<std::pair<const char*, const char*>, 8> k_login_keys = {{
    {"username", "user"},
    {"password", "password"},
    {"sslmode", "sslmode"},
    {"sslrootcert", "sslrootcert"},
    {"sslcert", "sslcert"},
    {"sslkey", "sslkey"},
    {"sslpassword", "sslpassword"},
    {"channel_binding", "channel_binding"},
}};

/// Returns the credentials; nullopt: there are none.
std::optional<postgres::Parameters> login(const Request& request) {
    if (request.environment.set("PGUSER") || request.environment.set("PGSERVICE")) {
        return postgres::Parameters();  // libpq reads them.
    }
    postgres::Parameters parameters;
    for (const auto& [key, name] : k_login_keys) {
        const std::string value =
            request.configured ? text_at(request.configured->configuration,
                                         std::string("postgresql.authentication.superuser.") + key)
                               : "";
        if (!value.empty()) {
            parameters.emplace_back(name, value);
        }
    }
    return parameters.empty() ? std::nullopt : std::optional(std::move(parameters));
}

std::vector<std::future<ServerFacts>> start_reading(const ClusterStatus& status,
                                                    const postgres::Parameters& login,
                                                    const Configuration* own,
                                                    const config::Environment& environment,
                                                    std::chrono::milliseconds limit) {
    std::vector<std::future<ServerFacts>> answers;
    for (const MemberHealth& member : status.members) {
        if (!member.postgres) {
            continue;
        }
        postgres::Parameters parameters = login;
        // The superuser of patroni.yml may be admitted only where Patroni connects.
        const bool is_here =
            own != nullptr && !login.empty() && text_at(*own, "name") == member.name;
        const std::string socket = is_here ? socket_directory(*own) : "";
        parameters.emplace_back("host", socket.empty() ? member.postgres->host : socket);
        if (auto ip = ip_of(member.discovered.api, *member.postgres);
            !ip.empty() && socket.empty()) {
            parameters.emplace_back("hostaddr", std::move(ip));
        }
        parameters.emplace_back("port", std::to_string(member.postgres->port));
        parameters.emplace_back("fallback_application_name", "patctl doctor");
        if (!environment.set("PGDATABASE")) {
            parameters.emplace_back("dbname", "postgres");
        }
        answers.push_back(
            std::async(std::launch::async, &read_server, member.name, parameters, limit));
    }
    return answers;
}

/// The first line of an error of libpq, without the password.
std::string reason_of(const postgres::QueryFailure& failure, const std::string& password) {
    const std::string text = postgres::without_password(failure.text, password);
    return escape_untrusted(trim(text.substr(0, text.find('\n'))), 300);
}

/// The servers of a cluster usually have the same directories.
std::string log_place(const ClusterFacts& cluster) {
    const ServerFacts* leader = cluster.leader();
    if (leader == nullptr || leader->setting("logging_collector") != "on") {
        return "";
    }
    const std::string directory = leader->setting("log_directory");
    const std::string parent =
        directory.starts_with('/') ? "" : leader->setting("data_directory") + "/";
    return ", usually in " + escape_untrusted(parent + directory);
}

/// Quotes a name for SQL, if necessary.
std::string sql_name(const std::string& name) {
    const bool is_plain = std::ranges::all_of(
        name, [](char c) { return c == '_' || is_digit(c) || (c >= 'a' && c <= 'z'); });
    return is_plain ? name : '"' + escape_untrusted(name) + '"';
}

/// Returns what could not be examined in a server; nullopt: nothing. Its log is needed only to
/// explain a problem.
std::optional<Unexamined> unexamined_part(const ServerFacts& server, const ClusterFacts& cluster,
                                          const std::string& password) {
    const bool is_here = server.member == cluster.host.member;
    const bool has_log = server.log || (is_here && cluster.host.postgres_log);
    const auto* member = cluster.status.find(server.member);
    const std::string name = escape_untrusted(server.member);
    Unexamined part{
        .scope = cluster.status.scope, .member = server.member, .reason = {}, .remedy = {}};
    if (server.failure) {
        part.reason = "PostgreSQL: " + reason_of(*server.failure, password);
        part.remedy = is_here
                          ? ""
                          : "Run patctl doctor on the host of " + name +
                                " as user postgres. It reads the log there" + log_place(cluster);
    } else if (server.version == 0) {
        part.reason = "PostgreSQL: it is older than version 10, or did not respond in time";
    } else if (server.is_interrupted) {
        part.reason = "PostgreSQL: some queries did not end in time";
        part.remedy = "Repeat the command";
    } else if (!server.can_monitor && !server.is_superuser) {
        part.reason = "the statistics that only members of pg_monitor may read";
        part.remedy = "As a superuser, run: GRANT pg_monitor TO " + sql_name(server.user);
    } else if (!has_log && member != nullptr && !member->healthy) {
        part.reason = "the PostgreSQL log";
        part.remedy = is_here ? "It is not in a file of its own. Read the output of Patroni: "
                                "journalctl -u patroni"
                              : "Run patctl doctor on the host of " + name + " as user postgres";
    } else {
        return std::nullopt;
    }
    return part;
}

void add_unexamined(const ClusterFacts& cluster, const std::string& password,
                    DoctorReport& report) {
    for (const ServerFacts& server : cluster.servers) {
        if (auto part = unexamined_part(server, cluster, password)) {
            report.unexamined.push_back(*std::move(part));
        }
    }
    const HostFacts& host = cluster.host;
    if (!host.is_readable) {
        report.unexamined.push_back({.scope = cluster.status.scope,
                                     .member = host.member,
                                     .reason = "the files in " + host.data_directory,
                                     .remedy = "Run patctl doctor as user postgres"});
    }
}

void add_findings(const ClusterFacts& cluster, DoctorReport& report) {
    constexpr std::array k_groups = {&startup_findings, &patroni_findings,  &replication_findings,
                                     &replay_findings,  &capacity_findings, &setting_findings};
    std::vector<Finding> findings;
    for (const auto group : k_groups) {
        std::ranges::move(group(cluster), std::back_inserter(findings));
    }
    // The highest severity first; a note has none.
    std::ranges::stable_sort(findings, std::greater(), &Finding::severity);
    // Causes stand before the problems that they may have caused, and notes are last.
    add_status_findings(cluster, findings);
    std::ranges::stable_partition(findings,
                                  [](const Finding& one) { return one.severity.has_value(); });
    for (Finding& finding : findings) {
        finding.scope = cluster.status.scope;
        report.findings.push_back(std::move(finding));
    }
}

/// Runs `postgres` only if the member on this host has a problem.
void examine_host(const Configuration& configuration, const Value& dynamic, ClusterFacts& cluster) {
    HostFacts& host = cluster.host;
    host = read_host(configuration);
    const auto* member = cluster.status.find(host.member);
    if (host.member.empty() || (member != nullptr && member->healthy)) {
        return;
    }
    read_postgres_log(configuration, dynamic, host);
    if (cluster.is_down(host.member)) {
        host.start = check_start(host.installation());
    }
}

/// Returns SCOPE, or SCOPE/GROUP for a Citus cluster.
std::string scope_of(const Configuration& configuration) {
    const std::string group = text_at(configuration, "citus.group");
    return text_at(configuration, "scope") + (group.empty() ? "" : "/" + group);
}

}  // namespace

void examine_cluster(const ClusterStatus& status, const Value& dynamic, const Request& request,
                     std::chrono::milliseconds limit, DoctorReport& report) {
    ClusterFacts cluster{.status = status, .servers = {}, .host = {}, .source = request.source};
    std::string password = request.environment.set("PGPASSWORD").value_or("");
    const bool is_own_cluster =
        request.configured && scope_of(request.configured->configuration) == status.scope;
    const Configuration* own = is_own_cluster ? &request.configured->configuration : nullptr;
    // An unresponsive server takes the whole limit, so this host is examined in the meantime.
    std::vector<std::future<ServerFacts>> servers;
    if (const auto credentials = login(request)) {
        servers = start_reading(status, *credentials, own, request.environment, limit);
        for (const auto& [name, value] : *credentials) {
            password = name == "password" ? value : password;
        }
    } else {
        report.unexamined.push_back(
            {.scope = status.scope,
             .member = {},
             .reason = "PostgreSQL itself, because there are no credentials",
             .remedy = "Set PGUSER and PGPASSWORD, or pass Patroni's own file with -c"});
    }
    if (own != nullptr) {
        examine_host(*own, dynamic, cluster);
    }
    std::ranges::transform(servers, std::back_inserter(cluster.servers),
                           &std::future<ServerFacts>::get);
    add_unexamined(cluster, password, report);
    add_findings(cluster, report);
}

}  // namespace patroni::doctor
