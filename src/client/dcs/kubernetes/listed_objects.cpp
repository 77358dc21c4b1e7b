#include "dcs/kubernetes/listed_objects.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <utility>

namespace patroni::dcs::kubernetes {
namespace {

using Part = ListedObjects::Part;

/// The keys of Patroni in a part. Those of a Citus group are below the path of its cluster.
std::vector<const Entry*> entries_at(const Part& part, const std::string& path) {
    std::vector<const Entry*> found;
    for (auto entry = part.entries.lower_bound(path);
         entry != part.entries.end() && entry->first.starts_with(path); ++entry) {
        if (entry->first.substr(path.size()) != k_service && cluster_path(entry->first) == path) {
            found.push_back(&entry->second);
        }
    }
    return found;
}

bool has_state(const Part& part) {
    return part.listing.kind == Kind::state &&
           std::ranges::any_of(part.entries, [](const auto& entry) {
               return parse_key(entry.first).name != k_service;
           });
}

bool has_same_labels(const Listing& left, const Listing& right) {
    return left.access.layout().scope_label == right.access.layout().scope_label;
}

}  // namespace

std::vector<std::string> each_namespace(std::string_view text) {
    std::vector<std::string> all;
    for (const std::string_view item : patroni::split(text, ',')) {
        const std::string_view name = trim(item);
        if (name == "*") {
            return {""};
        }
        if (!name.empty() && std::ranges::count(all, name) == 0) {
            all.emplace_back(name);
        }
    }
    return all.empty() ? std::vector{std::string(text)} : all;
}

ListedObjects::ListedObjects(KeyPath path, const Access& access) : path_(std::move(path)) {
    for (const std::string& name_space : each_namespace(path_.name_space)) {
        std::set<std::string> labels;
        for (const Access& each : access.each()) {
            parts_.push_back({{each, Kind::state, name_space}});
            if (labels.insert(each.layout().scope_label).second) {
                parts_.push_back({{each, Kind::pods, name_space}});
            }
        }
    }
}

bool ListedObjects::is_needed(const Part& part) const {
    const auto is_beside = [&](const Part& other) {
        return has_state(other) && has_same_labels(other.listing, part.listing);
    };
    return path_.scope.empty() || std::ranges::any_of(parts_, is_beside) ||
           std::ranges::none_of(parts_, has_state);
}

std::optional<Error> ListedObjects::refusal() const {
    for (const Part& part : parts_) {
        // With permission for one kind of objects, a named cluster is not of that kind.
        const auto makes_up = [&](const Part& other) {
            const bool is_permitted = other.listing.kind == Kind::state && !other.forbidden &&
                                      other.listing.access.layout().has_state;
            return other.listing.name_space == part.listing.name_space &&
                   (has_state(other) || (is_permitted && !path_.scope.empty()));
        };
        if (part.forbidden && part.listing.access.layout().has_state &&
            (part.listing.kind == Kind::pods || std::ranges::none_of(parts_, makes_up))) {
            return part.forbidden;
        }
    }
    return std::nullopt;
}

std::set<std::string> ListedObjects::paths() const {
    std::set<std::string> all;
    for (const Part& part : parts_) {
        for (const auto& [key, entry] : part.entries) {
            all.insert(cluster_path(key));
        }
    }
    return all;
}

const Part* ListedObjects::state_of(const std::string& path) const {
    const Part* best = nullptr;
    std::pair<std::optional<WallTime>, std::uint64_t> latest;
    for (const Part& part : parts_) {
        if (part.listing.kind != Kind::state) {
            continue;
        }
        for (const Entry* entry : entries_at(part, path)) {
            const std::pair age(entry->object ? entry->object->lock_expires_at : std::nullopt,
                                entry->revision);
            if (best == nullptr || age > latest) {
                best = &part;
                latest = age;
            }
        }
    }
    return best;
}

std::shared_ptr<const codec::ObjectFacts> ListedObjects::service_of(const std::string& path,
                                                                    const Part& state) const {
    for (const Part& part : parts_) {
        const auto found = part.entries.find(path + std::string(k_service));
        if (found != part.entries.end() &&
            (&part == &state || found->second.object->missing_labels) &&
            has_same_labels(part.listing, state.listing)) {
            return found->second.object;
        }
    }
    return nullptr;
}

std::vector<Entry> ListedObjects::keys_of(const std::string& path) const {
    const Part* state = state_of(path);
    std::vector<Entry> keys;
    for (const Part& part : parts_) {
        if (&part == state ||
            (part.listing.kind == Kind::pods &&
             (state == nullptr || has_same_labels(part.listing, state->listing)))) {
            for (const Entry* entry : entries_at(part, path)) {
                keys.push_back(*entry);
            }
        }
    }
    const auto& selector = parts_.front().listing.access.pod_selector();
    if (!selector.selects_all() && std::ranges::none_of(keys, [&](const Entry& key) {
            return key.object && key.object->pod && selector.matches(key.object->labels);
        })) {
        return {};
    }
    std::ranges::stable_sort(keys, {}, &Entry::key);
    const auto duplicates = std::ranges::unique(keys, {}, &Entry::key);
    keys.erase(duplicates.begin(), duplicates.end());
    if (state == nullptr) {
        return keys;
    }
    const KeyPath cluster = parse_key(path);
    state->listing.access.keep_for(cluster.name_space, cluster.scope);
    // The end of a valid lock changes with each renewal, which is no change of the cluster.
    if (const std::string leader = path + "leader"; state->entries.contains(leader)) {
        for (Entry& key : keys) {
            if (key.key == leader || (key.object && !key.object->pod)) {
                key.object = key.key == leader ? service_of(path, *state) : nullptr;
            }
        }
    }
    return keys;
}

}  // namespace patroni::dcs::kubernetes
