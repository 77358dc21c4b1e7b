#include "console/api/api_documents.hpp"

#include "advice/status_document.hpp"
#include "base/wall_now.hpp"
#include "codec/document_values.hpp"
#include "codec/documents.hpp"
#include "codec/fields.hpp"
#include "console/actions/hidden_paths.hpp"
#include "console/fleet/advice.hpp"

#include <algorithm>

namespace console {

using patroni::to_iso;
using patroni::Value;
using patroni::codec::or_null;
using patroni::codec::text_field;

Value cluster_document(const Row& row) {
    Value document = Value::object({{"format", "patroni.cluster/1"}});
    const Value summary = line_document(
        line_of({row.store, row.cluster, urgency_of(*row.cluster, Silenced::left_out)}));
    for (const auto& [name, value] : *summary.if_object()) {
        document.set(name, value);
    }
    patroni::StatusReport report;
    report.source = row.store->source();
    report.clusters.push_back(row.cluster->status());
    report.observed_at = row.cluster->checked_at().value_or(patroni::WallTime{});
    document.set("status", patroni::advice::status_document(report));
    document.set(
        "next_steps", patroni::codec::array_of(next_steps(row), [](const Step& step) {
            return Value::object(
                {{"text", step.text}, {"command", or_null(without_file_options(step.command))}});
        }));
    return document;
}

Value outages_document(const Row& row, std::span<const Event> outages, bool is_operator) {
    const auto seconds_or_null = [](std::optional<std::chrono::milliseconds> time) {
        return time ? Value(seconds_of(*time)) : Value();
    };
    Value list = Value::array();
    for (auto event = outages.rbegin(); event != outages.rend(); ++event) {
        const Outage& outage = *event->facts.outage;
        list.push_back(
            Value::object({{"began", to_iso(outage.began)},
                           {"seconds", seconds_or_null(outage.length)},
                           {"at_least_seconds", seconds_of(outage.limits.at_least)},
                           {"at_most_seconds", seconds_or_null(outage.limits.at_most)},
                           {"estimate", outage.is_estimate},
                           {"unconfirmed", outage.is_unconfirmed},
                           {"old_leader", or_null(outage.old_leader)},
                           {"new_leader", event->member},
                           {"planned", or_null(outage.is_planned)},
                           {"cause", or_null(event->facts.cause)},
                           {"explanation", is_operator ? or_null(event->facts.reason) : Value()}}));
    }
    const auto month_row = [](const MonthTotal& total) {
        return Value::object({{"month", total.month},
                              {"outages", std::uint64_t{total.count}},
                              {"unmeasured", std::uint64_t{total.unmeasured}},
                              {"seconds", seconds_of(total.length)},
                              {"planned_seconds", seconds_of(total.planned_length)},
                              {"unconfirmed_seconds", seconds_of(total.unconfirmed_length)}});
    };
    return Value::object({{"format", "patroni.outages/1"},
                          {"store", row.store->name()},
                          {"scope", row.cluster->name()},
                          {"outages", std::move(list)},
                          {"months", patroni::codec::array_of(month_totals(outages), month_row)}});
}

Value silences_document(const FleetMonitor& fleet) {
    Value list = Value::array();
    for (const Row& row : fleet.rows()) {
        for (const PlannedWork& work : row.cluster->planned_work(patroni::wall_now())) {
            list.push_back(Value::object({{"store", row.store->name()},
                                          {"scope", row.cluster->name()},
                                          {"member", or_null(work.member)},
                                          {"until", to_iso(work.until)},
                                          {"who", work.user},
                                          {"reason", or_null(work.reason)}}));
        }
    }
    return Value::object({{"format", "patroni.silences/1"}, {"silences", std::move(list)}});
}

Value events_document(const std::vector<Event>& events, const std::string& next) {
    Value list = Value::array();
    for (const Event& event : events) {
        list.push_back(Value::object(
            {{"id", event.id},
             {"at", to_iso(event.at)},
             {"ended", or_null(event.ended)},
             {"store", event.store},
             {"scope", or_null(event.cluster)},
             {"kind", event.kind},
             {"member", or_null(event.member)},
             {"severity", event.is_critical ? "critical" : "warning"},
             {"detail", event.text},
             {"outage_began",
              event.facts.outage ? Value(to_iso(event.facts.outage->began)) : Value()}}));
    }
    return Value::object(
        {{"format", k_events_format}, {"events", std::move(list)}, {"next", or_null(next)}});
}

std::vector<Event> read_events_document(const Value& document) {
    std::vector<Event> events;
    for (const Value& one : patroni::codec::list_field(document, "events")) {
        Event event{.id = patroni::codec::natural_field(one, "id").value_or(0),
                    .at = patroni::codec::time_field(one, "at").value_or(patroni::WallTime()),
                    .ended = patroni::codec::time_field(one, "ended"),
                    .store = text_field(one, "store"),
                    .cluster = text_field(one, "scope"),
                    .kind = text_field(one, "kind"),
                    .member = text_field(one, "member"),
                    .is_critical = text_field(one, "severity") == "critical"};
        event.text = text_field(one, "detail");
        if (const auto began = patroni::codec::time_field(one, "outage_began")) {
            event.facts.outage = {.began = *began};
        }
        events.push_back(std::move(event));
    }
    return events;
}

Value change_document(const Change& change) {
    Value document = Value::object({{"format", "patroni.plan/1"},
                                    {"id", change.id},
                                    {"action", change.kind->command},
                                    {"store", change.store},
                                    {"scope", change.cluster},
                                    {"member", or_null(change.member)},
                                    {"command", change.command},
                                    {"steps", change.ended ? change.steps : change.plan},
                                    {"refusal", or_null(change.refusal)},
                                    {"valid_until", to_iso(change.valid_until())}});
    document.set("operation",
                 !change.began
                     ? Value()
                     : Value::object({{"who", change.user},
                                      {"began", to_iso(*change.began)},
                                      {"ended", or_null(change.ended)},
                                      {"told", change.messages},
                                      {"outcome", change.ended ? Value(change.outcome) : Value()},
                                      {"message", change.ended ? Value(change.result) : Value()}}));
    return document;
}

Value targets_document(const FleetMonitor& fleet) {
    Value targets = Value::array();
    for (const auto& store : fleet.stores()) {
        for (const auto& [name, cluster] : store->clusters()) {
            for (const bool tls : {false, true}) {
                Value addresses = Value::array();
                for (const auto& member : cluster->members()) {
                    if (member.api && member.api->tls == tls) {
                        addresses.push_back(member.api->address.text());
                    }
                }
                if (addresses.if_array()->empty()) {
                    continue;
                }
                Value labels =
                    Value::object({{"scope", cluster->name()}, {"store", store->name()}});
                if (tls) {
                    labels.set("__scheme__", "https");
                }
                targets.push_back(Value::object(
                    {{"targets", std::move(addresses)}, {"labels", std::move(labels)}}));
            }
        }
    }
    return targets;
}

}  // namespace console
