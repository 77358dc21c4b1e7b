// The checks of each action. They append to the findings; those after a refusal are ignored.
#pragma once

#include <patroni/maintenance_tasks.hpp>
#include <patroni/status.hpp>
#include <patroni/types/finding.hpp>

#include <string>
#include <utility>
#include <vector>

namespace patroni::change_rules {

struct CheckedChange {
    const OperationPlan& plan;
    const ClusterStatus& now;
    bool is_announced = false;
    std::vector<Finding> findings = {};

    Finding& warn(Finding::Kind kind, std::string member, std::string message) {
        return add(kind, Finding::Severity::warning, std::move(member), std::move(message));
    }
    Finding& doubt(Finding::Kind kind, std::string member, std::string message) {
        return add(kind, Finding::Severity::doubt, std::move(member), std::move(message));
    }
    Finding& refuse(Finding::Kind kind, std::string member, std::string message) {
        return add(kind, Finding::Severity::refusal, std::move(member), std::move(message));
    }
    Finding& add(Finding::Kind kind, Finding::Severity severity, std::string member,
                 std::string message) {
        findings.push_back({kind, severity, std::move(member), std::move(message)});
        return findings.back();
    }
};

void check_switchover(CheckedChange& change);
void check_failover(CheckedChange& change);
void check_timing(CheckedChange& change);

}  // namespace patroni::change_rules
