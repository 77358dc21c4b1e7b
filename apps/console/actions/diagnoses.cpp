#include "console/actions/diagnoses.hpp"

#include "base/cluster_name.hpp"
#include "base/text.hpp"
#include "base/wall_now.hpp"
#include "codec/document_values.hpp"
#include "codec/fields.hpp"
#include "console/actions/hidden_paths.hpp"
#include "entry_points/runtime_impl.hpp"
#include "patctl/source/source.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace console {
namespace {

using patroni::Value;
using patroni::codec::list_field;
using patroni::codec::object_field;
using patroni::codec::text_field;
using patroni::daemon_support::PatctlResult;

/// Several users who look at the same cluster share a result.
constexpr std::chrono::seconds k_shared{5};
constexpr std::size_t k_max_runs = 4;
constexpr std::size_t k_max_results = 200;

Value item_without_paths(const Value& item, std::string_view key_prefix) {
    Value result = Value::object();
    for (const auto& [name, value] : *item.if_object()) {
        const std::string* text = value.if_string();
        result.set(name, text == nullptr ? value
                         : name == "command"
                             ? Value(without_paths(without_file_options(*text), key_prefix))
                             : Value(without_paths(*text, key_prefix)));
    }
    return result;
}

std::vector<Value> items(const Value& document, std::string_view field,
                         std::string_view key_prefix) {
    std::vector<Value> items;
    for (const Value& item : list_field(document, field)) {
        if (item.if_object() != nullptr) {
            items.push_back(item_without_paths(item, key_prefix));
        }
    }
    return items;
}

/// Returns why `patctl doctor` examined nothing; empty: it examined something.
std::string failure_of(const PatctlResult& run, const Value& document, std::chrono::seconds limit) {
    if (!run.exit_code) {
        return "The diagnosis did not end within " + std::to_string(limit.count()) + " s.";
    }
    if (text_field(document, "format") != "patroni.doctor/1") {
        return "The diagnosis failed: " +
               without_paths(patroni::without_userinfo(run.last_message())) + ".";
    }
    if (!list_field(document, "members").empty()) {
        return "";
    }
    for (const char* part : {"store", "scope"}) {
        if (const auto message = text_field(object_field(document, part), "message");
            !message.empty()) {
            return "Nothing was examined: " + without_paths(message) + ".";
        }
    }
    return "Nothing was examined, because the DCS cannot be read.";
}

}  // namespace

Diagnoses::Diagnoses(patroni::Runtime& runtime, Changes::Settings settings,
                     std::function<void(const std::string& path)> on_end,
                     std::chrono::seconds limit)
    : runtime_(runtime),
      settings_(std::move(settings)),
      on_end_(std::move(on_end)),
      limit_(limit) {}

const Diagnosis* Diagnoses::find(const Row& row) const {
    const auto found = diagnoses_.find(row.path());
    return found != diagnoses_.end() ? &found->second : nullptr;
}

/// Each of its four steps can take the timeout.
std::vector<std::string> Diagnoses::arguments_for(const Row& row) const {
    std::vector<std::string> arguments = settings_.command("doctor", row.store->name());
    const std::string cluster = row.cluster->name();
    arguments.insert(arguments.end(), {"--timeout=2", "--format=json", "--",
                                       patroni::ClusterName::parse(cluster).scope});
    return arguments;
}

void Diagnoses::start(const Row& row) {
    const auto now = patroni::wall_now();
    const Diagnosis* last = find(row);
    if (last != nullptr && (!last->ended || now - *last->ended < k_shared)) {
        return;
    }
    const auto running = std::ranges::count_if(
        diagnoses_, [](const auto& one) { return !one.second.ended.has_value(); });
    const std::string path = row.path();
    Diagnosis& diagnosis =
        diagnoses_[path] = {.began = now, .key_prefix = row.cluster->published().path};
    if (std::cmp_greater_equal(running, k_max_runs)) {
        diagnosis.ended = now;
        diagnosis.error = "Other clusters are being examined. Try again in a moment.";
        return drop_oldest();
    }
    const auto run = patroni::daemon_support::run_patctl(
        impl_of(runtime_).context, arguments_for(row),
        [this, alive = std::weak_ptr(alive_), path](const PatctlResult& ended) {
            if (!alive.expired()) {
                end(path, ended);
            }
        },
        limit_, {std::string(patctl::k_known_members) + "=" + row.known_members()});
    if (!run) {
        diagnosis.ended = now;
        diagnosis.error = "The diagnosis failed: " + run.error().message + ".";
    }
    drop_oldest();
}

void Diagnoses::end(const std::string& path, const PatctlResult& run) {
    Diagnosis& diagnosis = diagnoses_.at(path);
    const auto documents = run.documents();
    const Value document = documents.empty() ? Value() : documents.back();
    diagnosis.ended = patroni::wall_now();
    diagnosis.error = failure_of(run, document, limit_);
    diagnosis.findings = items(document, "findings", diagnosis.key_prefix);
    diagnosis.unexamined = items(document, "not_examined", diagnosis.key_prefix);
    on_end_(path);
}

/// Keeps those that are running.
void Diagnoses::drop_oldest() {
    if (diagnoses_.size() > k_max_results) {
        diagnoses_.erase(std::ranges::min_element(diagnoses_, {}, [](const auto& one) {
            return std::pair(!one.second.ended, one.second.began);
        }));
    }
}

Value diagnosis_document(const Row& row, const Diagnosis* diagnosis, bool is_operator) {
    const Diagnosis none;
    const Diagnosis& shown = diagnosis != nullptr ? *diagnosis : none;
    Value findings = Value::array();
    for (Value finding : shown.findings) {
        if (!is_operator) {
            finding.set("evidence", Value());
        }
        findings.push_back(std::move(finding));
    }
    using patroni::codec::or_null;
    return Value::object(
        {{"format", "patroni.diagnosis/1"},
         {"store", row.store->name()},
         {"scope", row.cluster->name()},
         {"began", diagnosis != nullptr ? Value(patroni::to_iso(shown.began)) : Value()},
         {"ended", or_null(shown.ended)},
         {"error", or_null(shown.error)},
         {"findings", std::move(findings)},
         {"not_examined", Value(shown.unexamined)}});
}

}  // namespace console
