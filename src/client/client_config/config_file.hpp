#pragma once

#include "client_config/environment.hpp"

#include <patroni/types/result.hpp>

#include <optional>
#include <string>
#include <vector>

namespace patroni::client_config {

/// Finds the configuration file for patctl without -c: $PATRONICTL_CONFIG_FILE, `personal_file`,
/// the only YAML file in `/etc/patroni`, or `/etc/patroni.yml`. nullopt if there is none;
/// `looked_for` then lists the places. Error `config` if `/etc/patroni` has several files, which
/// can be different clusters.
Result<std::optional<std::string>> find_config_file(const Environment& environment,
                                                    std::vector<std::string>& looked_for);

/// The file itself, or the *.yml and *.yaml files of a directory, sorted by bytes as Patroni does.
/// Later files override earlier ones.
std::vector<std::string> config_files(const std::string& path);

}  // namespace patroni::client_config
