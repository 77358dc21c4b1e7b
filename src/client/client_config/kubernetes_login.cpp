#include "client_config/kubernetes_login.hpp"

#include "base/named_file.hpp"
#include "base/text.hpp"
#include "client_config/credential_origin.hpp"
#include "client_config/kubeconfig.hpp"
#include "codec/seeds_url.hpp"

#include <cstdint>
#include <filesystem>
#include <utility>

namespace patroni::client_config {
namespace {

/// Every pod has these variables, but not every pod has a token.
bool has_service_account(const Environment& environment) {
    std::error_code ignored;
    return environment.set("KUBERNETES_SERVICE_HOST") &&
           environment.set("KUBERNETES_SERVICE_PORT") &&
           std::filesystem::exists(environment.service_account + "/token", ignored) &&
           std::filesystem::exists(environment.service_account + "/ca.crt", ignored);
}

Result<void> log_in_as_pod(const Environment& environment, Seeds& seeds) {
    const std::string& folder = environment.service_account;
    const auto port = parse_integer<std::uint16_t>(*environment.set("KUBERNETES_SERVICE_PORT"));
    if (!port || *port == 0) {
        return Error{.kind = ErrorKind::config,
                     .message = "expected a port from 1 to 65535",
                     .endpoint = "KUBERNETES_SERVICE_PORT"};
    }
    seeds.endpoints = {Origin{true, {*environment.set("KUBERNETES_SERVICE_HOST"), *port}}};
    seeds.kubernetes.token_file = folder + "/token";
    seeds.kubernetes.login = "service account of this pod";
    seeds.kubernetes.login_place = folder;
    if (seeds.tls.ca_file.empty() && seeds.tls.ca_directory.empty()) {
        seeds.tls.ca_file = folder + "/ca.crt";
    }
    if (seeds.name_space.empty()) {
        const auto text = read_named_file(folder + "/namespace");
        seeds.name_space = text ? trim(*text) : std::string_view();
    }
    return {};
}

Result<void> log_in_by_kubeconfig(const KubernetesLogin& login, const Environment& environment,
                                  Seeds& seeds) {
    const auto kubeconfig = Kubeconfig::read(environment);
    if (!kubeconfig) {
        return kubeconfig.error();
    }
    const bool has_usual =
        !login.default_context.empty() && kubeconfig->has_context(login.default_context);
    return kubeconfig->log_in(!login.context.empty() ? login.context
                              : has_usual            ? login.default_context
                                                     : kubeconfig->current_context(),
                              environment, seeds);
}

}  // namespace

Result<void> log_in_to_kubernetes(const KubernetesLogin& login, const Environment& environment,
                                  Seeds& seeds) {
    auto done = login.prefers_pod && has_service_account(environment)
                    ? log_in_as_pod(environment, seeds)
                    : log_in_by_kubeconfig(login, environment, seeds);
    if (done && seeds.name_space.empty()) {
        seeds.name_space = "default";
    }
    return done;
}

Result<Seeds> kubernetes_seeds(std::string_view name_space, const std::string& context,
                               const Environment& environment) {
    Seeds seeds;
    seeds.kind = Seeds::Kind::kubernetes;
    seeds.name_space = name_space;
    const bool prefers_pod = context.empty() && !environment.set("KUBECONFIG");
    auto done =
        log_in_to_kubernetes({.context = context, .prefers_pod = prefers_pod}, environment, seeds);
    if (!done) {
        return std::move(done).error();
    }
    if (!seeds.token.empty()) {
        const std::string files = seeds.kubernetes.kubeconfig;
        set_credential_origin(seeds, files.substr(0, files.find(':')),
                              [used = seeds.kubernetes.context, environment](const std::string&) {
                                  return kubernetes_seeds("", used, environment);
                              });
    }
    return seeds;
}

Result<Seeds> seeds_from_url(std::string_view url, const Environment& environment,
                             const std::string& context) {
    constexpr std::string_view k_scheme = "kubernetes://";
    if (!url.starts_with(k_scheme)) {
        return parse_seeds_url(url);
    }
    // Names of contexts can have slashes, namespaces cannot.
    constexpr std::string_view k_through = "?through-api-server";
    std::string_view place = url.substr(k_scheme.size());
    const bool is_through = place.ends_with(k_through);
    place.remove_suffix(is_through ? k_through.size() : 0);
    const auto slash = place.rfind('/');
    if (slash == std::string_view::npos || slash + 1 == place.size()) {
        return Error{.kind = ErrorKind::config,
                     .message = "expected kubernetes://[CONTEXT]/NAMESPACE[?through-api-server]"};
    }
    auto seeds =
        kubernetes_seeds(place.substr(slash + 1),
                         slash == 0 ? context : std::string(place.substr(0, slash)), environment);
    if (seeds) {
        seeds->kubernetes.through_api_server = is_through;
    }
    return seeds;
}

}  // namespace patroni::client_config

namespace patroni {

Result<Seeds> Seeds::from_url(std::string_view url) {
    return client_config::seeds_from_url(url, client_config::Environment::of_process());
}

}  // namespace patroni
