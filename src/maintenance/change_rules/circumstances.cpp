#include "change_rules/circumstances.hpp"

#include "advice/cluster_state.hpp"
#include "base/text.hpp"
#include "change_rules/fingerprint.hpp"

#include <utility>

namespace patroni::change_rules {
namespace {

constexpr std::size_t k_mark_digits = 8;

/// The warnings of the plan itself share one Finding::Kind. The faults of settings have no
/// WarningKind either: each is a risk of its own, so an approval covers only the same text.
Value kind_of(const Finding& finding, const WarningKinds& kinds) {
    if (finding.kind != Finding::Kind::plan) {
        return Value::Array{to_string(finding.kind), finding.risk};
    }
    const auto found = kinds.find(finding.message);
    return found != kinds.end() ? Value(std::to_underlying(found->second)) : Value(finding.message);
}

/// A long transaction comes and goes with the workload, so its warning only informs.
bool needs_approval(const Finding& finding) {
    return finding.severity != Finding::Severity::note && finding.risk != "old_transaction";
}

}  // namespace

Circumstances::Circumstances(const std::vector<Finding>& findings, const WarningKinds& kinds,
                             const std::optional<ClusterStatus>& status,
                             const std::vector<std::string>& members) {
    for (const Finding& finding : findings) {
        if (needs_approval(finding)) {
            add(Value::Array{kind_of(finding, kinds), finding.loses_data, finding.stops_cluster},
                "it has a new warning: " + finding.message);
        }
    }
    for (const std::string& name : members) {
        const MemberHealth* member = status ? status->find(name) : nullptr;
        if (member != nullptr && advice::is_responding(*member)) {
            const auto& started = member->postmaster_start_time;
            add(Value::Array{name, started ? started->iso() : ""},
                in_quotes(name) + " has been restarted or rebuilt since, or did not respond then");
        }
    }
}

void Circumstances::add(const Value& facts, std::string change) {
    changes_.emplace(fingerprint(facts).substr(0, k_mark_digits), std::move(change));
}

std::string Circumstances::marks() const {
    return joined(changes_, "", [](const auto& one) { return one.first; });
}

std::optional<std::string> Circumstances::find_new(std::string_view marks) const {
    auto unseen = changes_;
    for (std::size_t at = 0; at < marks.size(); at += k_mark_digits) {
        unseen.erase(std::string(marks.substr(at, k_mark_digits)));
    }
    return unseen.empty() ? std::nullopt : std::optional(unseen.begin()->second);
}

}  // namespace patroni::change_rules
