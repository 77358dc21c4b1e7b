// patroni.operation/1.
#include "codec/document_values.hpp"
#include "codec/documents.hpp"
#include "codec/leader_change.hpp"

namespace patroni::codec {

namespace {

/// null if the change needs no new leader.
Value candidates_of(const std::optional<ClusterStatus>& cluster) {
    if (!cluster) {
        return {};
    }
    return array_of(cluster->successors(), [](const MemberHealth* member) {
        return Value::object({{"member", server_text(member->name)},
                              {"can_take_over", *member->can_take_over},
                              {"obstacle", or_null(member->obstacle)},
                              {"lag_bytes", or_null(member->lag_bytes)}});
    });
}

}  // namespace

Value operation_document(const OperationReport& report) {
    const OperationPlan& plan = report.plan;
    return Value::object(
        {{"format", "patroni.operation/1"},
         {"action", report.action},
         {"scope", plan.scope.empty() ? Value() : server_text(plan.scope)},
         {"group", plan.group ? Value(*plan.group) : Value()},
         {"summary", or_null(plan.summary)},
         {"warnings", array_of(plan.warnings)},
         {"requests", array_of(plan.requests,
                               [](const PlannedRequest& request) {
                                   return Value::object({{"member", server_text(request.member)},
                                                         {"api_url", request.api.text()},
                                                         {"call", request.call}});
                               })},
         {"candidates", candidates_of(changes_leader(plan) ? plan.status : std::nullopt)},
         {"steps",
          array_of(report.steps,
                   [](const RequestResult& step) {
                       const bool sent = step.outcome.has_value();
                       return Value::object(
                           {{"member", server_text(step.member)},
                            {"outcome",
                             or_null(sent ? std::optional(*step.outcome) : std::nullopt)},
                            {"error",
                             or_null(sent ? std::nullopt : std::optional(step.outcome.error()))}});
                   })},
         {"outcome", or_null(report.outcome)},
         {"verified", report.is_verified},
         {"problem",
          report.problem && !report.is_unknown() ? Value(report.problem->message) : Value()},
         {"data_lost", or_null(report.has_lost_data)},
         {"error", or_null(report.error)},
         {"elapsed_ms", std::int64_t{report.elapsed.count()}},
         {"notices", array_of(report.notices)},
         {"notes", array_of(report.notes)},
         {"advice", or_null(report.advice)},
         {"fingerprint", or_null(report.fingerprint)}});
}

}  // namespace patroni::codec
