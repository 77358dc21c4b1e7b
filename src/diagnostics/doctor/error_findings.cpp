// Logins and statements of applications that fail repeatedly.
#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_evidence.hpp"

#include <algorithm>
#include <array>
#include <functional>

namespace patroni::doctor {
namespace {

using Kind = RepeatedErrors::Kind;

struct Advice {
    std::string_view message;  ///< Its beginning.
    const char* remedy;
};

constexpr const char* k_conflict =
    "Turn on hot_standby_feedback, or raise max_standby_streaming_delay, which lets this replica "
    "lag. Otherwise let the client repeat its query";
constexpr const char* k_timeout =
    "If that is not intended, look in pg_stat_activity for a blocking transaction, or for overload";
constexpr const char* k_resource = "Free or enlarge the resource that the error names";
constexpr auto k_advice = std::to_array<Advice>({
    {"ERROR: permission denied for ",
     "If that client should have the privilege, GRANT it on the primary"},
    {"ERROR: cannot execute ",
     "If that client should write, connect it to the primary, and reset "
     "default_transaction_read_only for its role, database or session. In psql, \\drds lists it"},
    {"ERROR: canceling statement due to conflict with recovery", k_conflict},
    {"FATAL: terminating connection due to conflict with recovery", k_conflict},
    {"ERROR: canceling statement due to lock timeout", k_timeout},
    {"ERROR: canceling statement due to statement timeout", k_timeout},
    {"FATAL: terminating connection due to transaction timeout", k_timeout},
    {"ERROR: could not extend file ", k_resource},
    {"ERROR: could not write to file ", k_resource},
    {"ERROR: out of ", k_resource},
});

/// Returns nullptr for any other message.
const char* advice_for(std::string_view text) {
    const auto* found = std::ranges::find_if(
        k_advice, [&](const Advice& one) { return text.starts_with(one.message); });
    return found != k_advice.end() ? found->remedy : nullptr;
}

const char* remedy_for(const RepeatedErrors& errors) {
    switch (errors.kind) {
        case Kind::wrong_password:
            return "If that client is yours, correct its password. Scanners also cause this error";
        case Kind::pg_hba:
            return "If that client should connect, add a line for it to postgresql.pg_hba. If "
                   "there is no such list yet, first copy all lines of pg_hba.conf into it";
        case Kind::unknown_role:
        case Kind::account:
            return "If that client should connect, correct what the error names, usually with "
                   "ALTER ROLE, ALTER DATABASE or GRANT";
        case Kind::authentication_service:
            return "Check the authentication service, and its options in postgresql.pg_hba";
        case Kind::write:
        case Kind::other:
            break;
    }
    const char* advice = advice_for(errors.messages.front().text);
    return advice != nullptr ? advice : "If that is not intended, read the statements in that log";
}

const char* effect_of(Outcome outcome, bool is_login) {
    switch (outcome) {
        case Outcome::stopped:
            return is_login ? ", but none since its last reload" : ", but none in the last seconds";
        case Outcome::works:
            return is_login ? ", but a later login has succeeded" : ", but other writes succeed";
        case Outcome::unknown:
            return ". It is unknown whether other attempts succeed";
        case Outcome::fails:
            return is_login ? ", and no later login was seen" : ", and almost no write succeeds";
        case Outcome::ignored:
        case Outcome::harmless:
            break;
    }
    return "";
}

Finding finding_for(const RepeatedErrors& errors, Outcome outcome, const ServerFacts& server) {
    constexpr std::size_t k_max_messages = 3;
    Finding finding{
        .kind = errors.is_login() ? "login_refused" : "statement_refused",
        .cause = errors.is_login()            ? "has repeatedly refused logins"
                 : errors.kind == Kind::write ? "has repeatedly refused writes"
                                              : "has logged repeated errors",
        .severity = outcome == Outcome::fails ? std::optional(Severity::warning) : std::nullopt,
        .member = server.member,
        .effect = "It has logged " + std::to_string(errors.count) + " such errors" +
                  effect_of(outcome, errors.is_login()),
        .remedy = remedy_for(errors)};
    finding.cause += (errors.user.empty() ? "" : " of user " + shown_word(errors.user)) +
                     (errors.database.empty() ? "" : " in database " + shown_word(errors.database));
    for (std::size_t i = 0; i < std::min(errors.messages.size(), k_max_messages); ++i) {
        const auto& [text, is_verified, count] = errors.messages[i];
        const bool is_shown =
            !text.empty() && (is_verified || server.logs_context || advice_for(text) != nullptr);
        const std::string shown = is_shown ? text : "an error whose text may have application data";
        add_evidence_line(i == 0 ? quoted("log", errors.time, errors.zone, shown) : shown, finding);
    }
    // Short timeouts can end each wait before this program sees it.
    if (finding.remedy == k_timeout && server.table_locker) {
        add_evidence_line("pid " + std::to_string(server.table_locker->pid) +
                              " has locked a table: " + description_of(*server.table_locker),
                          finding);
    }
    return finding;
}

/// This program tests the logins of Patroni. If one is refused, it has its own finding.
bool is_test_login(const RepeatedErrors& errors, const ClusterFacts& cluster) {
    return errors.is_login() && (errors.database.empty() || errors.database == "postgres") &&
           std::ranges::any_of(cluster.hosts, [&](const HostFacts& host) {
               const auto* refused = host.refused_logins.seen();
               return (host.refuses_patroni() || (refused != nullptr && !refused->empty())) &&
                      (errors.user == host.user("superuser") || errors.user == host.user("rewind"));
           });
}

}  // namespace

std::optional<Gap> gap_in_work(const ClusterFacts& cluster, const ServerFacts& server) {
    for (const auto& errors : server.repeated_errors(cluster.host(server.member).postgres_log)) {
        if (outcome_of(errors, server) == Outcome::unknown && !is_test_login(errors, cluster)) {
            return Gap{
                "whether other attempts succeed beside its repeated errors",
                errors.kind == Kind::other
                    ? "Set log_min_error_statement to error, so that the log shows which are writes"
                    : "Repeat the command with --timeout 30"};
        }
    }
    return std::nullopt;
}

std::vector<Finding> error_findings(const ClusterFacts& cluster) {
    constexpr std::size_t k_max_groups = 5;
    std::vector<Finding> findings;
    for (const MemberHealth& member : cluster.status.members) {
        const ServerFacts unread{.member = member.name};
        const ServerFacts* server = cluster.server(member.name);
        server = server != nullptr ? server : &unread;
        for (const RepeatedErrors& errors :
             server->repeated_errors(cluster.host(member.name).postgres_log)) {
            const Outcome outcome = outcome_of(errors, *server);
            if (outcome != Outcome::ignored && !is_test_login(errors, cluster)) {
                findings.push_back(finding_for(errors, outcome, *server));
            }
        }
    }
    std::ranges::stable_sort(findings, std::greater(), &Finding::severity);
    findings.resize(std::min(findings.size(), k_max_groups));
    return findings;
}

}  // namespace patroni::doctor
