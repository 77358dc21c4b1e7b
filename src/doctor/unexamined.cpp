#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "postgres/server_settings.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace patroni::doctor {
namespace {

struct Gap {
    std::string reason;
    std::string remedy = {};
};

/// The first line of an error of libpq, without the password.
std::string reason_of(const postgres::QueryFailure& failure, const std::string& password) {
    const std::string text = postgres::without_password(failure.text, password);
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
    if (server.version == 0) {
        return Gap{"PostgreSQL: it is older than version 10, or did not respond in time"};
    }
    if (server.is_interrupted) {
        return Gap{"PostgreSQL: some queries did not end in time", "Repeat the command"};
    }
    if (!server.can_monitor && !server.is_superuser) {
        return Gap{"the statistics that only members of pg_monitor may read",
                   "As a superuser, run: GRANT pg_monitor TO " + sql_name(server.user)};
    }
    return std::nullopt;
}

std::optional<Gap> gap_in_log(const ServerFacts& server) {
    const std::string locale = server.setting("lc_messages");
    const std::string language = locale.substr(0, locale.find_first_of("_."));
    if (!server.log && contains(server.setting("log_destination"), "syslog")) {
        return Gap{"the PostgreSQL log: it goes to syslog"};
    }
    if (language.size() == 2 && language != "en") {
        return Gap{"the PostgreSQL log: lc_messages translates it, and only English is understood"};
    }
    return std::nullopt;
}

/// Logs are needed only to explain a problem.
std::optional<Gap> gap_in(const HostFacts& host, bool is_healthy) {
    if (host.failure && host.is_pod) {
        return Gap{
            "its pod: " + escape_untrusted(host.failure->message, 400),
            host.failure->kind == ErrorKind::unreachable ? "Check that kubectl exec works" : ""};
    }
    if (host.failure) {
        const bool is_reached = host.failure->kind != ErrorKind::unreachable;
        return Gap{"its host: " + escape_untrusted(to_line(*host.failure), 400),
                   is_reached
                       ? "Check Patroni's file there, and that you log in as user postgres or root"
                       : "The login must work without a prompt. If it is slow, add --timeout 10"};
    }
    if (host.is_interrupted) {
        return Gap{"its host: it did not respond in time", "Repeat the command with --timeout 10"};
    }
    if (!host.is_readable) {
        return Gap{"the files in " + escape_untrusted(host.data_directory),
                   host.is_local ? "Run patctl doctor as user postgres"
                                 : "Log in there as user postgres or root"};
    }
    if (!is_healthy && !host.logs.obstacle.empty()) {
        return Gap{"the PostgreSQL log: " + host.logs.obstacle};
    }
    if (!is_healthy && !host.logs.has_patroni && host.is_pod) {
        return Gap{"the log of Patroni", "Check that kubectl logs works"};
    }
    if (!is_healthy && !host.logs.has_patroni) {
        return Gap{
            "the log of Patroni: it is neither in log.dir nor in a journal that this user may read",
            "On that host, run as root: journalctl -u patroni"};
    }
    return std::nullopt;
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
        if (server.failure && member != nullptr && !member->healthy && host.is_known() &&
            !host.postmaster) {
            continue;  // There is no server to examine.
        }
        auto gap = gap_in(server, password);
        const bool lacks_host = member != nullptr && host.member.empty();
        if (lacks_host && !member->healthy && !gap) {
            gap = gap_in_log(server);
        }
        const bool needs_host = lacks_host && (server.failure || (!member->healthy && !server.log));
        if (needs_host && (!gap || gap->remedy.empty())) {
            gap = Gap{gap ? gap->reason : "the PostgreSQL log",
                      "Add --ssh, or run patctl doctor on the host of " +
                          escape_untrusted(server.member) + " as user postgres"};
        }
        add(server.member, std::move(gap));
    }
    for (const HostFacts& host : cluster.hosts) {
        const MemberHealth* member = cluster.status.find(host.member);
        add(host.member, gap_in(host, member != nullptr && member->healthy));
    }
    return parts;
}

}  // namespace patroni::doctor
