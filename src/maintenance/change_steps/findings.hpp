#pragma once

#include <patroni/maintenance_tasks.hpp>
#include <patroni/types/finding.hpp>

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace patroni::change_steps {

inline Finding make_refusal(Finding::Kind kind, std::string member, std::string message,
                            std::string command = {}) {
    return {kind, Finding::Severity::refusal, std::move(member), std::move(message),
            std::move(command)};
}

inline Finding make_warning(Finding::Kind kind, std::string member, std::string message) {
    return {kind, Finding::Severity::warning, std::move(member), std::move(message)};
}

inline Finding make_note(Finding::Kind kind, std::string member, std::string message) {
    return {kind, Finding::Severity::note, std::move(member), std::move(message)};
}

/// Returns the findings of a plan, and its other warnings as findings.
inline std::vector<Finding> findings_of(const OperationPlan& plan) {
    std::vector<Finding> findings = plan.findings;
    for (const std::string& warning : plan.warnings) {
        if (std::ranges::count(plan.findings, warning, &Finding::message) == 0) {
            findings.push_back({.message = warning});
        }
    }
    return findings;
}

/// Leaves out repetitions, because the steps of a task share some checks.
inline void append(std::vector<Finding>& findings, std::vector<Finding> more) {
    for (Finding& finding : more) {
        const auto is_same = [&](const Finding& other) {
            return other.severity == finding.severity && other.message == finding.message;
        };
        if (std::ranges::none_of(findings, is_same)) {
            findings.push_back(std::move(finding));
        }
    }
}

}  // namespace patroni::change_steps
