#include "discovery/cluster_keys.hpp"

#include "base/text.hpp"

#include <algorithm>

namespace patroni::discovery {

std::string dcs_prefix(std::string_view name_space, std::string_view scope) {
    // As Patroni does, several slashes count as one.
    std::string prefix = "/";
    const auto append = [&prefix](std::string_view text) {
        for (const char c : text) {
            if (c != '/' || prefix.back() != '/') {
                prefix += c;
            }
        }
        if (prefix.back() != '/') {
            prefix += '/';
        }
    };
    append(name_space);
    append(scope);
    return prefix;
}

std::optional<LocatedKey> locate(std::string_view key, std::string_view prefix,
                                 const std::string& only_scope) {
    if (!key.starts_with(prefix)) {
        return std::nullopt;
    }
    LocatedKey found{{only_scope, std::nullopt}, key.substr(prefix.size())};
    std::string_view& relative = found.relative;
    // With the prefix of a namespace, the key begins with the scope.
    if (only_scope.empty()) {
        const auto slash = relative.find('/');
        if (slash == std::string_view::npos) {
            return std::nullopt;
        }
        found.cluster.scope = std::string(relative.substr(0, slash));
        relative.remove_prefix(slash + 1);
    }
    const auto slash = relative.find('/');
    // A number after the scope is a Citus group. Any other name belongs to the key.
    if (slash != std::string_view::npos) {
        found.cluster.group = group_number(relative.substr(0, slash));
        relative.remove_prefix(found.cluster.group ? slash + 1 : 0);
    }
    return found;
}

bool has_patroni_key(const std::vector<codec::Entry>& keys) {
    return std::ranges::any_of(keys, [](const codec::Entry& entry) {
        return entry.key == "leader" || entry.key == "config" || entry.key == "initialize" ||
               entry.key.starts_with("members/");
    });
}

Cluster decode_keys(const std::string& name_space, const ClusterName& name,
                    std::vector<codec::Entry> keys, codec::RawKeys raw_keys) {
    Cluster cluster = codec::decode_cluster(name.text(), dcs_prefix(name_space, name.text()),
                                            std::move(keys), raw_keys);
    cluster.group = name.group;
    return cluster;
}

}  // namespace patroni::discovery
