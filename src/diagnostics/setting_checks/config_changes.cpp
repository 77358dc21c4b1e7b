#include "setting_checks/config_changes.hpp"

#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/postgres_settings.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"
#include "codec/json.hpp"
#include "setting_checks/setting_paths.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

namespace patroni::setting_checks {
namespace {

/// Adds every setting below a map, with its full name. An empty map is a value, and so is a map
/// where Patroni expects another type. A key with dots gets quotes, because it is no path.
void flatten(const Value& value, const std::string& name, std::vector<ConfigChange>& settings) {
    const Value::Object* fields = value.if_object();
    const cluster_settings::DynamicSetting* known = cluster_settings::find_dynamic_setting(name);
    if (fields == nullptr || (fields->empty() && !name.empty()) ||
        (known != nullptr && known->reading != cluster_settings::Reading::map &&
         known->reading != cluster_settings::Reading::options)) {
        settings.push_back({name, {}, value});
        return;
    }
    for (const auto& [key, field] : *fields) {
        const std::string section = name.empty() ? "" : name + ".";
        if ((name.empty() || known != nullptr) && has_paths(section) && contains(key, ".")) {
            settings.push_back({section + '"' + key + '"', {}, field});
        } else {
            flatten(field, section + key, settings);
        }
    }
}

/// The options of a rule in pg_hba can have a password, so their values are left out.
std::string shown_entry(const Value& entry) {
    const std::string* text = entry.if_string();
    if (text == nullptr) {
        return shown(entry);
    }
    const std::size_t sign = text->find('=');
    const std::string visible = sign == std::string::npos ? *text : text->substr(0, sign) + "=...";
    return '"' + escape_untrusted(visible, 120) + '"';
}

/// Lists the entries that `other` lacks.
std::string entries_only_in(const Value::Array& list, const Value::Array& other) {
    constexpr std::size_t k_max_shown = 10;
    std::vector<std::string> entries;
    for (const Value* entry : entries_missing_from(other, list)) {
        if (entries.size() == k_max_shown) {
            return joined(entries) + " and more";
        }
        entries.push_back(shown_entry(*entry));
    }
    return joined(entries);
}

std::string list_difference(const Value::Array& before, const Value::Array& now) {
    std::vector<std::string> parts;
    if (const std::string added = entries_only_in(now, before); !added.empty()) {
        parts.push_back("add " + added);
    }
    if (const std::string removed = entries_only_in(before, now); !removed.empty()) {
        parts.push_back("remove " + removed);
    }
    return parts.empty() ? "rearrange its entries" : joined(parts, "; ");
}

}  // namespace

std::string shown(const Value& value) {
    const std::string* text = value.if_string();
    return value.is_null() ? "(not set)"
                           : escape_untrusted(text != nullptr ? *text : codec::to_json(value), 60);
}

std::vector<const Value*> entries_missing_from(const Value::Array& other,
                                               const Value::Array& list) {
    std::set<std::string> present;
    for (const Value& entry : other) {
        present.insert(codec::to_json(entry));
    }
    std::vector<const Value*> missing;
    for (const Value& entry : list) {
        if (!present.contains(codec::to_json(entry))) {
            missing.push_back(&entry);
        }
    }
    return missing;
}

std::vector<ConfigChange> flattened(const Value& config) {
    std::vector<ConfigChange> settings;
    flatten(config, "", settings);
    std::ranges::sort(settings, {}, &ConfigChange::setting);
    return settings;
}

bool is_same_value(const ConfigChange& change) {
    const std::string old_text = cluster_settings::scalar_text(change.before);
    const std::string new_text = cluster_settings::scalar_text(change.now);
    const auto* known = cluster_settings::find_dynamic_setting(change.setting);
    if (known != nullptr && known->reading != cluster_settings::Reading::text) {
        return known->reading == cluster_settings::Reading::word  // All others are the same level.
                   ? equals_ignoring_case(old_text, "logical") ==
                         equals_ignoring_case(new_text, "logical")
                   : cluster_settings::read_number(*known, change.before)
                             .value_or(known->default_value) ==
                         cluster_settings::read_number(*known, change.now)
                             .value_or(known->default_value);
    }
    const auto name = std::string_view(change.setting).substr(k_parameters.size());
    const auto rules = cluster_settings::postgres_setting_rules(name);
    switch (rules.empty() ? cluster_settings::SettingType::any : rules.back().type) {
        case cluster_settings::SettingType::boolean:
        case cluster_settings::SettingType::word_or_boolean:
            if (const auto flag = cluster_settings::parse_bool(change.before)) {
                return flag == cluster_settings::parse_bool(change.now);
            }
            break;
        case cluster_settings::SettingType::integer:
        case cluster_settings::SettingType::real: {
            const auto unit = rules.back().unit;
            const auto a = cluster_settings::number_in(old_text, unit);
            const auto b = cluster_settings::number_in(new_text, unit);
            return a && b && std::nearbyint(*a) == std::nearbyint(*b);
        }
        case cluster_settings::SettingType::word:
            break;
        case cluster_settings::SettingType::any:
            return old_text == new_text;
    }
    return equals_ignoring_case(old_text, new_text);
}

std::string ConfigChange::text() const {
    const std::string name = escape_untrusted(setting, 128);
    if (before.if_array() != nullptr && now.if_array() != nullptr) {
        return name + " (" + list_difference(*before.if_array(), *now.if_array()) + ")";
    }
    return name + " " + shown(before) + " -> " + shown(now);
}

std::vector<ConfigChange> config_changes(const Value& before, const Value& now) {
    std::map<std::string, ConfigChange> all;
    for (ConfigChange& old : flattened(before)) {
        all[old.setting].before = std::move(old.now);
    }
    for (ConfigChange& fresh : flattened(now)) {
        all[fresh.setting].now = std::move(fresh.now);
    }
    std::vector<ConfigChange> changes;
    for (auto& [setting, change] : all) {
        if (change.before != change.now) {
            changes.push_back({setting, std::move(change.before), std::move(change.now)});
        }
    }
    return changes;
}

}  // namespace patroni::setting_checks
