#include "codec/document_values.hpp"
#include "codec/fields.hpp"
#include "console/api/api_documents.hpp"
#include "console/history/events.hpp"

namespace console {
namespace {

using patroni::Severity;
using patroni::to_iso;
using patroni::Value;
using patroni::Verdict;
using patroni::WallTime;
using patroni::codec::array_of;
using patroni::codec::flag_field;
using patroni::codec::list_field;
using patroni::codec::natural_field;
using patroni::codec::or_null;
using patroni::codec::string_field;
using patroni::codec::text_field;

Value counts_document(const FleetView::Counts& counts) {
    Value document = Value::object();
    for (const auto& [word, count] : counts) {
        document.set(word, std::uint64_t{count});
    }
    return document;
}

Value store_document(const StoreLine& store) {
    return Value::object(
        {{"name", store.name},
         {"source", store.source},
         {"revision", store.revision},
         {"connected", store.outage.empty()},
         {"current", store.is_current},
         {"silence", or_null(store.outage)},
         {"silent_since", store.outage.empty() ? Value() : Value(to_iso(store.outage_since))},
         {"lost_hosts", array_of(store.lost_hosts)},
         {"without_writes", std::uint64_t{store.without_writes}},
         {"clusters",
          array_of(store.clusters, [](Urgency urgency) { return Value(to_string(urgency)); })}});
}

std::string text_of(const Value& value) {
    return value.if_string() != nullptr ? *value.if_string() : "";
}

std::optional<std::uint64_t> number_of(const Value& value) {
    return value.if_int() != nullptr && *value.if_int() >= 0
               ? std::optional(static_cast<std::uint64_t>(*value.if_int()))
               : std::nullopt;
}

FleetView::Counts read_counts(const Value& document, std::string_view field) {
    FleetView::Counts counts;
    const Value object = patroni::codec::object_field(document, field);
    if (object.if_object() != nullptr) {
        for (const auto& [word, count] : *object.if_object()) {
            counts[word] = number_of(count).value_or(0);
        }
    }
    return counts;
}

StoreLine read_store(const Value& document) {
    StoreLine store{
        .name = text_field(document, "name"),
        .source = text_field(document, "source"),
        .revision = natural_field(document, "revision").value_or(0),
        .is_current = flag_field(document, "current"),
        .outage = text_field(document, "silence"),
        .outage_since = patroni::codec::time_field(document, "silent_since").value_or(WallTime())};
    store.without_writes = natural_field(document, "without_writes").value_or(0);
    for (const Value& host : list_field(document, "lost_hosts")) {
        store.lost_hosts.push_back(text_of(host));
    }
    for (const Value& urgency : list_field(document, "clusters")) {
        store.clusters.push_back(urgency_from(text_of(urgency)));
    }
    return store;
}

std::optional<Verdict> read_verdict(const std::optional<std::string>& word) {
    if (!word) {
        return std::nullopt;
    }
    for (const Verdict one : {Verdict::ok, Verdict::degraded, Verdict::no_leader, Verdict::split}) {
        if (to_string(one) == *word) {
            return one;
        }
    }
    return Verdict::unknown;
}

ClusterLine read_line(const Value& document) {
    ClusterLine line;
    line.store = text_field(document, "store");
    line.scope = text_field(document, "scope");
    if (const auto group = natural_field(document, "group")) {
        line.group = static_cast<int>(*group);
    }
    line.url = text_field(document, "url");
    line.urgency = urgency_from(text_field(document, "urgency"));
    line.verdict = read_verdict(string_field(document, "verdict"));
    line.leader = string_field(document, "leader");
    line.member_count = natural_field(document, "members").value_or(0);
    line.healthy = natural_field(document, "healthy").value_or(0);
    for (const Value& sign : list_field(document, "signs")) {
        line.signs.emplace_back(text_field(sign, "member"), sign_from(text_field(sign, "sign")));
    }
    for (const Value& candidate : list_field(document, "candidates")) {
        line.candidates.push_back(text_of(candidate));
    }
    line.lag = natural_field(document, "lag_bytes");
    for (const Value& lag : list_field(document, "lags")) {
        line.lags.push_back(number_of(lag));
    }
    for (const Value& problem : list_field(document, "problems")) {
        line.problems.push_back(
            {text_field(problem, "kind"), text_field(problem, "member"),
             text_field(problem, "text"),
             text_field(problem, "severity") == "critical" ? Severity::critical : Severity::warning,
             flag_field(problem, "open"),
             patroni::codec::time_field(problem, "since").value_or(WallTime()),
             text_field(problem, "summary")});
    }
    if (const Value* paused = document.find("paused"); paused != nullptr && !paused->is_null()) {
        line.paused = flag_field(document, "paused");
    }
    line.advice = text_field(document, "advice");
    line.writes_down_since = patroni::codec::time_field(document, "writes_down_since");
    line.as_of = patroni::codec::time_field(document, "as_of");
    return line;
}

}  // namespace

Value line_document(const ClusterLine& line) {
    return Value::object(
        {{"store", line.store},
         {"scope", line.scope},
         {"group", or_null(line.group)},
         {"url", line.url},
         {"verdict", line.verdict ? Value(to_string(*line.verdict)) : Value()},
         {"urgency", to_string(line.urgency)},
         {"needs_somebody", line.urgency == Urgency::critical},
         {"leader", or_null(line.leader)},
         {"members", std::uint64_t{line.member_count}},
         {"healthy", std::uint64_t{line.healthy}},
         {"signs", array_of(line.signs,
                            [](const auto& one) {
                                return Value::object(
                                    {{"member", one.first}, {"sign", to_string(one.second)}});
                            })},
         {"candidates", array_of(line.candidates)},
         {"lag_bytes", or_null(line.lag)},
         {"lags", array_of(line.lags, [](const auto& lag) { return or_null(lag); })},
         {"problems", array_of(line.problems,
                               [](const ProblemLine& problem) {
                                   return Value::object({{"kind", problem.kind},
                                                         {"severity", to_string(problem.severity)},
                                                         {"member", or_null(problem.member)},
                                                         {"open", problem.is_open},
                                                         {"since", to_iso(problem.since)},
                                                         {"text", problem.text},
                                                         {"summary", problem.summary}});
                               })},
         {"paused", or_null(line.paused)},
         {"advice", or_null(line.advice)},
         {"writes_down_since", or_null(line.writes_down_since)},
         {"as_of", or_null(line.as_of)}});
}

Value fleet_document(const FleetView& fleet, std::size_t offset) {
    Value clusters = Value::array();
    for (std::size_t i = offset; i < fleet.clusters.size(); ++i) {
        clusters.push_back(line_document(fleet.clusters[i]));
    }
    Value document = Value::object({{"format", k_fleet_format},
                                    {"stores", array_of(fleet.stores, store_document)},
                                    {"counts", counts_document(fleet.verdicts)},
                                    {"urgent_problems", counts_document(fleet.first_problems)},
                                    {"open_problems", counts_document(fleet.problems)},
                                    {"critical_problems", array_of(fleet.critical)}});
    for (const auto& [field, counter] : k_fleet_counters) {
        document.set(field, std::uint64_t{fleet.*counter});
    }
    document.set("warnings", array_of(fleet.warnings));
    document.set("problem_words", array_of(problem_kinds()));
    document.set("total", std::uint64_t{fleet.total});
    document.set("clusters", std::move(clusters));
    return document;
}

FleetView read_fleet_document(const Value& document) {
    FleetView fleet;
    for (const Value& store : list_field(document, "stores")) {
        fleet.stores.push_back(read_store(store));
    }
    for (const Value& cluster : list_field(document, "clusters")) {
        fleet.clusters.push_back(read_line(cluster));
    }
    fleet.total = natural_field(document, "total").value_or(0);
    fleet.verdicts = read_counts(document, "counts");
    fleet.first_problems = read_counts(document, "urgent_problems");
    fleet.problems = read_counts(document, "open_problems");
    for (const Value& word : list_field(document, "critical_problems")) {
        fleet.critical.insert(text_of(word));
    }
    for (const Value& warning : list_field(document, "warnings")) {
        fleet.warnings.insert(text_of(warning));
    }
    for (const auto& [field, counter] : k_fleet_counters) {
        fleet.*counter = natural_field(document, field).value_or(0);
    }
    return fleet;
}

}  // namespace console
