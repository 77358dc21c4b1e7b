#include "discovery/kubernetes_advice.hpp"

#include "base/text.hpp"

namespace patroni::discovery {
namespace {

std::string labels_text(const Seeds::KubernetesAccess& access) {
    return joined(access.labels, ",",
                  [](const auto& label) { return label.first + "=" + label.second; });
}

}  // namespace

std::string label_hint(const Seeds& seeds) {
    if (seeds.kind != Seeds::Kind::kubernetes || seeds.kubernetes.labels.empty()) {
        return "";
    }
    return "; the search used labels " + labels_text(seeds.kubernetes) + " and scope_label " +
           seeds.kubernetes.scope_label + ", which must be those of the members";
}

std::string missing_state_text(const Seeds& seeds, const Cluster& cluster) {
    const bool has_state = cluster.initialize || cluster.leader || !cluster.config.is_null();
    if (seeds.kind != Seeds::Kind::kubernetes || has_state) {
        return "";
    }
    const Seeds::KubernetesAccess& access = seeds.kubernetes;
    if (access.labels.empty()) {
        return "there are pods, but no object with the state of their cluster. Set labels, "
               "scope_label and use_endpoints as on the members";
    }
    const std::string searched = access.uses_endpoints ? "Endpoints object" : "ConfigMap";
    const std::string remedy = access.uses_endpoints ? "ConfigMaps, set use_endpoints: false"
                                                     : "Endpoints, set use_endpoints: true";
    return "there are pods, but no " + searched + " with the labels " + labels_text(access) +
           " has the state of their cluster. If the members use " + remedy;
}

}  // namespace patroni::discovery
