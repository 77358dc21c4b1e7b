#pragma once

#include <patroni/seeds.hpp>
#include <patroni/types/result.hpp>

#include <string_view>

namespace patroni {

/// `Seeds::from_url` except for Kubernetes, which also needs files
/// (client_config/kubernetes_login.hpp).
Result<Seeds> parse_seeds_url(std::string_view url);

/// True for a URL or HOST:PORT on a command line. No command or cluster has such a name.
bool looks_like_source(std::string_view word);

/// True for several Kubernetes namespaces: "a,b", or "*" for all. Their clusters have names such as
/// "demo@a".
bool is_namespace_list(std::string_view name_space) noexcept;

/// Sets the namespace of a Kubernetes cluster with a name such as "demo@apps".
void set_namespace_from_scope(Seeds& seeds, std::string_view scope);

}  // namespace patroni
