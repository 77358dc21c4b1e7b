#include "advice/check_result.hpp"
#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "doctor/doctor.hpp"
#include "doctor/findings.hpp"

#include <patroni/types/problem_kind.hpp>

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

namespace patroni::doctor {
namespace {

/// A cluster can have thousands of member keys.
constexpr std::size_t k_max_problems = 100;

struct Evidence {
    std::vector<std::string> errors;
    std::vector<std::string> context;
};

Evidence evidence_of(const ClusterFacts& cluster, std::string_view member) {
    const HostFacts& host = cluster.host(member);
    Evidence evidence;
    if (const StartCheck* start = host.start.seen(); start != nullptr && !start->evidence.empty()) {
        evidence.errors.push_back(start->evidence);
    }
    for (const LogSummary* log : {cluster.postgres_log(member), host.patroni_log.seen()}) {
        if (log != nullptr) {
            std::ranges::copy(log->errors, std::back_inserter(evidence.errors));
            std::ranges::copy(log->context, std::back_inserter(evidence.context));
        }
    }
    return evidence;
}

bool fails_pre_promote(const std::vector<std::string>& log_lines) {
    return std::ranges::any_of(log_lines, [](const std::string& line) {
        return contains(line, "pre_promote script failure") ||
               contains(line, "pre-promote script failed");
    });
}

/// Patroni would rewind a second primary, and so delete its commits.
bool may_run_as_primary(const HostFacts& host) {
    return host.accounts.gap() || host.postmaster.gap() ||
           (host.running() != nullptr && host.running()->is_primary);
}

void add_evidence(const ClusterFacts& cluster, Finding& finding) {
    auto [lines, context] = evidence_of(cluster, finding.member);
    const HostFacts& host = cluster.host(finding.member);
    if (cluster.lacks_patroni(host) && may_run_as_primary(host)) {
        finding.remedy =
            "Its Patroni is not running. Before you start it, make sure that PostgreSQL there is "
            "not running as a second primary";
    } else if (cluster.lacks_patroni(host)) {
        finding.cause =
            "has no running Patroni" + (host.unit() != nullptr ? ": " + unit_state(host) : "");
        advise_start(host, finding);
    } else if (finding.kind == "not_leading" &&
               (fails_pre_promote(lines) || fails_pre_promote(context))) {
        finding.cause += ", because its pre_promote script fails";
        finding.remedy = "Correct or remove postgresql.pre_promote";
    } else if (!lines.empty()) {
        finding.remedy = "If one of these errors is the cause, correct it";
    }
    lines.insert(lines.end(), context.begin(), context.end());
    finding.evidence = joined(lines, k_between_lines);
}

/// Without the numbers, the lines of different hosts about one fault are the same.
std::string gist_of(std::string_view line) {
    std::string gist(line.substr(std::min(line.find(": "), line.size())));
    std::erase_if(gist, is_digit);
    return gist;
}

/// Each member logs the loss of the DCS. That is one fact, and it explains why none of them leads.
void add_store_errors(const ClusterFacts& cluster, Finding& finding) {
    std::set<std::string> gists;
    for (const HostFacts& host : cluster.hosts) {
        const LogSummary* log = host.patroni_log.seen();
        if (log != nullptr && !log->errors.empty() &&
            gists.insert(gist_of(log->errors.front())).second) {
            add_evidence_line(escape_untrusted(host.member) + ", " + log->errors.front(), finding);
        }
    }
}

bool has_lost_store(const ClusterFacts& cluster) {
    return std::ranges::any_of(cluster.status.problems, &advice::is_dcs_loss);
}

/// A host can show trouble that no problem of `status` names: its member has no key, or it is one
/// of several that do not take the leader lock.
void add_host_findings(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    const bool needs_no_promotion = cluster.status.leader() != nullptr ||
                                    cluster.status.paused == true || has_lost_store(cluster);
    std::set<std::string> gists;
    for (const HostFacts& host : cluster.hosts) {
        const bool is_listed = cluster.status.find(host.member) != nullptr;
        const bool has_finding = first_cause_of(host.member, findings) != nullptr;
        if (has_finding || (host.config.seen() == nullptr && host.patroni_log.seen() == nullptr) ||
            (is_listed && needs_no_promotion)) {
            continue;
        }
        Finding finding{.kind = is_listed ? "not_leading" : "not_joined",
                        .cause = is_listed ? "has not become the leader"
                                           : "is not a known member of the cluster",
                        .member = host.member};
        const bool is_missing = !is_listed && cluster.knows_members;
        if (!is_listed && !cluster.knows_members) {
            finding.kind = "patroni_error";
            finding.cause = "has logged these messages, and its state in the cluster is unknown";
        }
        add_evidence(cluster, finding);
        const std::vector<std::string> errors = host.logged_errors();
        if (is_listed && !errors.empty() && !gists.insert(gist_of(errors.back())).second) {
            continue;  // Another member has the same reason.
        }
        const bool had_no_chance =
            cluster.status.lock_holder || advice::has_dcs_problem(cluster.status);
        const bool has_own_fault =
            cluster.lacks_patroni(host) || fails_pre_promote({finding.evidence});
        if (is_listed && had_no_chance && !has_own_fault) {
            finding.severity.reset();
        }
        if (is_missing || !finding.evidence.empty() ||
            (!is_listed && cluster.lacks_patroni(host))) {
            findings.push_back(std::move(finding));
        }
    }
}

/// Patroni then uses another node.
bool is_about_one_dcs_node(const std::string& error) {
    return contains(error, "Request to server ") ||
           contains(error, "Failed to get list of machines");
}

/// The cause of a failure can be in the log of a member that works.
void add_errors_of_healthy_members(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const HostFacts& host : cluster.hosts) {
        const MemberHealth* member = cluster.status.find(host.member);
        if (member == nullptr || !member->healthy || has_lost_store(cluster)) {
            continue;
        }
        const LogSummary* log = host.patroni_log.seen();
        std::vector<std::string> errors = host.logged_errors();
        std::erase_if(errors, is_about_one_dcs_node);
        const bool is_consequence = advice::has_dcs_problem(cluster.status) ||
                                    cluster.status.has_problem(problem_kind::no_writable_site);
        if (log != nullptr && !log->repeated_error.empty() && !is_consequence) {
            findings.push_back({.kind = "patroni_error",
                                .cause = "logs the same error in each HA loop",
                                .member = host.member,
                                .evidence = log->repeated_error,
                                .remedy = "Correct the error in that line of the log"});
        } else if (!errors.empty() &&
                   std::ranges::count(findings, "not_leading", &Finding::kind) == 0) {
            findings.push_back({.kind = "recent_error",
                                .cause = "works, but has logged an error",
                                .severity = std::nullopt,
                                .member = host.member,
                                .evidence = joined(errors, k_between_lines)});
        }
    }
}

/// Each member that has failed gets these lines once.
void add_systemd_evidence(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    for (const HostFacts& host : cluster.hosts) {
        const MemberHealth* member = cluster.status.find(host.member);
        Finding* finding = first_cause_of(host.member, findings);
        if (finding == nullptr ||
            (member != nullptr && member->observed_at && member->state == "running")) {
            continue;
        }
        for (const std::string& line : systemd_evidence(cluster, host)) {
            add_evidence_line(line, *finding);
        }
    }
}

Finding finding_of(const ClusterProblem& problem, const ClusterFacts& cluster) {
    // A cause continues the name of its member.
    const std::string& message = problem.message;
    const std::string_view word = split(message, ' ').front();
    const bool has_verb = (word.ends_with('s') && word != "its") || word == "may" ||
                          word == "did" || word == "cannot";
    const char* verb = has_verb || problem.member.empty() ? "" : "has a problem: ";
    Finding finding{problem.kind, verb + escape_untrusted(message), problem.severity};
    finding.member = problem.member;
    // These describe the source, and say nothing about the health of the cluster.
    if (problem.kind == problem_kind::unlisted_member ||
        problem.kind == problem_kind::cluster_unread) {
        finding.severity = std::nullopt;
    }
    if (problem.kind == problem_kind::no_leader && cluster.status.heir() == nullptr &&
        !has_lost_store(cluster)) {
        finding.remedy =
            "Bring the former leader back, or repair a candidate. This shows what a "
            "manual failover would lose";
        finding.command = cluster.command("explain", "");
    }
    return finding;
}

/// A member that is down and has log lines, critical problems, the others.
int urgency_of(const Finding& finding, const ClusterFacts& cluster) {
    const MemberHealth* member = cluster.status.find(finding.member);
    const bool is_down = member != nullptr && (member->error || member->state != "running");
    return is_down && !finding.evidence.empty()     ? 0
           : finding.severity == Severity::critical ? 1
                                                    : 2;
}

/// `status` cannot see the host.
bool is_refuted(const ClusterProblem& problem, const ClusterFacts& cluster) {
    const HostFacts& host = cluster.host(problem.member);
    return problem.kind == problem_kind::former_leader_unseen && host.is_stopped() &&
           host.data.whole() != nullptr && !host.data.whole()->version.empty();
}

bool is_explained(const ClusterProblem& problem, const ClusterStatus& status,
                  const std::vector<Finding>& findings) {
    // A mere warning about the primary does not explain why writes fail.
    const Severity least = advice::stops_writes(status, problem) && status.is_led_by(problem.member)
                               ? Severity::critical
                               : Severity::warning;
    return std::ranges::any_of(findings, [&](const Finding& finding) {
        if (finding.severity < least) {
            return false;
        }
        if (problem.member.empty()) {
            return finding.kind == problem.kind;
        }
        return finding.member == problem.member &&
               (finding.kind == problem.kind || is_cause(finding));
    });
}

void agree_with_cluster(const ClusterStatus& cluster, DoctorReport& report) {
    const advice::CheckResult result = advice::check_result(cluster);
    if (result == advice::CheckResult::critical && report.is_healthy()) {
        report.findings.push_back({.kind = "status_fails",
                                   .cause = "patctl status reports: " + to_line(cluster),
                                   .severity = Severity::critical,
                                   .scope = cluster.scope});
    }
    const auto login =
        std::ranges::find(cluster.problems, problem_kind::sql_unread, &ClusterProblem::kind);
    if (login != cluster.problems.end()) {
        report.findings.push_back(
            {.kind = problem_kind::sql_unread,
             .cause = "could not be checked with SQL, and may refuse clients too",
             .severity = std::nullopt,
             .scope = cluster.scope,
             .member = login->member,
             .remedy = "Try this login with psql. Check its password, pg_hba.conf on the primary, "
                       "and firewalls"});
        report.unexamined.push_back(
            {cluster.scope, login->member, escape_untrusted(login->message), {}});
    } else if (result == advice::CheckResult::unknown && report.is_healthy()) {
        report.unexamined.push_back(
            {cluster.scope, {}, "the state of the cluster: " + to_line(cluster), {}});
    }
}

}  // namespace

void agree_with_status(const StatusReport& status, DoctorReport& report) {
    for (const ClusterStatus& cluster : status.clusters) {
        agree_with_cluster(cluster, report);
    }
    for (const Problem& problem : status.problems) {
        if (advice::check_result(problem) == advice::CheckResult::unknown && report.is_healthy()) {
            report.unexamined.push_back(
                {{}, {}, escape_untrusted(problem.where + ": " + problem.message), {}});
        }
    }
}

void add_status_findings(const ClusterFacts& cluster, std::vector<Finding>& findings) {
    std::vector<Finding> added;
    std::set<std::string> with_evidence = {""};
    bool lacks_store_errors = true;
    for (const ClusterProblem& problem : cluster.status.problems) {
        if (added.size() == k_max_problems) {
            added.push_back({.kind = "more_problems",
                             .cause = "There are more problems, which patctl status lists"});
            break;
        }
        if (problem.kind == problem_kind::sql_unread) {
            continue;  // It is a gap.
        }
        if (!is_refuted(problem, cluster) && !is_explained(problem, cluster.status, findings)) {
            Finding& finding = added.emplace_back(finding_of(problem, cluster));
            if (is_cause(finding) && with_evidence.insert(problem.member).second) {
                add_evidence(cluster, finding);
            }
            if (advice::is_dcs_loss(problem) && std::exchange(lacks_store_errors, false)) {
                add_store_errors(cluster, finding);
            }
        }
    }
    std::ranges::stable_sort(added, {},
                             [&](const Finding& one) { return urgency_of(one, cluster); });
    std::ranges::move(added, std::back_inserter(findings));
    add_host_findings(cluster, findings);
    add_systemd_evidence(cluster, findings);
    add_errors_of_healthy_members(cluster, findings);
}

}  // namespace patroni::doctor
