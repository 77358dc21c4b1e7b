// Why clients cannot work with a server that Patroni calls healthy.
#include "base/text.hpp"
#include "doctor/findings.hpp"
#include "doctor/log_evidence.hpp"

#include <algorithm>
#include <utility>

namespace patroni::doctor {
namespace {

/// The postmaster sends this without a level. With TLS, libpq hides the text.
bool cannot_fork(std::string_view error) {
    return contains(error, "could not fork new process for connection") ||
           contains(error, "server sent an error response during SSL exchange");
}

bool is_about_server(std::string_view error) {
    return cannot_fork(error) || (contains(error, "FATAL:  ") && !is_about_one_session(error));
}

/// On a replica, it matters only after a promotion.
Finding refusal(const ClusterFacts& cluster, const std::string& member, const std::string& what,
                std::string_view error) {
    if (const std::size_t level = error.find("FATAL:  "); level != std::string_view::npos) {
        error.remove_prefix(level);
    }
    Finding finding{.kind = "connections_refused",
                    .cause = "refuses new connections" + what,
                    .severity = Severity::critical,
                    .member = member,
                    .evidence = escape_untrusted(joined(split(trim(error), '\n'), " "), 400),
                    .effect = "Clients cannot connect to it",
                    .remedy =
                        "Correct that error on its host, and restart the member. A switchover "
                        "to a member without it brings clients back sooner"};
    return cluster.status.is_led_by(member) ? finding : as_risk(std::move(finding));
}

void add_refusals(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const ServerFacts& server : cluster.servers) {
        const bool has_usual_reason = server.login_error != postgres::LoginError::other;
        if (server.failure && !has_usual_reason && is_about_server(server.failure->text)) {
            findings.push_back(refusal(cluster, server.member, "", server.failure->text));
        }
    }
    for (const HostFacts& host : cluster.hosts) {
        const auto* errors = host.database_errors.seen();
        if (errors == nullptr) {
            continue;
        }
        const auto found = std::ranges::find_if(
            *errors, [](const auto& one) { return is_about_server(one.second); });
        if (found != errors->end()) {
            findings.push_back(refusal(cluster, host.member,
                                       " to database " + shown_word(found->first), found->second));
        }
    }
}

void add_suspended_processes(const ClusterFacts& cluster, const HostFacts& host,
                             std::vector<Finding>& findings) {
    const Suspended* suspended = host.suspended.seen();
    if (suspended == nullptr) {
        return;
    }
    const auto add = [&](const std::string& pid, const std::string& process, const char* effect) {
        if (pid.empty()) {
            return;
        }
        findings.push_back({.kind = "process_suspended",
                            .cause = "has " + process + " that is suspended, usually by SIGSTOP",
                            .severity = cluster.status.is_led_by(host.member) ? Severity::critical
                                                                              : Severity::warning,
                            .member = host.member,
                            .effect = effect,
                            .remedy = "On the host of " + escape_untrusted(host.member) +
                                      ", send SIGCONT to process " + shown_word(pid)});
    };
    add(suspended->patroni, "a Patroni",
        "It renews no key, and cannot stop PostgreSQL after a failover");
    add(suspended->postmaster, "a postmaster", "Open sessions work, but new connections hang");
    add(suspended->child, "a process " + in_quotes(suspended->child_title),
        "Everything that needs it waits");
}

void add_restrictions(const ServerFacts& leader, std::vector<Finding>& findings) {
    for (const std::string& name : leader.at_connection_limit) {
        findings.push_back(
            {.kind = "connections_used_up",
             .cause = "has reached the CONNECTION LIMIT of " + escape_untrusted(name, 100),
             .member = leader.member,
             .effect = "Its new clients are refused",
             .remedy = "Close some of its connections, or raise that limit"});
    }
    for (const std::string& name : leader.read_only_databases) {
        findings.push_back(
            {.kind = "read_only",
             .cause = "has default_transaction_read_only on for database " + shown_word(name),
             .severity = std::nullopt,
             .member = leader.member,
             .effect = "Writes to it fail, unless a session turns that off",
             .remedy = "If this is not intended, use ALTER DATABASE to reset it"});
    }
}

}  // namespace

std::vector<Finding> client_findings(const ClusterFacts& cluster) {
    std::vector<Finding> findings;
    for (const HostFacts& host : cluster.hosts) {
        add_suspended_processes(cluster, host, findings);
    }
    add_refusals(cluster, findings);
    if (const ServerFacts* leader = cluster.leader()) {
        add_restrictions(*leader, findings);
    }
    return findings;
}

}  // namespace patroni::doctor
