#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::client_config {

/// Variables and system directories. Tests replace them.
struct Environment {
    std::function<std::optional<std::string>(const std::string& name)> variable =
        [](const std::string&) { return std::nullopt; };
    std::function<std::vector<std::string>()> names = [] { return std::vector<std::string>(); };
    std::string etc = "/etc";
    /// The credentials of a Kubernetes pod.
    std::string service_account = "/var/run/secrets/kubernetes.io/serviceaccount";

    static Environment of_process();

    /// Returns nullopt for an empty variable too: Patroni ignores most of them.
    std::optional<std::string> set(std::string_view name) const;
    /// patronictl's default: `$XDG_CONFIG_HOME/patroni/patronictl.yaml`, where the directory
    /// defaults to `~/.config`. The file may not exist.
    std::string personal_file() const;
};

}  // namespace patroni::client_config
