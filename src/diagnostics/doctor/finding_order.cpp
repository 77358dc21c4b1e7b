#include "doctor/doctor.hpp"
#include "doctor/findings.hpp"

#include <algorithm>
#include <array>

namespace patroni::doctor {
namespace {

/// Trade-offs distract from a failure. Without a failure, an earlier error has had no effect.
bool is_irrelevant(const DoctorFinding& finding, bool is_healthy) {
    const bool is_trade_off = finding.kind == "no_watchdog" || finding.kind == "no_failsafe_mode" ||
                              (finding.kind == "few_dcs_nodes" && !finding.is_risk);
    const bool is_past = finding.kind == "recent_error" || finding.kind == "recent_promotion";
    return is_healthy ? is_past : is_trade_off;
}

bool follows_from_lost_quorum(const DoctorFinding& finding) {
    constexpr auto k_kinds = std::to_array<std::string_view>(
        {problem_kind::no_leader, problem_kind::failsafe, problem_kind::promotion_overdue,
         problem_kind::store_silent, problem_kind::store_unseen});
    return std::ranges::count(k_kinds, finding.kind) > 0;
}

enum class Rank { unmanaged_primary, shared_cause, cause, other_failure, risk, note };

Rank rank_of(const DoctorFinding& finding) {
    if (is_most_urgent(finding)) {
        return Rank::unmanaged_primary;
    }
    if (finding.kind == k_quorum_lost || finding.kind == problem_kind::no_writable_site) {
        return Rank::shared_cause;
    }
    if (is_cause(finding) || finding.severity == Severity::critical) {
        return Rank::cause;
    }
    if (finding.severity) {
        return Rank::other_failure;
    }
    return finding.is_risk ? Rank::risk : Rank::note;
}

}  // namespace

bool is_most_urgent(const DoctorFinding& finding) {
    return finding.kind == "second_primary" || finding.kind == "unmanaged_primary";
}

bool has_lost_quorum(const DoctorReport& report) {
    return std::ranges::count(report.findings, k_quorum_lost, &DoctorFinding::kind) > 0;
}

Conclusion conclusion_of(const DoctorReport& report) {
    if (!report.is_healthy()) {
        return Conclusion::failed;
    }
    if (!report.unexamined.empty() ||
        std::ranges::contains(report.findings, problem_kind::sql_unread, &DoctorFinding::kind)) {
        return Conclusion::incomplete;
    }
    return std::ranges::any_of(report.findings, &DoctorFinding::is_risk) ? Conclusion::at_risk
                                                                         : Conclusion::ok;
}

void order_findings(DoctorReport& report) {
    std::erase_if(report.findings, [is_healthy = report.is_healthy()](const DoctorFinding& one) {
        return is_irrelevant(one, is_healthy);
    });
    if (has_lost_quorum(report)) {
        std::erase_if(report.findings, [](const DoctorFinding& one) {
            return !one.severity && (one.kind == "not_leading" || one.kind == "recent_error");
        });
        for (DoctorFinding& finding : report.findings) {
            if (follows_from_lost_quorum(finding)) {
                finding.severity.reset();
                finding.remedy.clear();
                finding.command.clear();
            }
        }
    }
    std::ranges::stable_sort(report.findings, {}, &rank_of);
}

}  // namespace patroni::doctor
