#include "setting_checks/config_rules.hpp"

#include "base/closest.hpp"
#include "base/postgres_version.hpp"
#include "base/text.hpp"
#include "cluster_settings/dynamic_config.hpp"
#include "cluster_settings/known_patroni.hpp"
#include "cluster_settings/parameter_conflicts.hpp"
#include "cluster_settings/postgres_settings.hpp"
#include "cluster_settings/setting_value.hpp"
#include "setting_checks/role_settings.hpp"
#include "setting_checks/setting_places.hpp"
#include "setting_checks/slot_rules.hpp"
#include "setting_checks/value_rules.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <set>
#include <string_view>

namespace patroni::setting_checks {
namespace {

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
    SettingOfVersion{"primary_race_backoff", cluster_settings::k_patroni_5},
    SettingOfVersion{"synchronous_cross_site", cluster_settings::k_patroni_5},
    SettingOfVersion{"manage_synchronized_standby_slots", cluster_settings::k_patroni_5},
    SettingOfVersion{"standby_cluster.application_name", cluster_settings::k_patroni_5},
    SettingOfVersion{"postgresql.rewind", cluster_settings::k_patroni_5},
};

/// Patroni checks only a lower limit of the parameters that it passes on the command line.
std::string upper_limit_fault(const cluster_settings::DynamicSetting& setting, const Value& value,
                              const ServerVersions& versions) {
    const auto number = cluster_settings::read_number(setting, value);
    if (!setting.name.starts_with(k_parameters) ||
        setting.reading != cluster_settings::Reading::parse_int || !number) {
        return {};
    }
    const ConfigFault fault =
        parameter_fault(setting.name.substr(k_parameters.size()),
                        Value(*cluster_settings::parse_int(value, setting.unit)), versions);
    return fault.is_harmless ? std::string() : fault.problem;
}

/// Finds typing errors, and PostgreSQL parameters outside of their map.
std::string name_fault(std::string_view name) {
    // The first part that Patroni does not know may be the mistake.
    std::size_t end = name.find('.');
    while (end != std::string_view::npos &&
           cluster_settings::find_dynamic_setting(name.substr(0, end))) {
        end = name.find('.', end + 1);
    }
    const bool is_map = end != std::string_view::npos;
    name = name.substr(0, end);
    const std::string_view level = name.substr(0, name.rfind('.') + 1);
    const std::string_view last = name.substr(level.size());
    if (!is_map && (level.empty() || level == "postgresql.") &&
        !cluster_settings::postgres_setting_rules(last).empty()) {
        return "is a PostgreSQL parameter: use -p " + std::string(last) +
               "=VALUE, or postgresql.parameters." + std::string(last);
    }
    std::vector<std::string_view> known;
    for (const cluster_settings::DynamicSetting& setting : cluster_settings::dynamic_settings()) {
        if (setting.name.substr(0, setting.name.rfind('.') + 1) == level &&
            (!is_map || setting.reading == cluster_settings::Reading::map)) {
            known.push_back(setting.name.substr(level.size()));
        }
    }
    std::string similar = std::string(closest(last, known));
    if (similar.empty() && level.empty() && !is_map) {
        const auto parameter = cluster_settings::similar_postgres_setting(last);
        similar = parameter.empty() ? "" : std::string(k_parameters) + std::string(parameter);
    } else if (!similar.empty()) {
        similar.insert(0, level);
    }
    return similar.empty() ? std::string()
                           : "is not a Patroni setting; did you mean " + similar + "?";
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

ConfigFault fault_of(const ConfigChange& setting, const ServerVersions& versions) {
    if (auto general = name_for_all_roles(setting.setting)) {
        if (is_same_for_all_roles(*general)) {
            return {{}, "has no effect, because all roles must have the same value", true};
        }
        return fault_of({*std::move(general), setting.before, setting.now}, versions);
    }
    const std::string_view name = setting.setting;
    if (const auto wrong = misplaced_in_dynamic(name)) {
        // The settings of a member's file are common in working configurations.
        return {.setting = {},
                .problem = "has no effect here: use " + wrong->place,
                .is_harmless = wrong->dynamic_name.empty() || name.starts_with(k_parameters),
                .is_misplaced = true};
    }
    if (name.ends_with('"') && !name.starts_with(k_parameters)) {
        return {{},
                "has no effect, because Patroni reads no key with dots. Remove it with "
                "null, and set it again"};
    }
    if (const auto* known = cluster_settings::find_dynamic_setting(name); known != nullptr) {
        if (std::string fault = patroni_setting_fault(*known, setting.now); !fault.empty()) {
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
std::vector<ConfigFault> start_faults(const cluster_settings::Parameters& parameters,
                                      const std::string& section, const ServerVersions& versions) {
    std::vector<ConfigFault> faults;
    for (const std::int64_t version :
         versions.empty() ? ServerVersions{k_newest_postgres} : versions) {
        for (auto& [name, problem] : cluster_settings::parameter_conflicts(parameters, version)) {
            faults.push_back(with_doubt_if_newer({section + name, std::move(problem)}, versions));
        }
    }
    for (auto& [name, problem] : cluster_settings::host_requirements(parameters)) {
        faults.push_back({section + name, std::move(problem), true});
    }
    return faults;
}

/// The same for the general parameters, and for what those of each role add to them.
std::vector<ConfigFault> start_faults(const Value& config, const ServerVersions& versions) {
    const cluster_settings::Parameters general = cluster_settings::parameters_of(config);
    auto faults = start_faults(general, std::string(k_parameters), versions);
    for (const Role role : k_roles) {
        const std::string section = section_for_role("parameters", role);
        cluster_settings::Parameters merged = cluster_settings::parameters_of(config, section);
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

/// Nothing is missed if `parameters` has the same value.
std::vector<ConfigFault> recovery_conf_faults(const Value& config) {
    constexpr std::string_view k_section = "postgresql.recovery_conf.";
    const std::string cause = parameter_that_hides_recovery_conf(config);
    std::vector<ConfigFault> faults;
    if (cause.empty()) {
        return faults;
    }
    for (const ConfigChange& setting : flattened(config)) {
        if (!setting.setting.starts_with(k_section) || setting.now.is_null()) {
            continue;
        }
        const std::string name = setting.setting.substr(k_section.size());
        if (cluster_settings::parameter_of(config, name) !=
            cluster_settings::scalar_text(setting.now)) {
            faults.push_back({.setting = setting.setting,
                              .problem = "has no effect while postgresql.parameters has " + cause +
                                         ": use " + std::string(k_parameters) +
                                         escape_untrusted(name, 64),
                              .is_harmless = true,
                              .is_misplaced = true});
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
    std::ranges::move(recovery_conf_faults(config), std::back_inserter(faults));
    std::ranges::move(slot_faults(config, versions), std::back_inserter(faults));
    const Value* standby = config.find("standby_cluster");
    const auto* source = standby != nullptr ? standby->if_object() : nullptr;
    if (source != nullptr && !cluster_settings::is_standby_cluster(config) &&
        std::ranges::any_of(
            *source, [](const auto& field) { return cluster_settings::is_set(&field.second); })) {
        faults.push_back(
            {"standby_cluster", "has no effect without a host, a port or a restore_command"});
    }
    if (!cluster_settings::has_time_to_retry(config)) {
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
    const auto is_changed = [&](const ConfigFault& fault) {
        return std::ranges::contains(changes, fault.setting, &ConfigChange::setting);
    };
    // A changed setting without effect is reported again.
    std::erase_if(faults, [&](const ConfigFault& fault) {
        return known.contains(fault) &&
               !((fault.is_harmless || fault.is_misplaced) && is_changed(fault));
    });
    // A stored setting blocks nothing, even if it loses its effect by this change.
    for (ConfigFault& fault : faults) {
        fault.is_misplaced = fault.is_misplaced && is_changed(fault);
    }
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
            cluster_settings::is_quorum_mode(Value::object({{change.setting, change.now}}))) {
            faults.push_back(
                {change.setting,
                 "quorum needs Patroni 4.0 or later; earlier versions treat it as off"});
        }
        if (*versions.begin() < k_quorum &&
            change.setting == "postgresql.parameters.wal_log_hints" &&
            cluster_settings::parse_bool(change.now) == false) {
            faults.push_back({change.setting, "Patroni before 4.0 always has it on"});
        }
        if (!change.now.is_null() && name_for_all_roles(change.setting) &&
            *versions.begin() < cluster_settings::k_patroni_5) {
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
    for (ConfigChange change : changes) {
        if (auto general = name_for_all_roles(change.setting);
            general && !is_same_for_all_roles(*general)) {
            change.setting = *std::move(general);
        }
        if (!change.setting.starts_with(k_parameters) || misplaced_in_dynamic(change.setting)) {
            continue;
        }
        const auto name = std::string_view(change.setting).substr(k_parameters.size());
        const bool waits =
            versions.empty() ? cluster_settings::needs_restart(name, 0)
                             : std::ranges::any_of(versions, [&](std::int64_t version) {
                                   return cluster_settings::postgres_setting_rule(name, version) &&
                                          cluster_settings::needs_restart(name, version);
                               });
        if (waits && !is_same_value(change) &&
            !std::ranges::contains(names, escape_untrusted(name))) {
            names.push_back(escape_untrusted(name));
        }
    }
    return names;
}

}  // namespace patroni::setting_checks
