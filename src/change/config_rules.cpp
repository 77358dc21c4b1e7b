#include "change/config_rules.hpp"

#include "base/closest.hpp"
#include "base/postgres_version.hpp"
#include "base/text.hpp"
#include "change/slot_rules.hpp"
#include "codec/json.hpp"
#include "settings/dynamic_config.hpp"
#include "settings/hba_lines.hpp"
#include "settings/parameter_conflicts.hpp"
#include "settings/parameter_values.hpp"
#include "settings/postgres_settings.hpp"
#include "settings/quantity.hpp"
#include "settings/setting_value.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string_view>

namespace patroni::change {
namespace {

using settings::DynamicSetting;
using settings::Reading;
using settings::SettingRule;
using settings::SettingType;

/// A Patroni after 4.1.5 has these sections also for one role, such as `parameters_replica`.
constexpr std::array<std::string_view, 3> k_sections_with_roles{
    "postgresql.parameters", "postgresql.pg_hba", "postgresql.pg_ident"};
constexpr std::array<std::string_view, 3> k_role_suffixes{"_primary", "_replica",
                                                          "_standby_leader"};
constexpr Version k_last_without_roles{4, 1, 5};

/// Settings that Patroni ignores in the dynamic configuration, with the place that it uses instead.
/// They are common in working configurations, so they are not refused.
constexpr std::array<std::pair<std::string_view, std::string_view>, 15> k_set_elsewhere = {
    {{"postgresql.parameters.listen_addresses", "postgresql.listen of each member"},
     {"postgresql.parameters.port", "postgresql.listen of each member"},
     {"postgresql.parameters.cluster_name", "scope"},
     {"postgresql.listen", "the file of each member"},
     {"postgresql.connect_address", "the file of each member"},
     {"postgresql.proxy_address", "the file of each member"},
     {"postgresql.data_dir", "the file of each member"},
     {"postgresql.config_dir", "the file of each member"},
     {"postgresql.pgpass", "the file of each member"},
     {"postgresql.authentication", "the file of each member"},
     {"scope", "the file of each member"},
     {"name", "the file of each member"},
     {"restapi", "the file of each member"},
     {"log", "the file of each member"},
     {"tags", "the file of each member"}}};

/// Settings that Patroni 1.6 does not have, with their earlier names.
struct SettingOfVersion {
    std::string_view name;
    Version since;
    std::string_view before = {};
};
constexpr std::array k_since = {
    SettingOfVersion{"max_timelines_history", {1, 6, 5}},
    SettingOfVersion{"synchronous_node_count", {2, 0, 0}},
    SettingOfVersion{"postgresql.pre_promote", {2, 0, 0}},
    SettingOfVersion{"maximum_lag_on_syncnode", {2, 0, 2}},
    SettingOfVersion{"ignore_slots", {2, 0, 2}},
    SettingOfVersion{"postgresql.use_unix_socket_repl", {2, 1, 0}},
    SettingOfVersion{"failsafe_mode", {3, 0, 0}},
    SettingOfVersion{"primary_start_timeout", {3, 0, 0}, "master_start_timeout"},
    SettingOfVersion{"primary_stop_timeout", {3, 0, 0}, "master_stop_timeout"},
    SettingOfVersion{"postgresql.before_stop", {3, 0, 3}},
    SettingOfVersion{"member_slots_ttl", {4, 0, 0}},
};

std::string expected(const std::string& what, const Value& value) {
    return "expected " + what + ", not " + in_quotes(shown(value));
}

bool is_switch(const DynamicSetting& setting) {
    return setting.reading == Reading::parse_bool || setting.reading == Reading::is_truthy ||
           setting.reading == Reading::is_set;
}

/// The intended value, even if Patroni cannot read it: 16777216 for "16MB" in bytes, 1 for "y".
std::optional<double> intended_number(const DynamicSetting& setting, const Value& value) {
    std::string text = settings::scalar_text(value);
    if (is_switch(setting)) {
        const auto flag = settings::postgres_boolean(text);
        return flag ? std::optional(*flag ? 1.0 : 0.0) : std::nullopt;
    }
    if (setting.reading == Reading::python_int) {
        std::erase(text, '_');
    }
    std::string_view digits = trim(text);
    while (digits.size() > 1 && digits[0] == '0' && is_digit(digits[1])) {
        digits.remove_prefix(1);  // Otherwise it would be octal.
    }
    return value.if_bool() != nullptr ? std::nullopt : settings::number_in(digits, setting.unit);
}

/// An unambiguous form of a number or switch.
std::string plain(const DynamicSetting& setting, double number) {
    return is_switch(setting)                 ? (number == 0 ? "false" : "true")
           : number == std::nearbyint(number) ? std::to_string(static_cast<std::int64_t>(number))
                                              : "a whole number";
}

std::string number_fault(const DynamicSetting& setting, const Value& value) {
    if (setting.name == "synchronous_mode" &&
        settings::is_quorum_mode(Value::object({{"synchronous_mode", value}}))) {
        return {};
    }
    const auto wanted = intended_number(setting, value);
    if (!wanted) {
        return expected(is_switch(setting) ? "true or false" : "a number", value);
    }
    const auto read = settings::read_number(setting, value);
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
    return std::ranges::all_of(split(settings::scalar_text(value), ','), [](std::string_view port) {
        const auto number = parse_integer<int>(port);
        return number && *number > 0 && *number <= k_max;
    });
}

bool is_list_of_texts(const Value& value) {
    const Value::Array* items = value.if_array();
    return items != nullptr && std::ranges::all_of(*items, [](const Value& item) {
               return item.if_string() != nullptr;
           });
}

/// The problem of a setting that Patroni itself uses; empty: none.
std::string fault_of(const DynamicSetting& setting, const Value& value) {
    switch (setting.reading) {
        case Reading::list:
            return value.if_array() != nullptr || !settings::is_set(&value)
                       ? std::string()
                       : expected("a list", value);
        case Reading::texts:
            return !settings::is_set(&value) || is_list_of_texts(value)
                       ? std::string()
                       : expected("a list of strings", value);
        case Reading::map:
            return value.if_object() != nullptr || !settings::is_set(&value)
                       ? std::string()
                       : expected("a map of settings", value);
        case Reading::text:
            return value.if_string() != nullptr ? std::string() : expected("a string", value);
        case Reading::port:
            return is_port(value) || !settings::is_set(&value) ? std::string()
                                                               : expected("a port", value);
        case Reading::word: {
            // Patroni translates the first, an old name, for the version of the server.
            constexpr std::array<std::string_view, 3> k_levels = {"hot_standby", "replica",
                                                                  "logical"};
            return std::ranges::count(k_levels, to_lower(settings::scalar_text(value))) > 0
                       ? std::string()
                       : expected("replica or logical", value);
        }
        default:
            return number_fault(setting, value);
    }
}

/// Empty: no problem that can be found without the server.
std::string value_fault(std::string_view name, const SettingRule& rule, const Value& value,
                        std::int64_t version) {
    const bool is_switch = settings::parse_bool(value).has_value();
    switch (rule.type) {
        case SettingType::any:
            return settings::parameter_text_fault(name, settings::scalar_text(value), version);
        case SettingType::boolean:
            return is_switch ? std::string() : expected("on or off", value);
        case SettingType::integer:
        case SettingType::real:
            return settings::parameter_number_fault(name, rule, settings::scalar_text(value),
                                                    version);
        case SettingType::word:
        case SettingType::word_or_boolean:
            break;
    }
    const bool takes_switch = rule.type == SettingType::word_or_boolean;
    return (is_switch && takes_switch) ||
                   std::ranges::count(rule.words, to_lower(settings::scalar_text(value))) > 0
               ? std::string()
               : expected(
                     "one of " + (takes_switch ? "on, off, " : std::string()) + joined(rule.words),
                     value);
}

/// Without known versions, a value is correct if any version accepts it.
std::string fault_in_all_versions(std::string_view name, const std::vector<SettingRule>& rules,
                                  const Value& value) {
    std::string fault;
    for (const SettingRule& rule : rules) {
        fault = value_fault(name, rule, value, rule.till == 0 ? k_newest_postgres : rule.till - 1);
        if (fault.empty()) {
            break;
        }
    }
    return fault;
}

/// Why the parameter would be no valid line of postgresql.conf, in any version.
std::string notation_fault(std::string_view name, const Value& value) {
    if (value.is_container()) {
        return expected("one value", value);
    }
    return settings::parameter_line_fault(name, settings::scalar_text(value));
}

/// Patroni omits a parameter that a server does not have, which is harmless. A wrong value is not:
/// Patroni replaces it, or PostgreSQL does not start.
ConfigFault parameter_fault(std::string_view name, const Value& value,
                            const ServerVersions& versions) {
    if (const auto similar = settings::similar_postgres_setting(name); !similar.empty()) {
        return {{}, "is not a PostgreSQL parameter; did you mean " + std::string(similar) + "?"};
    }
    const auto rules = settings::postgres_setting_rules(name);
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
        const auto rule = settings::postgres_setting_rule(name, version);
        if (!rule) {
            problems.push_back("has no effect on " + server + ", which does not have it");
        } else if (auto problem = value_fault(name, *rule, value, version); !problem.empty()) {
            problems.push_back(problem + " (" + server + ")");
            is_refused = true;
            stops_server = stops_server || rule->type == SettingType::any;
        } else {
            is_taken = true;
        }
    }
    return {{}, joined(problems, "; "), !is_refused || (is_taken && !stops_server)};
}

/// Without known versions, lines are correct if any version accepts them.
std::string hba_fault(const Value& value, const ServerVersions& versions) {
    if (!is_list_of_texts(value)) {
        return {};
    }
    const Value::Array& lines = *value.if_array();
    for (const std::int64_t version : versions) {
        if (auto fault = settings::hba_fault(lines, version); !fault.empty()) {
            return fault;
        }
    }
    // These versions have removed something.
    constexpr std::array<std::int64_t, 2> k_older{90600, 130000};
    const auto accepts = [&](std::int64_t version) {
        return settings::hba_fault(lines, version).empty();
    };
    if (!versions.empty() || std::ranges::any_of(k_older, accepts)) {
        return {};
    }
    return settings::hba_fault(lines, k_newest_postgres);
}

/// Patroni checks only a lower limit of the parameters that it passes on the command line.
std::string upper_limit_fault(const DynamicSetting& setting, const Value& value,
                              const ServerVersions& versions) {
    const auto number = settings::read_number(setting, value);
    if (!setting.name.starts_with(k_parameters) || setting.reading != Reading::parse_int ||
        !number) {
        return {};
    }
    const ConfigFault fault =
        parameter_fault(setting.name.substr(k_parameters.size()),
                        Value(*settings::parse_int(value, setting.unit)), versions);
    return fault.is_harmless ? std::string() : fault.problem;
}

/// Finds typing errors, and PostgreSQL parameters outside of their map.
std::string name_fault(std::string_view name) {
    // The first part that Patroni does not know may be the mistake.
    std::size_t end = name.find('.');
    while (end != std::string_view::npos && settings::find_dynamic_setting(name.substr(0, end))) {
        end = name.find('.', end + 1);
    }
    const bool is_map = end != std::string_view::npos;
    name = name.substr(0, end);
    const std::string_view level = name.substr(0, name.rfind('.') + 1);
    const std::string_view last = name.substr(level.size());
    if (!is_map && (level.empty() || level == "postgresql.") &&
        !settings::postgres_setting_rules(last).empty()) {
        return "is a PostgreSQL parameter: use -p " + std::string(last) +
               "=VALUE, or postgresql.parameters." + std::string(last);
    }
    std::vector<std::string_view> known;
    for (const DynamicSetting& setting : settings::dynamic_settings()) {
        if (setting.name.substr(0, setting.name.rfind('.') + 1) == level &&
            (!is_map || setting.reading == Reading::map)) {
            known.push_back(setting.name.substr(level.size()));
        }
    }
    std::string similar = std::string(closest(last, known));
    if (similar.empty() && level.empty() && !is_map) {
        const auto parameter = settings::similar_postgres_setting(last);
        similar = parameter.empty() ? "" : std::string(k_parameters) + std::string(parameter);
    } else if (!similar.empty()) {
        similar.insert(0, level);
    }
    return similar.empty() ? std::string()
                           : "is not a Patroni setting; did you mean " + similar + "?";
}

/// Where Patroni reads this setting instead; empty: in the dynamic configuration.
std::string_view other_place(std::string_view name) {
    const auto* own = std::ranges::find_if(k_set_elsewhere, [&](const auto& row) {
        return equals_ignoring_case(name.substr(0, row.first.size()), row.first) &&
               (name.size() == row.first.size() || name[row.first.size()] == '.');
    });
    return own == k_set_elsewhere.end() ? "" : own->second;
}

/// Our tables cannot know what a newer PostgreSQL accepts, so its faults are only warnings.
ConfigFault with_doubt_if_newer(ConfigFault fault, const ServerVersions& versions) {
    if (!fault.problem.empty() && !fault.is_harmless && is_newer_than_tables(versions)) {
        fault.problem += ". That is the rule of PostgreSQL " + postgres_version(k_newest_postgres) +
                         ", so check it for your version";
        fault.is_harmless = true;
    }
    return fault;
}

/// For "postgresql.parameters_replica.work_mem", returns "postgresql.parameters.work_mem". nullopt
/// if the setting is not for one role.
std::optional<std::string> name_for_all_roles(std::string_view name) {
    for (const std::string_view section : k_sections_with_roles) {
        for (const std::string_view role : k_role_suffixes) {
            const std::string own = std::string(section) + std::string(role);
            if (name == own || name.starts_with(own + ".")) {
                return std::string(section) + std::string(name.substr(own.size()));
            }
        }
    }
    return std::nullopt;
}

ConfigFault fault_of(const ConfigChange& setting, const ServerVersions& versions) {
    if (auto general = name_for_all_roles(setting.setting)) {
        if (general->starts_with(k_parameters) && settings::find_dynamic_setting(*general)) {
            return {{}, "has no effect, because all roles must have the same value", true};
        }
        return fault_of({*std::move(general), setting.before, setting.now}, versions);
    }
    const std::string_view name = setting.setting;
    if (const auto place = other_place(name); !place.empty()) {
        return {{}, "has no effect here: it is set by " + std::string(place), true};
    }
    if (const auto* known = settings::find_dynamic_setting(name); known != nullptr) {
        if (std::string fault = fault_of(*known, setting.now); !fault.empty()) {
            return {{}, std::move(fault)};
        }
        if (name == "postgresql.pg_hba") {
            return with_doubt_if_newer({{}, hba_fault(setting.now, versions)}, versions);
        }
        return with_doubt_if_newer({{}, upper_limit_fault(*known, setting.now, versions)},
                                   versions);
    }
    if (name.starts_with(k_parameters)) {
        const std::string_view parameter = name.substr(k_parameters.size());
        if (std::string fault = notation_fault(parameter, setting.now); !fault.empty()) {
            return {{}, std::move(fault)};
        }
        return with_doubt_if_newer(parameter_fault(parameter, setting.now, versions), versions);
    }
    if (std::string problem = name_fault(name); !problem.empty()) {
        return {{}, std::move(problem)};
    }
    const bool is_in_closed_map =
        name.starts_with("standby_cluster.") || name.starts_with("postgresql.callbacks.");
    return {{}, is_in_closed_map ? "has no effect, because Patroni has no such setting" : "", true};
}

/// What the parameters need from each other, and from the hosts. `section` begins their names.
std::vector<ConfigFault> start_faults(const settings::Parameters& parameters,
                                      const std::string& section, const ServerVersions& versions) {
    std::vector<ConfigFault> faults;
    for (const std::int64_t version :
         versions.empty() ? ServerVersions{k_newest_postgres} : versions) {
        for (auto& [name, problem] : settings::parameter_conflicts(parameters, version)) {
            faults.push_back(with_doubt_if_newer({section + name, std::move(problem)}, versions));
        }
    }
    for (auto& [name, problem] : settings::host_requirements(parameters)) {
        faults.push_back({section + name, std::move(problem), true});
    }
    return faults;
}

/// The same for the general parameters, and for what those of each role add to them.
std::vector<ConfigFault> start_faults(const Value& config, const ServerVersions& versions) {
    const settings::Parameters general = settings::parameters_of(config);
    auto faults = start_faults(general, std::string(k_parameters), versions);
    for (const std::string_view role : k_role_suffixes) {
        const std::string section = "parameters" + std::string(role);
        settings::Parameters merged = settings::parameters_of(config, section);
        if (merged.empty()) {
            continue;
        }
        merged.insert(general.begin(), general.end());
        for (ConfigFault& fault : start_faults(merged, "postgresql." + section + ".", versions)) {
            if (std::ranges::count(faults, fault.problem, &ConfigFault::problem) == 0) {
                faults.push_back(std::move(fault));
            }
        }
    }
    return faults;
}

std::vector<ConfigFault> all_faults(const Value& config, const ServerVersions& versions) {
    std::vector<ConfigFault> faults;
    for (const char* section : {"bootstrap", "dcs"}) {
        if (config.find(section) != nullptr) {
            return {
                {section,
                 "is not a setting. From a patroni.yml, use only the part below bootstrap.dcs"}};
        }
    }
    for (const ConfigChange& setting : flattened(config)) {
        if (setting.now.is_null()) {
            continue;
        }
        if (ConfigFault fault = fault_of(setting, versions); !fault.problem.empty()) {
            fault.setting = setting.setting;
            faults.push_back(std::move(fault));
        }
    }
    for (ConfigFault& fault : start_faults(config, versions)) {
        if (std::ranges::count(faults, fault.setting, &ConfigFault::setting) == 0) {
            faults.push_back(std::move(fault));
        }
    }
    std::ranges::move(slot_faults(config, versions), std::back_inserter(faults));
    const Value* standby = config.find("standby_cluster");
    const auto* source = standby != nullptr ? standby->if_object() : nullptr;
    if (source != nullptr && !settings::is_standby_cluster(config) &&
        std::ranges::any_of(*source,
                            [](const auto& field) { return settings::is_set(&field.second); })) {
        faults.push_back(
            {"standby_cluster", "has no effect without a host, a port or a restore_command"});
    }
    if (!settings::has_time_to_retry(config)) {
        faults.push_back(
            {"ttl",
             "must be at least loop_wait + 2 * retry_timeout. Raise ttl, or lower these two"});
    }
    return faults;
}

}  // namespace

std::vector<ConfigFault> config_faults(const Value& config, const Value& before,
                                       const ServerVersions& versions) {
    auto faults = all_faults(config, versions);
    const auto old = all_faults(before, versions);
    const std::set<ConfigFault> known(old.begin(), old.end());
    const auto changes = config_changes(before, config);
    // A changed setting without effect is reported again.
    std::erase_if(faults, [&](const ConfigFault& fault) {
        return known.contains(fault) &&
               !(fault.is_harmless &&
                 std::ranges::count(changes, fault.setting, &ConfigChange::setting) > 0);
    });
    return faults;
}

std::vector<ConfigFault> version_faults(const std::vector<ConfigChange>& changes,
                                        const PatroniVersions& versions) {
    constexpr Version k_quorum{4, 0, 0};
    if (versions.empty()) {
        return {};
    }
    std::vector<ConfigFault> faults;
    for (const ConfigChange& change : changes) {
        if (*versions.begin() < k_quorum && change.setting == "synchronous_mode" &&
            settings::is_quorum_mode(Value::object({{change.setting, change.now}}))) {
            faults.push_back(
                {change.setting,
                 "quorum needs Patroni 4.0 or later; earlier versions treat it as off"});
        }
        if (*versions.begin() < k_quorum &&
            change.setting == "postgresql.parameters.wal_log_hints" &&
            settings::parse_bool(change.now) == false) {
            faults.push_back({change.setting, "Patroni before 4.0 always has it on"});
        }
        if (*versions.begin() <= k_last_without_roles && !change.now.is_null() &&
            name_for_all_roles(change.setting)) {
            faults.push_back({change.setting,
                              "has no effect on Patroni " + to_string(*versions.begin()) +
                                  ", which has no settings for one role",
                              true});
        }
        const auto* known = std::ranges::find(k_since, change.setting, &SettingOfVersion::name);
        if (known != k_since.end() && !change.now.is_null() && *versions.begin() < known->since) {
            faults.push_back(
                {change.setting,
                 "has no effect on Patroni " + to_string(*versions.begin()) +
                     ", which does not have it" +
                     (known->before.empty() ? ""
                                            : "; its name there is " + std::string(known->before)),
                 true});
        }
    }
    return faults;
}

std::vector<std::string> settings_for_restart(const std::vector<ConfigChange>& changes,
                                              const ServerVersions& versions) {
    std::vector<std::string> names;
    for (const ConfigChange& change : changes) {
        if (!change.setting.starts_with(k_parameters) || !other_place(change.setting).empty()) {
            continue;
        }
        const auto name = std::string_view(change.setting).substr(k_parameters.size());
        const bool waits = versions.empty()
                               ? settings::needs_restart(name, 0)
                               : std::ranges::any_of(versions, [&](std::int64_t version) {
                                     return settings::postgres_setting_rule(name, version) &&
                                            settings::needs_restart(name, version);
                                 });
        if (waits && !is_same_value(change)) {
            names.push_back(escape_untrusted(name));
        }
    }
    return names;
}

}  // namespace patroni::change
