#include "client_config/kubernetes_login.hpp"
#include "client_config/store_sections.hpp"

#include <algorithm>
#include <iterator>
#include <vector>

namespace patroni::client_config {
namespace {

constexpr std::string_view k_kubernetes_keys[] = {
    "namespace", "labels", "scope_label", "use_endpoints", "context", "cacert",
    // Only for members.
    "role_label", "leader_label_value", "follower_label_value", "standby_leader_label_value",
    "tmp_role_label", "bootstrap_labels", "pod_ip", "ports", "bypass_api_service",
    "retriable_http_codes"};

}  // namespace

void read_kubernetes(Section& section, StoreSettings& settings) {
    Seeds& seeds = settings.seeds;
    seeds.kind = Seeds::Kind::kubernetes;
    seeds.name_space = section.text("namespace");
    if (seeds.name_space.empty()) {
        seeds.name_space = "default";
    }
    // Patroni would request objects of "//service//", which never exist.
    if (seeds.name_space.find('/') != std::string::npos) {
        section.fail("namespace",
                     "expected a Kubernetes namespace, which has no slashes. A top-level "
                     "'namespace' also applies here");
    }
    seeds.kubernetes.labels = section.map("labels");
    if (seeds.kubernetes.labels.empty()) {
        section.fail(
            section.has("labels") ? "labels" : "",
            "expected 'labels', those of Patroni's objects, such as {application: patroni}");
    }
    if (auto label = section.text("scope_label"); !label.empty()) {
        seeds.kubernetes.scope_label = std::move(label);
    }
    seeds.kubernetes.uses_endpoints = section.flag("use_endpoints", false);
    section.read_ca("cacert", seeds.tls);
    // Spilo copies the variables of Kubernetes there, such as KUBERNETES_SERVICE_HOST.
    std::vector<std::string_view> known(std::begin(k_kubernetes_keys), std::end(k_kubernetes_keys));
    for (const std::string_view key : section.keys()) {
        if (key == "port" || key.starts_with("port_") || key.starts_with("service_")) {
            known.push_back(key);
        }
    }
    std::ranges::move(section.unknown_keys(known), std::back_inserter(settings.warnings));
}

void read_kubernetes_login(Section& section, const Environment& environment, Seeds& seeds) {
    const std::string context = section.text("context");
    // Patroni always uses its pod's service account and ignores `context`. patctl respects it.
    const KubernetesLogin login{
        .context = context,
        .default_context = "kind-kind",  // Patroni's default.
        .prefers_pod = context.empty() || section.dialect() == Dialect::patronictl};
    if (auto done = log_in_to_kubernetes(login, environment, seeds); !done) {
        section.fail(context.empty() ? "" : "context", to_line(done.error()), done.error().kind);
    }
}

}  // namespace patroni::client_config
