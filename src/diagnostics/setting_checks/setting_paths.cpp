#include "setting_checks/setting_paths.hpp"

#include <string>

namespace patroni::setting_checks {
namespace {

/// Decides whether a key stays as it is, given its new and its stored value.
using Stays = bool (*)(const Value& value, const Value& stored);

void add_fields(Value& target, const std::string& section, const Value& fields, const Value& stored,
                Stays stays);

Value& map_in(Value& target, std::string_view key) {
    if (const Value* present = target.find(key);
        present == nullptr || present->if_object() == nullptr) {
        target.set(key, Value::object());
    }
    return *target.find(key);
}

void add_field(Value& target, const std::string& section, std::string_view key, const Value& value,
               const Value& stored, Stays stays) {
    const Value* old = stored.find(key);
    const std::size_t dot = key.find('.');
    const bool is_path = dot != std::string_view::npos && has_paths(section) &&
                         (old == nullptr || !stays(value, *old));
    if (is_path) {
        const std::string head(key.substr(0, dot));
        add_field(map_in(target, head), section + head + ".", key.substr(dot + 1), value, Value(),
                  stays);
    } else if (value.if_object() != nullptr) {
        add_fields(map_in(target, key), section + std::string(key) + ".", value,
                   old != nullptr ? *old : Value(), stays);
    } else {
        target.set(key, value);
    }
}

void add_fields(Value& target, const std::string& section, const Value& fields, const Value& stored,
                Stays stays) {
    for (const auto& [key, value] : *fields.if_object()) {
        add_field(target, section, key, value, stored, stays);
    }
}

Value with_paths(const Value& settings, const Value& stored, Stays stays) {
    if (settings.if_object() == nullptr) {
        return settings;
    }
    Value nested = Value::object();
    add_fields(nested, "", settings, stored, stays);
    return nested;
}

}  // namespace

std::vector<std::string> setting_path(std::string_view name) {
    std::vector<std::string> path;
    std::size_t begin = 0;
    for (std::size_t dot = name.find('.');
         dot != std::string_view::npos && has_paths(name.substr(0, begin));
         dot = name.find('.', begin)) {
        path.emplace_back(name.substr(begin, dot - begin));
        begin = dot + 1;
    }
    path.emplace_back(name.substr(begin));
    return path;
}

Value patch_with_paths(const Value& patch, const Value& stored) {
    return with_paths(patch, stored,
                      [](const Value& value, const Value&) { return value.is_null(); });
}

Value config_with_paths(const Value& config, const Value& stored) {
    return with_paths(config, stored,
                      [](const Value& value, const Value& old) { return value == old; });
}

void remove_setting(Value& config, std::string_view name) {
    Value::Object* fields = config.if_object();
    if (fields == nullptr) {
        return;
    }
    std::erase_if(*fields, [&](const Value::Field& field) { return field.first == name; });
    for (auto& [key, value] : *fields) {
        if (name.starts_with(key + ".")) {
            remove_setting(value, name.substr(key.size() + 1));
        }
    }
}

bool has_paths(std::string_view section) {
    // Real paths are shorter. The limit keeps a key with many dots from nesting too deeply.
    constexpr std::size_t k_longest_section = 200;
    return !section.starts_with("postgresql.parameters") && section.size() < k_longest_section;
}

}  // namespace patroni::setting_checks
