#pragma once

#include "client_config/configuration.hpp"
#include "client_config/environment.hpp"

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::client_config {

/// kubectl's configuration: contexts, each with a cluster, a user and a namespace. If several files
/// have an entry with the same name, the first one is used.
class Kubeconfig {
public:
    /// Reads the files of KUBECONFIG, or `~/.kube/config`. Missing files are skipped. Error
    /// `config` if there is none, or one is not readable.
    static Result<Kubeconfig> read(const Environment& environment);

    bool has_context(std::string_view name) const { return entry("context", name).has_value(); }
    /// kubectl's default, or empty.
    std::string current_context() const;

    /// Adds the API server and the user's credentials to `seeds`. A namespace in `seeds` is kept.
    Result<void> log_in(const std::string& context, const Environment& environment,
                        Seeds& seeds) const;

private:
    /// `kind` is "cluster", "user" or "context".
    std::optional<Configuration> entry(const std::string& kind, std::string_view name) const;
    /// An advice for errors: "Choose one of: a, b".
    std::string choice_of_contexts() const;
    std::string file_names() const;
    Error missing_context(const std::string& context) const;
    Result<Configuration> part_of(const Configuration& context, const std::string& kind) const;

    std::vector<Configuration> files_;
};

/// Resolves a file name relative to the kubeconfig, not to the working directory.
std::string file_beside(const Configuration& entry, const std::string& file);

/// Adds the program that prints a token (`exec`, such as `aws eks get-token`) to `seeds`. Errors
/// have file and line, and the kubeconfig's hint if the program is not installed.
Result<void> read_exec_plugin(const Configuration& user, const Configuration& cluster,
                              const Environment& environment, Seeds& seeds);

}  // namespace patroni::client_config
