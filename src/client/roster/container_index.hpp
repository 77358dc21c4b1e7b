#pragma once

#include "roster/merge.hpp"

#include <map>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

namespace patroni::roster {

/// Finds a container of registrator by any of its names, without a look at the others.
class ContainerIndex {
public:
    /// With a system identifier, the containers of other clusters have no name.
    ContainerIndex(Members containers, const std::string& system_identifier);

    /// Returns nullptr unless the name certainly means one listed container. `cluster` can be
    /// empty.
    const RosterEntry* find(const std::string& name, const std::string& cluster) const;
    const Members& containers() const noexcept { return containers_; }

private:
    void add_names(const RosterEntry& container, std::size_t index);

    Members containers_;
    std::unordered_map<std::string, std::vector<std::size_t>> by_name_;
    std::map<Origin, std::size_t> users_of_address_;
    std::map<std::string, std::set<std::string>> identifiers_by_scope_;
};

}  // namespace patroni::roster
