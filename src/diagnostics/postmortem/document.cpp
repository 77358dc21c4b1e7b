#include "codec/document_values.hpp"
#include "postmortem/postmortem.hpp"

namespace patroni::postmortem {
namespace {

using codec::array_of;
using codec::or_null;
using codec::server_text;

Value seconds_value(const std::optional<std::chrono::milliseconds>& time) {
    return time ? Value(std::chrono::duration<double>(*time).count()) : Value();
}

Value name_value(const std::optional<std::string>& name) {
    return name ? server_text(*name) : Value();
}

Value step_value(const Incident::Step& step) {
    return Value::object({{"time", to_iso(step.time)},
                          {"member", server_text(step.member)},
                          {"text", step.text},
                          {"file", server_text(step.file)},
                          {"line", static_cast<std::int64_t>(step.line)}});
}

Value incident_value(const Incident& incident) {
    return Value::object({{"began", to_iso(incident.began)},
                          {"cause", incident.cause},
                          {"other_causes", array_of(incident.other_causes)},
                          {"old_leader", name_value(incident.old_leader)},
                          {"new_leader", name_value(incident.new_leader)},
                          {"writes_down_seconds", seconds_value(incident.writes_down)},
                          {"estimate", incident.is_estimate},
                          {"ended", incident.has_ended},
                          {"two_primaries_seconds", seconds_value(incident.two_primaries)},
                          {"wal_discarded", or_null(incident.wal_discarded)},
                          {"explanation", incident.explanation},
                          {"data", incident.data},
                          {"prevention", array_of(incident.prevention)},
                          {"timeline", array_of(incident.timeline, step_value)},
                          {"summary", incident.summary},
                          {"leader_changed", or_null(incident.has_leader_changed)},
                          {"missing", array_of(incident.missing)}});
}

Value log_value(const LogCoverage& log) {
    return Value::object(
        {{"member", server_text(log.member)},
         {"program", log.program},
         {"level", or_null(log.level)},
         {"first", log.period ? Value(to_iso(log.period->begins)) : Value()},
         {"last", log.period ? Value(to_iso(log.period->ends)) : Value()},
         {"lines_not_understood", static_cast<std::int64_t>(log.lines_not_understood)}});
}

}  // namespace

Value postmortem_document(const PostmortemReport& report) {
    const auto& covered = report.covered;
    return Value::object({{"format", "patroni.postmortem/1"},
                          {"incidents", array_of(report.incidents, incident_value)},
                          {"members", array_of(report.members, &server_text)},
                          {"first_event", covered ? Value(to_iso(covered->begins)) : Value()},
                          {"last_event", covered ? Value(to_iso(covered->ends)) : Value()},
                          {"utc", report.is_utc},
                          {"notes", array_of(report.notes)},
                          {"not_read", array_of(report.unread)},
                          {"logs", array_of(report.logs, log_value)},
                          {"missing", array_of(report.missing)}});
}

}  // namespace patroni::postmortem
