#include "change_rules/awaited_health.hpp"

#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "observe/cluster_choice.hpp"
#include "observe/member_identity.hpp"
#include "report/container_problems.hpp"

#include <patroni/seeds.hpp>

#include <algorithm>
#include <utility>
#include <vector>

namespace patroni::change_rules {
namespace {

using Reasons = std::vector<std::string>;

std::string first_reasons(Reasons reasons) {
    constexpr std::size_t k_max_reasons = 4;
    if (reasons.size() <= k_max_reasons) {
        return joined(reasons, "; ");
    }
    const std::size_t more = reasons.size() - k_max_reasons;
    reasons.resize(k_max_reasons);
    return joined(reasons, "; ") + "; and " + std::to_string(more) + " more";
}

Reasons reasons_of_cluster(const ClusterStatus& cluster) {
    Reasons reasons;
    for (const ClusterProblem& problem : cluster.problems) {
        const std::string subject = problem.member.empty() ? "" : problem.member + " ";
        reasons.push_back(escape_untrusted(subject + problem.message));
    }
    return reasons;
}

/// A member URL that is down hides no member, and a DCS that is down is a problem of the cluster.
void add_reasons_of_source(const StatusReport& report, Reasons& reasons) {
    const bool is_directory_unread =
        report.is_remembered && report.source == to_string(Seeds::Kind::registrator);
    for (const Problem& problem : report.problems) {
        if (is_directory_unread || report::hides_container(problem) ||
            problem.kind == "not_host_port") {
            reasons.push_back(escape_untrusted(problem.where + ": " + problem.message));
        }
    }
}

/// After a scope was created again, a member without data can belong to either cluster.
void add_reasons_of_namesakes(const ClusterStatus& cluster, const StatusReport& report,
                              Reasons& reasons) {
    for (const ClusterStatus& other : report.clusters) {
        if (other.scope != cluster.scope || other.system_identifier == cluster.system_identifier) {
            continue;
        }
        if (other.has_problem(problem_kind::ambiguous_cluster)) {
            reasons.push_back(escape_untrusted(other.members.front().name) +
                              " may be a member, but reports no system identifier yet");
        } else if (cluster.has_problem(problem_kind::two_system_identifiers)) {
            if (std::string warning = observe::namesake_warning(cluster, other); !warning.empty()) {
                reasons.push_back(std::move(warning));
            }
        }
    }
}

/// A PostgreSQL that still runs can be a second primary, so it must stay in sight.
bool may_be_removed(const MemberHealth& member) {
    if (member.postgres_listens == true || advice::is_responding(member)) {
        return false;
    }
    return member.role == Role::gone || observe::is_container(member);
}

}  // namespace

std::optional<std::string> missing_primary(const ClusterStatus& cluster) {
    if (advice::has_writable_primary(cluster)) {
        return std::nullopt;
    }
    return first_reasons(reasons_of_cluster(cluster));
}

std::optional<std::string> missing_health(const ClusterStatus& cluster,
                                          const StatusReport& report) {
    Reasons reasons;
    if (cluster.verdict != Verdict::ok) {
        reasons = reasons_of_cluster(cluster);
    }
    add_reasons_of_namesakes(cluster, report, reasons);
    add_reasons_of_source(report, reasons);
    if (cluster.verdict == Verdict::ok && reasons.empty()) {
        return std::nullopt;
    }
    std::string text = first_reasons(std::move(reasons));
    const auto removed = std::ranges::find_if(cluster.members, may_be_removed);
    if (removed != cluster.members.end()) {
        text += ". " + escape_untrusted(removed->name) + " is missing. " +
                advice::forget_advice(*removed);
    }
    return text;
}

std::optional<std::string> missing_members(const ClusterStatus& cluster, std::size_t wanted) {
    const auto healthy = std::ranges::count_if(cluster.members, &MemberHealth::healthy);
    if (std::cmp_greater_equal(healthy, wanted)) {
        return std::nullopt;
    }
    Reasons reasons = reasons_of_cluster(cluster);
    reasons.insert(reasons.begin(), std::to_string(healthy) + " of the " + std::to_string(wanted) +
                                        " awaited members healthy");
    return first_reasons(std::move(reasons));
}

bool may_have_removed_member(const ClusterStatus& cluster, const StatusReport& report) {
    return std::ranges::any_of(cluster.members, may_be_removed) ||
           cluster.has_problem(problem_kind::two_system_identifiers) ||
           std::ranges::count(report.problems, "unplaced_container", &Problem::kind) > 0;
}

}  // namespace patroni::change_rules
