#include "change_rules/stored_spelling.hpp"

#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/postgres_settings.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"
#include "setting_checks/config_changes.hpp"

#include <algorithm>
#include <string>

namespace patroni::change_rules {
namespace {

using cluster_settings::Reading;
using cluster_settings::scalar_text;
using cluster_settings::SettingType;

bool is_same_switch(const Value& stored, const Value& wanted) {
    const auto is_on = cluster_settings::parse_bool(stored);
    return is_on && is_on == cluster_settings::parse_bool(wanted);
}

bool is_same_for(const cluster_settings::SettingRule& rule, const Value& stored,
                 const Value& wanted) {
    const bool is_same_word = equals_ignoring_case(scalar_text(stored), scalar_text(wanted));
    switch (rule.type) {
        case SettingType::boolean:
            return is_same_switch(stored, wanted);
        case SettingType::word_or_boolean:
            return is_same_word || is_same_switch(stored, wanted);
        case SettingType::word:
            return is_same_word;
        case SettingType::integer:
        case SettingType::real: {
            const auto number = cluster_settings::number_in(scalar_text(stored), rule.unit);
            return number && number == cluster_settings::number_in(scalar_text(wanted), rule.unit);
        }
        case SettingType::any:
            break;
    }
    return false;
}

bool has_same_meaning(const std::string& setting, const Value& stored, const Value& wanted) {
    // Patroni reads these itself, and accepts other spellings than PostgreSQL does.
    if (const auto* known = cluster_settings::find_dynamic_setting(setting)) {
        if (known->reading == Reading::is_truthy || known->reading == Reading::parse_bool) {
            return is_same_switch(stored, wanted);
        }
        const auto number = cluster_settings::read_number(*known, stored);
        return known->reading == Reading::parse_int && number &&
               number == cluster_settings::read_number(*known, wanted);
    }
    if (!setting.starts_with(setting_checks::k_parameters)) {
        return false;
    }
    const auto rules = cluster_settings::postgres_setting_rules(
        setting.substr(setting_checks::k_parameters.size()));
    if (rules.empty()) {
        // The type of an extension's parameter is unknown. YAML has read `off` as false.
        return wanted.if_bool() != nullptr && stored.if_string() != nullptr &&
               !cluster_settings::postgres_number(stored) && is_same_switch(stored, wanted);
    }
    return std::ranges::all_of(rules,
                               [&](const auto& rule) { return is_same_for(rule, stored, wanted); });
}

void keep_below(const std::string& prefix, Value& patch, const Value& config) {
    for (auto& [name, wanted] : *patch.if_object()) {
        const Value* stored = config.find(name);
        if (stored == nullptr || stored->is_null() || wanted.is_null()) {
            continue;
        }
        if (wanted.if_object() != nullptr) {
            keep_below(prefix + name + ".", wanted, *stored);
        } else if (!wanted.is_container() && !stored->is_container() &&
                   has_same_meaning(prefix + name, *stored, wanted)) {
            wanted = *stored;
        }
    }
}

}  // namespace

void keep_stored_spelling(Value& patch, const Value& config) {
    if (patch.if_object() != nullptr) {
        keep_below("", patch, config);
    }
}

}  // namespace patroni::change_rules
