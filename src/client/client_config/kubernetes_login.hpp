#pragma once

#include "client_config/environment.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>

#include <string>
#include <string_view>

namespace patroni::client_config {

struct KubernetesLogin {
    /// Empty for `default_context` if it exists, else the current context.
    std::string context = {};
    std::string default_context = {};
    bool prefers_pod = true;  ///< In a pod, use its service account instead of the kubeconfig.
};

/// Adds the API server and credentials to `seeds`, from the pod's service account or the
/// kubeconfig. Sets an empty namespace to theirs, or to "default". A pod's CA doesn't replace the
/// one in `seeds`. Errors are `config` or `unsupported`.
Result<void> log_in_to_kubernetes(const KubernetesLogin& login, const Environment& environment,
                                  Seeds& seeds);

/// `name_space` can be "*" for all. A context or $KUBECONFIG takes precedence over the pod's
/// service account.
Result<Seeds> kubernetes_seeds(std::string_view name_space, const std::string& context,
                               const Environment& environment);

/// `Seeds::from_url` in an environment. `context` is the default for URLs of Kubernetes.
Result<Seeds> seeds_from_url(std::string_view url, const Environment& environment,
                             const std::string& context = "");

}  // namespace patroni::client_config
