// Logins and writes of applications that a server refuses repeatedly.
#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_evidence.hpp"
#include "doctor/log_records.hpp"
#include "doctor/log_refusals.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace patroni::doctor {
namespace {

bool is_repeated_now(const Refusals& refusals, const ServerFacts& server) {
    // One login is logged twice, with and without TLS. A person who mistypes tries a few times.
    constexpr int k_min_refusals = 10;
    const auto age = time_between(refusals.time, server.log_read_at);
    return refusals.count >= k_min_refusals && age && *age < k_refusal_period;
}

/// The test logins of this program have their own findings.
bool is_test_user(const std::string& user, const ServerFacts& server, const ClusterFacts& cluster) {
    const HostFacts* host = cluster.any_configured_host();
    return user == "patctl_probe" || user == server.user ||
           (host != nullptr && (user == host->user("superuser") || user == host->user("rewind")));
}

/// A log that was read with SQL has escapes in names that are not ASCII.
bool may_be_role(const std::string& name, const ServerFacts& server) {
    return !server.roles || server.roles->contains(name) || contains(name, "\\");
}

bool affects_application(const Refusals& refusals, const ServerFacts& server,
                         const ClusterFacts& cluster) {
    if (refusals.request != Refusals::Request::login) {
        return !server.is_standby || refusals.reason == Refusals::Reason::read_only;
    }
    if (refusals.user.empty()) {
        return true;  // PostgreSQL checks the database only after it has accepted the role.
    }
    return may_be_role(refusals.user, server) && !is_test_user(refusals.user, server, cluster);
}

const char* refusal_remedy(Refusals::Reason reason) {
    switch (reason) {
        case Refusals::Reason::wrong_password:
            return "If that client is yours, correct its password. Scanners also cause this error";
        case Refusals::Reason::pg_hba:
            return "If that client should connect, add a line for it to postgresql.pg_hba. If "
                   "there is no such list yet, first copy all lines of pg_hba.conf into it";
        case Refusals::Reason::account:
            return "If that client should connect, correct what the error names, usually with "
                   "ALTER ROLE, ALTER DATABASE or GRANT";
        case Refusals::Reason::privilege:
            return "If that client should have the privilege, GRANT it on the primary";
        case Refusals::Reason::read_only:
            return "If that client should write, reset default_transaction_read_only for its role, "
                   "database or session, and reconnect it. In psql, \\drds lists such settings";
        case Refusals::Reason::timeout:
            return "Look in pg_stat_activity for a transaction that blocks them, or for overload";
        case Refusals::Reason::resources:
            return "Free or enlarge the resource that the error names";
    }
    return "";
}

std::string refused_client(const Refusals& refusals) {
    std::string text;
    if (!refusals.user.empty()) {
        text += " of user " + shown_word(refusals.user);
    }
    if (!refusals.database.empty()) {
        text += " in database " + shown_word(refusals.database);
    }
    return text;
}

Finding refusal_finding(const Refusals& refusals, const ServerFacts& server) {
    Finding finding{.kind = "statement_refused",
                    .cause = {},
                    .member = server.member,
                    .evidence = quoted("log", refusals.time, refusals.zone, refusals.text),
                    .effect = "It has logged " + std::to_string(refusals.count) +
                              " such refusals. After a repair, they still count for five minutes",
                    .remedy = refusal_remedy(refusals.reason)};
    switch (refusals.request) {
        case Refusals::Request::login:
            finding.kind = "login_refused";
            finding.cause = "has repeatedly refused logins";
            break;
        case Refusals::Request::write:
            finding.cause = "has repeatedly refused writes";
            break;
        case Refusals::Request::other_statement:
            finding.cause = "has repeatedly refused statements";
            finding.severity.reset();
            break;
    }
    finding.cause += refused_client(refusals);
    // Health checks with pg_isready often name a database that does not exist.
    const bool is_of_probe =
        refusals.reason == Refusals::Reason::account && contains(refusals.text, "does not exist");
    if (refusals.reason == Refusals::Reason::wrong_password || is_of_probe) {
        finding.severity.reset();
    }
    // Clients of a former primary cause this after each switchover, until they reconnect.
    if (server.is_standby && refusals.reason == Refusals::Reason::read_only) {
        finding.severity.reset();
        finding.remedy = "This member is a replica. Connect that client to the primary";
    }
    // Short timeouts can end each wait before this program sees it.
    if (refusals.reason == Refusals::Reason::timeout && server.table_locker) {
        add_evidence_line("pid " + std::to_string(server.table_locker->pid) +
                              " has locked a table: " + description_of(*server.table_locker),
                          finding);
    }
    return finding;
}

}  // namespace

std::vector<Finding> refusal_findings(const ClusterFacts& cluster) {
    constexpr std::size_t k_max_groups = 5;
    std::vector<Finding> findings;
    for (const ServerFacts& server : cluster.servers) {
        const LogSummary* log = cluster.postgres_log(server.member);
        if (log == nullptr) {
            continue;
        }
        for (const Refusals& refusals : log->refusals) {
            if (is_repeated_now(refusals, server) &&
                affects_application(refusals, server, cluster)) {
                findings.push_back(refusal_finding(refusals, server));
            }
        }
    }
    std::ranges::stable_sort(findings, std::greater(), &Finding::severity);
    findings.resize(std::min(findings.size(), k_max_groups));
    return findings;
}

}  // namespace patroni::doctor
