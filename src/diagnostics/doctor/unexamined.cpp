#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "server_files/server_settings.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>

namespace patroni::doctor {
namespace {

/// The first line of an error of libpq, without the password.
std::string reason_of(const postgres::QueryFailure& failure, const std::string& password) {
    const std::string text = server_files::without_password(failure.text, password);
    return escape_untrusted(trim(text.substr(0, text.find('\n'))), 300);
}

/// Quotes a name for SQL, if necessary.
std::string sql_name(const std::string& name) {
    const bool is_plain = std::ranges::all_of(
        name, [](char c) { return c == '_' || is_digit(c) || (c >= 'a' && c <= 'z'); });
    return is_plain ? name : '"' + escape_untrusted(name) + '"';
}

std::optional<Gap> gap_in(const ServerFacts& server, const std::string& password) {
    if (server.failure) {
        return Gap{"PostgreSQL: " + reason_of(*server.failure, password)};
    }
    if (!server.gaps.empty()) {
        return Gap{"PostgreSQL: " + server.gaps.front().reason, server.gaps.front().remedy};
    }
    if (server.version == 0) {
        return Gap{"PostgreSQL: it is older than version 10"};
    }
    if (!server.can_monitor && !server.is_superuser) {
        return Gap{"the statistics that only members of pg_monitor may read",
                   "As a superuser, run: GRANT pg_monitor TO " + sql_name(server.user)};
    }
    if (!server.is_superuser) {
        return Gap{
            "the files with its settings, pg_hba.conf and its log, which only a superuser may read",
            "Add --ssh --sudo, or log in as a superuser"};
    }
    return std::nullopt;
}

std::optional<Gap> gap_in_log(const ServerFacts& server) {
    if (server.log.seen() == nullptr && contains(server.setting("log_destination"), "syslog")) {
        return Gap{"the PostgreSQL log: it goes to syslog"};
    }
    if (server.is_translated()) {
        return Gap{"the PostgreSQL log: lc_messages translates it, and only English is understood"};
    }
    return std::nullopt;
}

/// Returns one gap for each reason, with the parts that it hides.
std::vector<Gap> gaps_in(const HostFacts& host, const ServerFacts* server) {
    const bool has_other_log = server != nullptr && server->log.whole() != nullptr;
    const std::vector<std::pair<const char*, std::optional<Gap>>> reads = {
        {host.is_pod ? "its pod" : "its host", host.config.gap()},
        {"its users", host.accounts.gap()},
        {"its unit of systemd", host.systemd.gap()},
        {"its data directory", host.data.gap()},
        {"its disks", host.volumes.gap()},
        {"its postmaster", host.postmaster.gap()},
        {"its processes", host.suspended.gap()},
        {"the programs of PostgreSQL", host.programs.gap()},
        {"its watchdog and other services", host.system.gap()},
        {"the PostgreSQL log", has_other_log ? std::nullopt : host.postgres_log.gap()},
        {"the log of Patroni", host.patroni_log.gap()},
        {"the next start of PostgreSQL", host.start.gap()},
        {"its certificates", host.tls_files.gap()},
        {"the programs that its configuration names", host.needed_files.gap()},
        {"its connections to other REST APIs", host.api_errors.gap()},
        {"the login of Patroni", host.own_refusal.gap()},
        {"its databases", host.database_errors.gap()},
        {"its logins to other members", host.refused_logins.gap()}};
    std::vector<Gap> gaps;
    std::set<std::string> reasons;
    for (const auto& [first_part, gap] : reads) {
        if (!gap || !reasons.insert(gap->reason).second) {
            continue;
        }
        std::vector<std::string> parts;
        for (const auto& [part, other] : reads) {
            if (other == gap) {
                parts.emplace_back(part);
            }
        }
        gaps.push_back({joined(parts) + ": " + gap->reason, gap->remedy});
    }
    return gaps;
}

}  // namespace

std::vector<DoctorReport::Unexamined> unexamined_parts(const ClusterFacts& cluster,
                                                       const std::string& password) {
    std::vector<DoctorReport::Unexamined> parts;
    const auto add = [&](const std::string& member, std::optional<Gap> gap) {
        if (gap) {
            parts.push_back(
                {cluster.status.scope, member, std::move(gap->reason), std::move(gap->remedy)});
        }
    };
    for (const ServerFacts& server : cluster.servers) {
        const MemberHealth* member = cluster.status.find(server.member);
        const HostFacts& host = cluster.host(server.member);
        if (server.failure && member != nullptr && !member->healthy && host.is_stopped()) {
            continue;  // There is no server to examine.
        }
        if (server.failure && member != nullptr && member->healthy && host.refuses_patroni()) {
            add(server.member, Gap{"PostgreSQL, until the login of Patroni works"});
            continue;
        }
        auto gap = gap_in(server, password);
        const bool lacks_host = member != nullptr && host.member.empty();
        const bool is_log_whole =
            server.log.whole() != nullptr || host.postgres_log.whole() != nullptr;
        if (!gap &&
            ((lacks_host && !member->healthy) || (is_log_whole && server.is_translated()))) {
            gap = gap_in_log(server);
        }
        if (lacks_host && !gap && server.log.gap()) {
            gap = Gap{"the PostgreSQL log: " + server.log.gap()->reason};
        }
        const bool needs_host =
            lacks_host && (server.failure || (!member->healthy && server.log.seen() == nullptr));
        if (needs_host && (!gap || gap->remedy.empty())) {
            gap = Gap{gap ? gap->reason : "the PostgreSQL log",
                      "Add --ssh --sudo, or run patctl doctor with -c and Patroni's configuration "
                      "file on the host of " +
                          escape_untrusted(server.member) + " as root"};
        }
        add(server.member, gap ? std::move(gap) : gap_in_work(cluster, server));
        if (server.failure && cluster.has_libpq_user) {
            parts.back().is_login_refused =
                server.login_error == postgres::LoginError::wrong_password ||
                server.login_error == postgres::LoginError::denied;
        }
    }
    for (const HostFacts& host : cluster.hosts) {
        for (Gap& gap : gaps_in(host, cluster.server(host.member))) {
            add(host.member, std::move(gap));
        }
    }
    return parts;
}

}  // namespace patroni::doctor
