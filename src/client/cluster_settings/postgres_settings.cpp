#include "cluster_settings/postgres_settings.hpp"

#include "base/closest.hpp"
#include "base/text.hpp"
#include "cluster_settings/postgres_setting_tables.hpp"

#include <algorithm>

namespace patroni::cluster_settings {
namespace {

using tables::Group;
using tables::k_groups;

/// `word` is a name in lower case with a blank after it.
bool has(std::string_view list, const std::string& word) {
    for (auto at = list.find(word); at != std::string_view::npos; at = list.find(word, at + 1)) {
        if (at == 0 || list[at - 1] == ' ') {
            return true;
        }
    }
    return false;
}

}  // namespace

std::vector<SettingRule> postgres_setting_rules(std::string_view name) {
    std::vector<SettingRule> rules;
    const std::string word = to_lower(name) + " ";
    for (const Group& group : k_groups) {
        if (has(group.names, word)) {
            rules.push_back({group.type, group.since, group.till, split(group.words, ','),
                             group.min_value, group.max_value, group.unit});
        }
    }
    std::ranges::sort(rules, {}, &SettingRule::since);
    return rules;
}

std::string_view similar_postgres_setting(std::string_view name) {
    if (name.find('.') != std::string_view::npos || !postgres_setting_rules(name).empty()) {
        return "";
    }
    std::vector<std::string_view> known;
    for (const Group& group : k_groups) {
        const auto names = split(trim(group.names), ' ');
        known.insert(known.end(), names.begin(), names.end());
    }
    return closest(name, known);
}

std::optional<SettingRule> postgres_setting_rule(std::string_view name, std::int64_t version) {
    for (SettingRule& rule : postgres_setting_rules(name)) {
        if (rule.holds_for(version)) {
            return std::move(rule);
        }
    }
    return std::nullopt;
}

std::vector<std::string_view> time_zone_names() {
    return split(trim(tables::k_time_zones), ' ');
}

bool needs_restart(std::string_view setting, std::int64_t version) {
    const bool is_read_later = version >= 180000 && to_lower(setting) == "autovacuum_max_workers";
    return has(tables::k_need_restart, to_lower(setting) + " ") && !is_read_later;
}

}  // namespace patroni::cluster_settings
