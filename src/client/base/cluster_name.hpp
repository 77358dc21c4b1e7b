#pragma once

#include <compare>
#include <optional>
#include <string>
#include <string_view>

namespace patroni {

/// The keys of a cluster are below /NAMESPACE/SCOPE/. With Citus (since Patroni 3.0.0) each group
/// is a cluster of its own, below /NAMESPACE/SCOPE/GROUP/.
struct ClusterName {
    std::string scope;
    std::optional<int> group;

    /// The reverse of `text`. A scope can have slashes too, so only a number is a group.
    static ClusterName parse(std::string_view text);

    /// "demo" or "demo/0".
    std::string text() const { return group ? scope + "/" + std::to_string(*group) : scope; }
    friend auto operator<=>(const ClusterName&, const ClusterName&) = default;
};

/// True if a user who writes `wanted` means this cluster: "demo" selects all of its Citus groups,
/// and "demo/1" only one. An empty name selects every cluster.
bool selects_cluster(std::string_view wanted, std::string_view cluster);

/// Returns nullopt unless the text is a Citus group. Patroni ignores those with leading zeros.
std::optional<int> group_number(std::string_view part);

}  // namespace patroni
