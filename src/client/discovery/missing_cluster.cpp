#include "discovery/missing_cluster.hpp"

#include "base/closest.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <string_view>
#include <vector>

namespace patroni::discovery {

std::string missing_cluster_hint(const std::string& wanted, const Discovery& all) {
    constexpr std::size_t k_max_names = 10;
    if (all.clusters.empty()) {
        return "; the namespace has no cluster";
    }
    std::vector<std::string_view> names;
    for (const auto& [name, cluster] : all.clusters) {
        if (cluster.find(wanted) != nullptr) {
            return "; " + in_quotes(wanted) + " is a member of the cluster " + in_quotes(name);
        }
        names.push_back(name);
    }
    if (const auto similar = closest(wanted, names); !similar.empty()) {
        return "; did you mean " + in_quotes(similar) + "?";
    }
    const std::size_t more = names.size() - std::min(names.size(), k_max_names);
    names.resize(names.size() - more);
    return "; the namespace has " +
           joined(names, ", ", [](std::string_view name) { return in_quotes(name); }) +
           (more > 0 ? " and " + std::to_string(more) + " more" : "");
}

}  // namespace patroni::discovery
