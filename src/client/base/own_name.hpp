#pragma once

#include <string_view>

namespace patroni {

/// Like `cluster.find`, but only by `name`. With registrator, `find` also accepts the other name of
/// a member, which is wrong where the name is then compared or used as a key.
template <class Cluster>
auto find_by_own_name(const Cluster& cluster, std::string_view name) {
    const auto* member = cluster.find(name);
    return member != nullptr && member->name == name ? member : nullptr;
}

}  // namespace patroni
