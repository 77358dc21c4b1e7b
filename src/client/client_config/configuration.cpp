#include "client_config/configuration.hpp"

#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/pasted_character.hpp"

#include <algorithm>
#include <optional>

namespace patroni::client_config {
namespace {

/// Removes the first step of a path and returns it: a key, or an index such as "[0]".
std::string_view next_step(std::string_view& path) {
    const auto end = std::min(path.find_first_of(".[", 1), path.size());
    const auto step = path.substr(0, end);
    path.remove_prefix(end);
    if (path.starts_with('.')) {
        path.remove_prefix(1);
    }
    return step;
}

const Value* step_into(const Value& value, std::string_view step) {
    const auto* items = value.if_array();
    if (items == nullptr || !step.starts_with('[') || !step.ends_with(']')) {
        return value.find(step);
    }
    const auto index = parse_integer<std::size_t>(step.substr(1, step.size() - 2));
    return index && *index < items->size() ? &(*items)[*index] : nullptr;
}

using Places = Configuration::Places;

std::string child(const std::string& path, std::string_view key) {
    return path.empty() ? std::string(key) : path + "." + std::string(key);
}

/// True if `key` is at `path` or below it. "etcd3.hosts" is not below "etcd".
bool is_within(std::string_view key, std::string_view path) {
    return key.starts_with(path) &&
           (key.size() == path.size() || key[path.size()] == '.' || key[path.size()] == '[');
}

/// In the sorted map, paths with the same beginning are neighbors, but not all are below `path`.
void erase_places(Places& places, std::string_view path) {
    auto it = places.lower_bound(path);
    while (it != places.end() && it->first.starts_with(path)) {
        it = is_within(it->first, path) ? places.erase(it) : std::next(it);
    }
}

void replace_places(Places& places, const Places& from, std::string_view path) {
    erase_places(places, path);
    for (auto it = from.lower_bound(path); it != from.end() && it->first.starts_with(path); ++it) {
        if (is_within(it->first, path)) {
            places.insert_or_assign(it->first, it->second);
        }
    }
}

void erase_key(Value& map, std::string_view key) {
    if (auto* fields = map.if_object()) {
        std::erase_if(*fields, [&](const auto& field) { return field.first == key; });
    }
}

/// Patroni's `patch_config`, with places.
void patch_map(Value& base, Places& places, const Value& over, const Places& over_places,
               const std::string& path) {
    const auto* fields = over.if_object();
    if (fields == nullptr) {
        return;
    }
    for (const auto& [key, value] : *fields) {
        const std::string key_path = child(path, key);
        Value* old = base.find(key);
        if (value.is_null()) {
            erase_key(base, key);
            // Keeps the place of the null, for errors about the missing key.
            replace_places(places, over_places, key_path);
        } else if (old != nullptr && old->if_object() != nullptr && value.if_object() != nullptr) {
            patch_map(*old, places, value, over_places, key_path);
        } else if (old == nullptr || !cluster_settings::same_text(*old, value)) {
            base.set(key, value);
            replace_places(places, over_places, key_path);
        }
    }
}

std::optional<codec::PastedCharacter> pasted_in(const Value& value) {
    if (const std::string* text = value.if_string()) {
        return codec::pasted_in_value(*text);
    }
    std::optional<codec::PastedCharacter> found;
    if (const auto* items = value.if_array()) {
        for (auto item = items->begin(); item != items->end() && !found; ++item) {
            found = pasted_in(*item);
        }
    }
    return found;
}

}  // namespace

std::string Place::text() const {
    return line == 0 ? source : source + ":" + std::to_string(line);
}

const Value* Configuration::find(std::string_view path) const noexcept {
    const Value* value = &value_;
    while (value != nullptr && !path.empty()) {
        value = step_into(*value, next_step(path));
    }
    return value;
}

const Place* Configuration::place(std::string_view path) const noexcept {
    while (true) {
        const auto found = places_.find(path);
        if (found != places_.end()) {
            return &found->second;
        }
        if (path.empty()) {
            return nullptr;
        }
        const auto end = path.find_last_of(".[");
        path = path.substr(0, end == std::string_view::npos ? 0 : end);
    }
}

Configuration::Places Configuration::places_in(const std::string& path) const {
    const std::string before = path + ".";
    Places places;
    for (auto it = places_.lower_bound(before);
         it != places_.end() && it->first.starts_with(before); ++it) {
        places.emplace(it->first.substr(before.size()), it->second);
    }
    return places;
}

Error Configuration::error_at(std::string_view path, const std::string& message,
                              ErrorKind kind) const {
    Error error;
    error.kind = kind;
    if (const Place* found = place(path)) {
        error.endpoint = found->text();
    }
    // The names of keys are untrusted.
    constexpr std::size_t k_max_path = 160;
    error.message =
        (path.empty() ? std::string() : escape_untrusted(path, k_max_path) + ": ") + message;
    const Value* value = path.empty() ? nullptr : find(path);
    if (const auto found = value != nullptr ? pasted_in(*value) : std::nullopt) {
        error.message += "; the value has " + found->name;
    }
    return error;
}

void Configuration::patch(const Configuration& over) {
    patch_map(value_, places_, over.value_, over.places_, "");
    warnings_.insert(warnings_.end(), over.warnings_.begin(), over.warnings_.end());
}

void Configuration::set(std::string_view section, std::string_view key, Value value,
                        const Place& place) {
    const std::string path = child(std::string(section), key);
    if (section.empty()) {
        value_.set(key, std::move(value));
    } else {
        Value* map = value_.find(section);
        // A new section gets the place of its first key.
        if (map == nullptr || map->if_object() == nullptr) {
            value_.set(section, Value::object());
            map = value_.find(section);
            replace_places(places_, {{std::string(section), place}}, section);
        }
        map->set(key, std::move(value));
    }
    replace_places(places_, {{path, place}}, path);
}

void Configuration::remove(std::string_view key) {
    erase_key(value_, key);
    erase_places(places_, key);
}

void Configuration::move_to_top(std::string_view from, std::string_view key) {
    const Value* found = find(from);
    if (found == nullptr) {
        return;
    }
    // A copy, because `remove` moves the other keys.
    Value value = *found;
    Places places;
    for (auto it = places_.lower_bound(from); it != places_.end() && it->first.starts_with(from);
         ++it) {
        if (is_within(it->first, from)) {
            places.emplace(std::string(key) + it->first.substr(from.size()), it->second);
        }
    }
    remove(key);
    value_.set(key, std::move(value));
    places_.merge(places);
}

}  // namespace patroni::client_config
