#include "setting_checks/value_rules.hpp"

#include "base/postgres_version.hpp"
#include "base/text.hpp"
#include "cluster_settings/postgres_settings.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"
#include "cluster_settings/sites.hpp"
#include "setting_checks/hba_lines.hpp"
#include "setting_checks/parameter_values.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <optional>

namespace patroni::setting_checks {
namespace {

std::string expected(const std::string& what, const Value& value) {
    return "expected " + what + ", not " + in_quotes(shown(value));
}

bool is_switch(const cluster_settings::DynamicSetting& setting) {
    return setting.reading == cluster_settings::Reading::parse_bool ||
           setting.reading == cluster_settings::Reading::is_truthy ||
           setting.reading == cluster_settings::Reading::is_set;
}

/// The intended value, even if Patroni cannot read it: 16777216 for "16MB" in bytes, 1 for "y".
std::optional<double> intended_number(const cluster_settings::DynamicSetting& setting,
                                      const Value& value) {
    std::string text = cluster_settings::scalar_text(value);
    if (is_switch(setting)) {
        const auto flag = cluster_settings::postgres_boolean(text);
        return flag ? std::optional(*flag ? 1.0 : 0.0) : std::nullopt;
    }
    if (setting.reading == cluster_settings::Reading::python_int) {
        std::erase(text, '_');
    }
    std::string_view digits = trim(text);
    while (digits.size() > 1 && digits[0] == '0' && is_digit(digits[1])) {
        digits.remove_prefix(1);  // Otherwise it would be octal.
    }
    return value.if_bool() != nullptr ? std::nullopt
                                      : cluster_settings::number_in(digits, setting.unit);
}

/// An unambiguous form of a number or switch.
std::string plain(const cluster_settings::DynamicSetting& setting, double number) {
    return is_switch(setting)                 ? (number == 0 ? "false" : "true")
           : number == std::nearbyint(number) ? std::to_string(static_cast<std::int64_t>(number))
                                              : "a whole number";
}

std::string number_fault(const cluster_settings::DynamicSetting& setting, const Value& value) {
    if (setting.name == "synchronous_mode" &&
        cluster_settings::is_quorum_mode(Value::object({{"synchronous_mode", value}}))) {
        return {};
    }
    const auto wanted = intended_number(setting, value);
    if (!wanted) {
        return expected(is_switch(setting) ? "true or false" : "a number", value);
    }
    const auto read = cluster_settings::read_number(setting, value);
    if (read != wanted) {
        return (read ? "Patroni reads " + in_quotes(shown(value)) + " as " + plain(setting, *read)
                     : "Patroni cannot read " + in_quotes(shown(value))) +
               "; write " + plain(setting, *wanted);
    }
    if (*wanted < setting.min_value) {
        return is_switch(setting)
                   ? "Patroni always has it on"
                   : shown(value) + " is less than " + plain(setting, setting.min_value) +
                         ", the least that Patroni allows";
    }
    if (setting.max_value > 0 && *wanted > setting.max_value) {
        return shown(value) + " is more than " + plain(setting, setting.max_value) +
               ". Check the unit: this setting is in seconds";
    }
    return {};
}

/// One port, or a list for several hosts: "5432,5433".
bool is_port(const Value& value) {
    constexpr int k_max = 65535;
    return std::ranges::all_of(split(cluster_settings::scalar_text(value), ','),
                               [](std::string_view port) {
                                   const auto number = parse_integer<int>(port);
                                   return number && *number > 0 && *number <= k_max;
                               });
}

std::string cross_site_fault(const Value& value) {
    const auto& modes = cluster_settings::k_cross_site_modes;
    return std::ranges::contains(modes, to_lower(cluster_settings::scalar_text(value)))
               ? std::string()
               : expected("one of " + joined(modes), value);
}

bool is_list_of_texts(const Value& value) {
    const Value::Array* items = value.if_array();
    return items != nullptr && std::ranges::all_of(*items, [](const Value& item) {
               return item.if_string() != nullptr;
           });
}

/// Empty: no problem that can be found without the server.
std::string value_fault(std::string_view name, const cluster_settings::SettingRule& rule,
                        const Value& value, std::int64_t version) {
    const bool is_switch = cluster_settings::parse_bool(value).has_value();
    switch (rule.type) {
        case cluster_settings::SettingType::any:
            return parameter_text_fault(name, cluster_settings::scalar_text(value), version);
        case cluster_settings::SettingType::boolean:
            return is_switch ? std::string() : expected("on or off", value);
        case cluster_settings::SettingType::integer:
        case cluster_settings::SettingType::real:
            return parameter_number_fault(name, rule, cluster_settings::scalar_text(value),
                                          version);
        case cluster_settings::SettingType::word:
        case cluster_settings::SettingType::word_or_boolean:
            break;
    }
    const bool takes_switch = rule.type == cluster_settings::SettingType::word_or_boolean;
    return (is_switch && takes_switch) ||
                   std::ranges::count(rule.words, to_lower(cluster_settings::scalar_text(value))) >
                       0
               ? std::string()
               : expected(
                     "one of " + (takes_switch ? "on, off, " : std::string()) + joined(rule.words),
                     value);
}

/// Without known versions, a value is correct if any version accepts it.
std::string fault_in_all_versions(std::string_view name,
                                  const std::vector<cluster_settings::SettingRule>& rules,
                                  const Value& value) {
    std::string fault;
    for (const cluster_settings::SettingRule& rule : rules) {
        fault = value_fault(name, rule, value, rule.till == 0 ? k_newest_postgres : rule.till - 1);
        if (fault.empty()) {
            break;
        }
    }
    return fault;
}

}  // namespace

std::string patroni_setting_fault(const cluster_settings::DynamicSetting& setting,
                                  const Value& value) {
    if (setting.name == "synchronous_cross_site") {
        return cross_site_fault(value);
    }
    switch (setting.reading) {
        case cluster_settings::Reading::list:
            return value.if_array() != nullptr || !cluster_settings::is_set(&value)
                       ? std::string()
                       : expected("a list", value);
        case cluster_settings::Reading::texts:
            return !cluster_settings::is_set(&value) || is_list_of_texts(value)
                       ? std::string()
                       : expected("a list of strings", value);
        case cluster_settings::Reading::map:
            return value.if_object() != nullptr || !cluster_settings::is_set(&value)
                       ? std::string()
                       : expected("a map of settings", value);
        case cluster_settings::Reading::options:
            return value.is_container() || !cluster_settings::is_set(&value)
                       ? std::string()
                       : expected("a list or a map of options", value);
        case cluster_settings::Reading::text:
            return value.if_string() != nullptr ? std::string() : expected("a string", value);
        case cluster_settings::Reading::port:
            return is_port(value) || !cluster_settings::is_set(&value) ? std::string()
                                                                       : expected("a port", value);
        case cluster_settings::Reading::word: {
            // Patroni translates the first, an old name, for the version of the server.
            constexpr std::array<std::string_view, 3> k_levels = {"hot_standby", "replica",
                                                                  "logical"};
            return std::ranges::count(k_levels, to_lower(cluster_settings::scalar_text(value))) > 0
                       ? std::string()
                       : expected("replica or logical", value);
        }
        default:
            return number_fault(setting, value);
    }
}

std::string notation_fault(std::string_view name, const Value& value) {
    if (value.is_container()) {
        return expected("one value", value);
    }
    return parameter_line_fault(name, cluster_settings::scalar_text(value));
}

ConfigFault parameter_fault(std::string_view name, const Value& value,
                            const ServerVersions& versions) {
    if (const auto similar = cluster_settings::similar_postgres_setting(name); !similar.empty()) {
        return {{}, "is not a PostgreSQL parameter; did you mean " + std::string(similar) + "?"};
    }
    const auto rules = cluster_settings::postgres_setting_rules(name);
    if (rules.empty()) {
        return {};
    }
    if (versions.empty()) {
        return {{}, fault_in_all_versions(name, rules, value)};
    }
    std::vector<std::string> problems;
    bool is_taken = false;
    bool is_refused = false;
    bool stops_server = false;  // Patroni passes texts on without a check.
    for (const std::int64_t version : versions) {
        const std::string server = "PostgreSQL " + postgres_version(version);
        const auto rule = cluster_settings::postgres_setting_rule(name, version);
        if (!rule) {
            problems.push_back("has no effect on " + server + ", which does not have it");
        } else if (auto problem = value_fault(name, *rule, value, version); !problem.empty()) {
            problems.push_back(problem + " (" + server + ")");
            is_refused = true;
            stops_server = stops_server || rule->type == cluster_settings::SettingType::any;
        } else {
            is_taken = true;
        }
    }
    return {{}, joined(problems, "; "), !is_refused || (is_taken && !stops_server)};
}

std::string hba_fault(const Value& value, const ServerVersions& versions) {
    if (!is_list_of_texts(value)) {
        return {};
    }
    const Value::Array& lines = *value.if_array();
    for (const std::int64_t version : versions) {
        if (auto fault = hba_fault(lines, version); !fault.empty()) {
            return fault;
        }
    }
    // These versions have removed something.
    constexpr std::array<std::int64_t, 2> k_older{90600, 130000};
    const auto accepts = [&](std::int64_t version) { return hba_fault(lines, version).empty(); };
    if (!versions.empty() || std::ranges::any_of(k_older, accepts)) {
        return {};
    }
    return hba_fault(lines, k_newest_postgres);
}

}  // namespace patroni::setting_checks
