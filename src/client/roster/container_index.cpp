#include "roster/container_index.hpp"

#include "codec/member_names.hpp"

#include <utility>

namespace patroni::roster {

ContainerIndex::ContainerIndex(Members containers, const std::string& system_identifier)
    : containers_(std::move(containers)) {
    for (std::size_t index = 0; index < containers_.size(); ++index) {
        const RosterEntry& container = containers_[index];
        const std::string& identifier = container.memory.system_identifier;
        if (container.api) {
            ++users_of_address_[*container.api];
        }
        if (!system_identifier.empty() && identifier != system_identifier) {
            continue;
        }
        if (container.scope && !identifier.empty()) {
            identifiers_by_scope_[*container.scope].insert(identifier);
        }
        add_names(container, index);
    }
}

void ContainerIndex::add_names(const RosterEntry& container, std::size_t index) {
    std::set<std::string> names;
    for (const std::string_view name : codec::all_names(container).texts()) {
        names.emplace(name);
    }
    if (container.registrator) {  // The name that `discover` gives it beside a namesake.
        names.insert(container.alias + codec::k_host_mark + container.registrator->host);
    }
    if (container.api) {
        names.insert({container.api->address.text(), container.api->text()});
    }
    names.erase("");
    for (const std::string& name : names) {
        by_name_[name].push_back(index);
    }
}

const RosterEntry* ContainerIndex::find(const std::string& name, const std::string& cluster) const {
    const auto named = by_name_.find(name);
    const auto identifiers = identifiers_by_scope_.find(cluster);
    const bool has_namesakes =
        identifiers != identifiers_by_scope_.end() && identifiers->second.size() > 1;
    if (named == by_name_.end() || has_namesakes) {
        return nullptr;
    }
    const RosterEntry* only = nullptr;
    for (const std::size_t index : named->second) {
        const RosterEntry& container = containers_[index];
        const bool is_in_cluster = cluster.empty() || container.scope == cluster;
        if (is_in_cluster && std::exchange(only, &container) != nullptr) {
            return nullptr;
        }
    }
    if (only == nullptr || !only->api || only->seen_at || only->memory.is_forgotten) {
        return nullptr;
    }
    return users_of_address_.at(*only->api) == 1 ? only : nullptr;
}

}  // namespace patroni::roster
