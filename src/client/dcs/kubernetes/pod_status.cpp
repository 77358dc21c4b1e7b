#include "dcs/kubernetes/pod_status.hpp"

#include "base/text.hpp"
#include "codec/fields.hpp"
#include "dcs/kubernetes/object_table.hpp"

#include <algorithm>
#include <array>

namespace patroni::dcs::kubernetes {
namespace {

using codec::list_field;
using codec::object_field;
using codec::text_field;

/// Returns the item whose `key` has this text, or null.
Value item_with(const Value::Array& items, std::string_view key, std::string_view text) {
    const auto found =
        std::ranges::find(items, text, [key](const Value& item) { return text_field(item, key); });
    return found == items.end() ? Value() : *found;
}

/// The names are those of PGO, Spilo and StackGres.
std::string patronis_container(const Value& object) {
    const Value spec = object_field(object, "spec");
    const auto& containers = list_field(spec, "containers");
    const std::string preferred =
        text_field(object_field(object_field(object, "metadata"), "annotations"),
                   "kubectl.kubernetes.io/default-container");
    for (const std::string_view name :
         std::array<std::string_view, 4>{"patroni", "database", "postgres", preferred}) {
        if (!item_with(containers, "name", name).is_null()) {
            return std::string(name);
        }
    }
    return containers.empty() ? std::string() : text_field(containers.front(), "name");
}

/// A container that has ended can still wait for its next run.
Value last_end_of(const Value& container) {
    const Value ended = object_field(object_field(container, "state"), "terminated");
    return ended.is_null() ? object_field(object_field(container, "lastState"), "terminated")
                           : ended;
}

void set_last_end(const Value& container, Pod& pod) {
    const Value ended = last_end_of(container);
    pod.last_end = text_field(ended, "reason");
    const auto at = codec::timestamp_field(ended, "finishedAt");
    pod.last_ended_at = at ? at->time : std::nullopt;
}

/// Returns false if the container runs, or has done its work as an init container.
bool set_container_fault(const Value& container, bool is_init, Pod& pod) {
    const Value state = object_field(container, "state");
    const Value waiting = object_field(state, "waiting");
    const Value ended = last_end_of(container);
    const auto code = codec::int_field(ended, "exitCode").value_or(0);
    if (waiting.is_null() && (state.find("terminated") == nullptr || (is_init && code == 0))) {
        return false;
    }
    set_last_end(container, pod);
    pod.fault = waiting.is_null() ? pod.last_end : text_field(waiting, "reason");
    pod.detail = text_field(waiting, "message");
    if (!ended.is_null() && (waiting.is_null() || pod.fault == "CrashLoopBackOff")) {
        const std::string message(trim(text_field(ended, "message")));
        pod.detail = "container " + text_field(container, "name") + " ended with " + pod.last_end +
                     ", exit code " + std::to_string(code) +
                     (message.empty() ? "" : ": " + message.substr(message.rfind('\n') + 1));
    }
    return !pod.fault.empty();
}

/// The node controller marks only the pod. Its containers keep the state that the node last sent.
bool is_on_lost_node(const Value& status) {
    const Value ready = item_with(list_field(status, "conditions"), "type", "Ready");
    const auto& containers = list_field(status, "containerStatuses");
    const std::string reason = text_field(ready, "reason");
    return !ready.is_null() && text_field(ready, "status") != "True" &&
           (reason == "NodeNotReady" || (reason.empty() && !containers.empty() &&
                                         std::ranges::all_of(containers, [](const Value& one) {
                                             return codec::flag_field(one, "ready");
                                         })));
}

void set_fault(const Value& object, const Value& status, const Value& own, Pod& pod) {
    const auto set = [&pod](std::string fault, std::string detail) {
        pod.fault = std::move(fault);
        pod.detail = std::move(detail);
    };
    const auto& conditions = list_field(status, "conditions");
    const Value scheduled = item_with(conditions, "type", "PodScheduled");
    const Value ready = item_with(conditions, "type", "Ready");
    const std::string phase = text_field(status, "phase");
    const auto has_fault = [&](std::string_view list, bool is_init) {
        return std::ranges::any_of(list_field(status, list), [&](const Value& container) {
            return set_container_fault(container, is_init, pod);
        });
    };
    if (is_on_lost_node(status) || text_field(status, "reason") == "NodeLost") {
        pod.is_running.reset();
        return set("NodeNotReady", "");
    }
    if (const std::string reason = text_field(status, "reason"); !reason.empty()) {
        return set(reason, text_field(status, "message"));
    }
    if (text_field(scheduled, "status") == "False") {
        return set("Pending", text_field(scheduled, "message"));
    }
    if (const Value metadata = object_field(object, "metadata");
        metadata.find("deletionTimestamp") != nullptr) {
        return set("Terminating",
                   text_field(item_with(conditions, "type", "DisruptionTarget"), "message"));
    }
    if (has_fault("initContainerStatuses", true) || set_container_fault(own, false, pod) ||
        has_fault("containerStatuses", false)) {
        return;
    }
    if (!phase.empty() && phase != "Running") {
        set(phase, "");
    } else if (text_field(ready, "status") == "False") {
        set("NotReady", text_field(ready, "message"));
    }
}

/// The labels of Zalando's and Crunchy's operators, and Patroni's default.
std::string role_label_of(const Value& object) {
    const Value labels = object_field(object_field(object, "metadata"), "labels");
    for (const char* name : {"spilo-role", "postgres-operator.crunchydata.com/role", "role"}) {
        if (const std::string value = text_field(labels, name); !value.empty()) {
            return name + ("=" + value);
        }
    }
    return {};
}

}  // namespace

Pod pod_of(const Value& object) {
    const Value status = object_field(object, "status");
    const auto cell = [&](std::string_view column, const std::string& fallback) {
        const std::string text = cell_of(object, column);
        return text.empty() ? fallback : text;
    };
    const std::string phase = text_field(status, "phase");
    Pod pod{.ip = cell("IP", text_field(status, "podIP")),
            .node = cell("Node", text_field(object_field(object, "spec"), "nodeName")),
            .state = cell("Status", phase),
            .ready = cell("Ready", ""),
            .restarts = cell("Restarts", ""),
            .container = patronis_container(object),
            .role_label = role_label_of(object)};
    const Value own = item_with(list_field(status, "containerStatuses"), "name", pod.container);
    const Value state = object_field(own, "state");
    pod.is_running = (phase.empty() || phase == "Running") &&
                     (own.is_null() || state.find("running") != nullptr);
    if (phase == "Failed" || phase == "Succeeded") {
        pod.ip.clear();  // The status keeps the address, although another pod can get it.
    }
    set_last_end(own, pod);
    set_fault(object, status, own, pod);
    return pod;
}

bool needs_events(const Pod& pod) {
    return pod.detail.empty() && (pod.fault == "Pending" || pod.fault == "ContainerCreating" ||
                                  pod.fault == "PodInitializing");
}

std::string latest_event(const Value& events) {
    const auto& items = list_field(events, "items");
    const auto latest = std::ranges::max_element(items, {}, [](const Value& event) {
        return std::max(text_field(event, "lastTimestamp"), text_field(event, "eventTime"));
    });
    return latest == items.end()
               ? std::string()
               : text_field(*latest, "reason") + ": " + text_field(*latest, "message");
}

}  // namespace patroni::dcs::kubernetes
