// patroni.doctor/1.
#include "codec/document_values.hpp"
#include "codec/documents.hpp"

#include <algorithm>
#include <utility>

namespace patroni::codec {
namespace {

Value endpoint_value(const DoctorReport::Endpoint& endpoint) {
    const EndpointDiagnosis& diagnosis = endpoint.diagnosis;
    Value steps = Value::object();
    for (const DiagnosisStep& step : diagnosis.steps) {
        steps.set(step.name, to_string(step.state));
    }
    Value kind;
    Value message;
    if (diagnosis.error) {
        Error bare = *diagnosis.error;
        bare.endpoint.clear();
        kind = to_string(bare.kind);
        message = to_line(bare);
    }
    return Value::object({{"endpoint", diagnosis.endpoint.text()},
                          {"ok", !diagnosis.error.has_value()},
                          {"steps", std::move(steps)},
                          {"product", or_null(diagnosis.product)},
                          {"version", or_null(diagnosis.version)},
                          {"store_id", or_null(diagnosis.store_id)},
                          {"error", std::move(kind)},
                          {"message", std::move(message)},
                          {"advice", or_null(endpoint.advice)}});
}

Value setting_value(const DoctorReport::Setting& setting) {
    return Value::object(
        {{"key", setting.key}, {"value", setting.value}, {"place", or_null(setting.place)}});
}

Value scope_value(const DoctorReport::Scope& scope) {
    return Value::object({{"name", or_null(scope.name)},
                          {"namespace", scope.name_space},
                          {"found", or_null(scope.found)},
                          {"clusters", array_of(scope.clusters)},
                          {"message", or_null(scope.message)},
                          {"advice", or_null(scope.advice)}});
}

Value checked_member(const DoctorReport::Member& member) {
    return Value::object({{"name", member.name},
                          {"scope", or_null(member.scope)},
                          {"api_url", or_null(member.api_url)},
                          {"ok", member.ok},
                          {"error", or_null(member.error)},
                          {"message", or_null(member.message)},
                          {"advice", or_null(member.advice)}});
}

Value finding_value(const DoctorFinding& finding) {
    return Value::object(
        {{"kind", finding.kind},
         {"severity", finding.severity ? to_string(*finding.severity) : std::string_view("note")},
         {"scope", or_null(finding.scope)},
         {"member", or_null(finding.member)},
         {"cause", finding.cause},
         {"evidence", or_null(finding.evidence)},
         {"effect", or_null(finding.effect)},
         {"remedy", or_null(finding.remedy)},
         {"command", or_null(finding.command)},
         {"risk", finding.is_risk}});
}

Value unexamined_value(const DoctorReport::Unexamined& part) {
    return Value::object({{"scope", or_null(part.scope)},
                          {"member", or_null(part.member)},
                          {"reason", part.reason},
                          {"remedy", or_null(part.remedy)}});
}

}  // namespace

Value doctor_document(const DoctorReport& report) {
    return Value::object({{"format", "patroni.doctor/1"},
                          {"healthy", report.is_healthy()},
                          {"source", report.source},
                          {"configuration", array_of(report.settings, setting_value)},
                          {"endpoints", array_of(report.endpoints, endpoint_value)},
                          {"store", Value::object({{"message", or_null(report.store_message)},
                                                   {"advice", or_null(report.store_advice)}})},
                          {"scope", scope_value(report.scope)},
                          {"members", array_of(report.members, checked_member)},
                          {"findings", array_of(report.findings, finding_value)},
                          {"not_examined", array_of(report.unexamined, unexamined_value)}});
}

}  // namespace patroni::codec

namespace patroni {

bool DoctorReport::is_store_read() const {
    // A full etcd fails only at the later step "write".
    const auto is_read = [](const DiagnosisStep& step) {
        return step.name == "read" && step.state == DiagnosisStep::State::ok;
    };
    return std::ranges::any_of(endpoints, [&](const Endpoint& each) {
        return !each.diagnosis.error || std::ranges::any_of(each.diagnosis.steps, is_read);
    });
}

// A single failed endpoint is unhealthy, even if the cluster is readable.
bool DoctorReport::is_healthy() const {
    return store_message.empty() && scope.found.value_or(false) && scope.message.empty() &&
           std::none_of(endpoints.begin(), endpoints.end(),
                        [](const auto& each) { return each.diagnosis.error.has_value(); }) &&
           std::all_of(members.begin(), members.end(), [](const auto& each) { return each.ok; }) &&
           std::none_of(findings.begin(), findings.end(),
                        [](const DoctorFinding& each) { return each.severity.has_value(); });
}

}  // namespace patroni
