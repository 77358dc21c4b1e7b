// Other processes still remember a cluster that one has forgotten, and keep saving it. So the cache
// records when it was forgotten. That record has a file of its own, which no such save replaces.
#pragma once

#include "roster/merge.hpp"

#include <patroni/seeds.hpp>

#include <filesystem>
#include <string>

namespace patroni::client_config {

/// All scopes of a source share one record in `directory`.
roster::ForgottenClusters load_forgotten_clusters(const std::filesystem::path& directory,
                                                  const Seeds& source);

/// Ignores errors of the file system.
void save_forgotten_cluster(const std::filesystem::path& directory, const Seeds& source,
                            const std::string& scope);

}  // namespace patroni::client_config
