#include "codec/pod_text.hpp"

#include "base/text.hpp"

namespace patroni::codec {

std::string pod_cause(const Pod& pod) {
    if (pod.fault == "NodeNotReady") {
        return "has a pod on the node " + shown_word(pod.node) + ", which is not ready";
    }
    std::string detail = escape_untrusted(trim(pod.detail), 400);
    if (detail.ends_with('.') && !detail.ends_with("...")) {
        detail.pop_back();
    }
    return (pod.fault == "NotReady" ? "has a pod that is not ready"
                                    : "has a pod in the state " + shown_word(pod.fault)) +
           (detail.empty() ? "" : ": " + detail);
}

std::string pod_remedy(const Pod& pod) {
    const std::string detail = to_lower(pod.detail);
    if (pod.fault == "NodeNotReady") {
        return "Bring the node back. If it is certainly off, delete the node, so that the pod can "
               "start elsewhere";
    }
    if (contains(detail, "no space left")) {
        return k_enlarge_volume;
    }
    if (pod.fault == "Evicted") {
        return "Raise the pod's request or limit for that resource. Delete the pod if it is not "
               "replaced";
    }
    if (pod.fault == "Terminating") {
        return "Wait for its replacement";
    }
    if (pod.last_end == "OOMKilled") {
        return k_add_memory;
    }
    if (!pod.last_end.empty() && pod.fault != "NotReady") {
        return "kubectl logs --previous shows the output of that run";
    }
    if (contains(detail, "volume")) {
        return "kubectl describe pvc shows the state of its volume";
    }
    if (pod.fault == "Pending" && pod.node.empty()) {
        return "Add or free a node that fits the pod, or lower its requests";
    }
    return "kubectl describe pod shows more";
}

std::string pod_problem(const Pod& pod) {
    return pod_cause(pod) + ". " + pod_remedy(pod);
}

}  // namespace patroni::codec
