#include "console/actions/outage_causes.hpp"

#include "base/cluster_name.hpp"
#include "base/wall_now.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/fields.hpp"
#include "console/actions/hidden_paths.hpp"
#include "daemon_support/patctl_process.hpp"
#include "entry_points/runtime_impl.hpp"

#include <utility>

namespace console {
namespace {

using patroni::Value;
using patroni::codec::text_field;

/// Until then the old leader has usually logged why it stopped.
constexpr std::chrono::seconds k_delay{20};
constexpr std::chrono::seconds k_queue_interval{2};
constexpr std::chrono::seconds k_limit{60};
/// For the clocks of other hosts.
constexpr std::chrono::seconds k_margin{5};

/// With an obstacle to the failover, `other_causes` is the failure itself, not an alternative.
std::string causes_of(const Value& incident) {
    std::string text = text_field(incident, "cause");
    const char* separator = text.starts_with("no_failover") ? " after " : " or ";
    for (const Value& other : patroni::codec::list_field(incident, "other_causes")) {
        text += std::exchange(separator, " or ") + patroni::cluster_settings::scalar_text(other);
    }
    return text;
}

std::string explanation_of(const Value& incident) {
    std::string text;
    for (const Value& sentence : patroni::codec::list_field(incident, "missing")) {
        text += patroni::cluster_settings::scalar_text(sentence) + " ";
    }
    return text + text_field(incident, "explanation");
}

}  // namespace

const Value* find_incident(const Value& postmortem, const Event& outage) {
    const Outage& measured = *outage.facts.outage;
    for (const Value& incident : patroni::codec::list_field(postmortem, "incidents")) {
        const auto began = patroni::codec::time_field(incident, "began");
        const auto old_leader = patroni::codec::string_field(incident, "old_leader");
        if (began >= measured.began - k_margin && began <= outage.at + k_margin &&
            old_leader.value_or(measured.old_leader) == measured.old_leader &&
            text_field(incident, "cause") != "unknown") {
            return &incident;
        }
    }
    return nullptr;
}

OutageCauses::OutageCauses(patroni::Runtime& runtime, EventLog& events, Changes::Settings settings)
    : runtime_(runtime),
      events_(events),
      settings_(std::move(settings)),
      timer_(impl_of(runtime).context) {
    wait();
}

void OutageCauses::wait() {
    timer_.start(k_queue_interval, [this] { start_next(); });
}

void OutageCauses::start_next() {
    auto outage = events_.outages().pop_unexplained(patroni::wall_now() - k_delay);
    if (!outage || !settings_.sources.contains(outage->store)) {
        return wait();
    }
    std::vector<std::string> arguments = settings_.command("postmortem", outage->store);
    arguments.insert(
        arguments.end(),
        {"--since=" + patroni::to_iso(outage->facts.outage->began - k_limit), "--timeout=30",
         "--format=json", "--", patroni::ClusterName::parse(outage->cluster).scope});
    const auto run = patroni::daemon_support::run_patctl(
        impl_of(runtime_).context, std::move(arguments),
        [this, alive = std::weak_ptr(alive_), outage = *std::move(outage)](const auto& ended) {
            if (alive.expired()) {
                return;
            }
            for (const Value& document : ended.documents()) {
                if (const Value* incident = find_incident(document, outage)) {
                    events_.set_cause(outage, causes_of(*incident),
                                      without_paths(explanation_of(*incident)));
                }
            }
            start_next();
        },
        k_limit);
    if (!run) {
        wait();
    }
}

}  // namespace console
