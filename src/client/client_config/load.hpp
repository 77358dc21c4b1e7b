#pragma once

#include "client_config/environment.hpp"
#include "client_config/settings.hpp"
#include "codec/yaml.hpp"

#include <patroni/types/result.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace patroni::client_config {

/// Command-line options. Missing ones default to the environment.
struct LoadOptions {
    std::optional<std::string> path = {};     ///< -c: a file, or a directory with several.
    std::optional<std::string> dcs_url = {};  ///< -d: the DCS; defaults to DCS_URL.
    bool insecure = false;                    ///< -k: the same as `ctl.insecure: true`.
};

/// Loads the configuration. Later sources override earlier ones:
///
/// 1. The file, or all files of a directory (`config_files`).
/// 2. The PATRONI_* variables. Without a file, PATRONI_CONFIGURATION replaces 1 and 2.
/// 3. Patroni's rules (client_config/effective.hpp).
/// 4. The options.
///
/// Without -c, patctl uses `find_config_file`, patronictl $PATRONICTL_CONFIG_FILE or
/// `personal_file`. If nothing is configured, patctl uses Kubernetes in a pod or with a kubeconfig.
///
/// Errors are `config`. patctl also reports what Patroni silently ignores. Messages for patronictl
/// match the original, because scripts can depend on them.
Result<Settings> load(const LoadOptions& options, const Environment& environment, Dialect dialect);

/// The names and contents of files.
using Texts = std::vector<std::pair<std::string, std::string>>;

/// Loads the configuration of a member on any host, as its Patroni does. `files` are those of
/// `path`.
Result<Configuration> load_member(const std::optional<std::string>& path, const Texts& files,
                                  const Environment& environment);

/// Loads the text of one file without variables. `file` is its name in messages.
Result<Settings> load_text(std::string_view text, const std::string& file, Dialect dialect);

/// Loads a part of another file that has Patroni's keys. The environment is used only for
/// Kubernetes.
Result<Settings> load_part(const Configuration& whole, const std::string& path,
                           const Environment& environment);

/// `is_file`: the document's lines are useful in messages.
Configuration with_places(codec::YamlDocument document, const std::string& source, bool is_file,
                          Dialect dialect);

}  // namespace patroni::client_config
