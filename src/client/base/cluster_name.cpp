#include "base/cluster_name.hpp"

#include "base/text.hpp"

namespace patroni {

ClusterName ClusterName::parse(std::string_view text) {
    if (const std::size_t slash = text.rfind('/'); slash != std::string_view::npos) {
        if (const auto group = group_number(text.substr(slash + 1))) {
            return {std::string(text.substr(0, slash)), group};
        }
    }
    return {std::string(text), std::nullopt};
}

bool selects_cluster(std::string_view wanted, std::string_view cluster) {
    return wanted.empty() || cluster == wanted || ClusterName::parse(cluster).scope == wanted;
}

std::optional<int> group_number(std::string_view part) {
    const bool plain = part == "0" || !(part.starts_with('0') || part.starts_with('-'));
    return plain ? parse_integer<int>(part) : std::nullopt;
}

}  // namespace patroni
