#include "cluster_settings/dynamic_config.hpp"

#include "base/text.hpp"
#include "cluster_settings/setting_value.hpp"

#include <algorithm>
#include <array>

namespace patroni::cluster_settings {
namespace {

constexpr std::string_view k_parameters = "postgresql.parameters.";

/// Consul allows no longer session. A larger number usually has the wrong unit.
constexpr double k_day = 24 * 3600;
/// For timeouts that are meant never to pass.
constexpr double k_ten_years = 3650 * k_day;

constexpr std::array k_settings = {
    DynamicSetting{"ttl", Reading::python_int, 30, 20, "s", false, k_day},
    DynamicSetting{"loop_wait", Reading::python_int, 10, 1, "s", false, k_day},
    DynamicSetting{"retry_timeout", Reading::python_int, 10, 3, "s", false, k_day},
    DynamicSetting{"maximum_lag_on_failover", Reading::parse_int, 1048576, 0, "B"},
    DynamicSetting{"maximum_lag_on_syncnode", Reading::parse_int, -1, -1, "B"},
    DynamicSetting{"synchronous_node_count", Reading::parse_int, 1, 1},
    DynamicSetting{"primary_start_timeout", Reading::parse_int, 300, 0, "s", false, k_ten_years},
    DynamicSetting{"master_start_timeout", Reading::parse_int, 300, 0, "s", false, k_ten_years},
    DynamicSetting{"primary_stop_timeout", Reading::parse_int, 0, 0, "s", false, k_ten_years},
    DynamicSetting{"master_stop_timeout", Reading::parse_int, 0, 0, "s", false, k_ten_years},
    DynamicSetting{"primary_race_backoff", Reading::parse_int, 0, 0, "s", false, k_day},
    DynamicSetting{"max_timelines_history", Reading::parse_int},
    DynamicSetting{"member_slots_ttl", Reading::parse_int, 1800, 0, "s", true},
    DynamicSetting{"synchronous_mode", Reading::is_truthy},  // Or "quorum".
    DynamicSetting{"synchronous_mode_strict", Reading::is_truthy},
    DynamicSetting{"synchronous_cross_site", Reading::text},
    DynamicSetting{"manage_synchronized_standby_slots", Reading::is_truthy},
    DynamicSetting{"failsafe_mode", Reading::is_truthy},
    DynamicSetting{"check_timeline", Reading::is_truthy},
    DynamicSetting{"pause", Reading::is_truthy},
    DynamicSetting{"ignore_slots", Reading::list},
    DynamicSetting{"slots", Reading::map},
    DynamicSetting{"permanent_slots", Reading::map},
    DynamicSetting{"permanent_replication_slots", Reading::map},
    DynamicSetting{"standby_cluster", Reading::map},
    DynamicSetting{"standby_cluster.host", Reading::text},
    DynamicSetting{"standby_cluster.port", Reading::port},
    DynamicSetting{"standby_cluster.primary_slot_name", Reading::text},
    DynamicSetting{"standby_cluster.application_name", Reading::text},
    DynamicSetting{"standby_cluster.restore_command", Reading::text},
    DynamicSetting{"standby_cluster.archive_cleanup_command", Reading::text},
    DynamicSetting{"standby_cluster.recovery_min_apply_delay", Reading::parse_int, 0, 0, "ms",
                   true},
    DynamicSetting{"standby_cluster.create_replica_methods", Reading::texts},
    DynamicSetting{"postgresql", Reading::map},
    DynamicSetting{"postgresql.parameters", Reading::map},
    DynamicSetting{"postgresql.recovery_conf", Reading::map},
    DynamicSetting{"postgresql.callbacks", Reading::map},
    DynamicSetting{"postgresql.callbacks.on_start", Reading::text},
    DynamicSetting{"postgresql.callbacks.on_stop", Reading::text},
    DynamicSetting{"postgresql.callbacks.on_restart", Reading::text},
    DynamicSetting{"postgresql.callbacks.on_reload", Reading::text},
    DynamicSetting{"postgresql.callbacks.on_role_change", Reading::text},
    DynamicSetting{"postgresql.pre_promote", Reading::text},
    DynamicSetting{"postgresql.before_stop", Reading::text},
    DynamicSetting{"postgresql.pg_hba", Reading::texts},
    DynamicSetting{"postgresql.pg_ident", Reading::texts},
    DynamicSetting{"postgresql.pg_hosts", Reading::texts},
    DynamicSetting{"postgresql.create_replica_methods", Reading::texts},
    DynamicSetting{"postgresql.create_replica_method", Reading::texts},
    DynamicSetting{"postgresql.basebackup", Reading::options},
    DynamicSetting{"postgresql.rewind", Reading::options},
    DynamicSetting{"postgresql.pg_ctl_timeout", Reading::python_float, 60, 0, "s"},
    DynamicSetting{"postgresql.use_slots", Reading::is_truthy, 1},
    DynamicSetting{"postgresql.use_pg_rewind", Reading::is_set},
    DynamicSetting{"postgresql.use_unix_socket", Reading::is_set},
    DynamicSetting{"postgresql.use_unix_socket_repl", Reading::is_set},
    DynamicSetting{"postgresql.remove_data_directory_on_rewind_failure", Reading::is_set},
    DynamicSetting{"postgresql.remove_data_directory_on_diverged_timelines", Reading::is_set},
    // Patroni sets these on PostgreSQL's command line. It replaces invalid and lower values by the
    // default.
    DynamicSetting{"postgresql.parameters.max_connections", Reading::parse_int, 100, 25},
    DynamicSetting{"postgresql.parameters.max_wal_senders", Reading::parse_int, 10, 3},
    DynamicSetting{"postgresql.parameters.max_replication_slots", Reading::parse_int, 10, 4},
    DynamicSetting{"postgresql.parameters.max_locks_per_transaction", Reading::parse_int, 64, 32},
    DynamicSetting{"postgresql.parameters.max_worker_processes", Reading::parse_int, 8, 2},
    DynamicSetting{"postgresql.parameters.max_prepared_transactions", Reading::parse_int},
    DynamicSetting{"postgresql.parameters.wal_keep_segments", Reading::parse_int, 8, 1},
    DynamicSetting{"postgresql.parameters.wal_keep_size", Reading::parse_int, 128, 16, "MB", true},
    DynamicSetting{"postgresql.parameters.track_commit_timestamp", Reading::parse_bool},
    DynamicSetting{"postgresql.parameters.wal_log_hints", Reading::parse_bool, 1},
    DynamicSetting{"postgresql.parameters.hot_standby", Reading::parse_bool, 1, 1},
    DynamicSetting{"postgresql.parameters.wal_level", Reading::word},
    // Patroni parses these itself, and fails if they are not strings.
    DynamicSetting{"postgresql.parameters.unix_socket_directories", Reading::text},
    DynamicSetting{"postgresql.parameters.hba_file", Reading::text},
    DynamicSetting{"postgresql.parameters.ident_file", Reading::text},
};

/// Patroni fails if these are not maps.
constexpr std::array<std::string_view, 4> k_sections = {
    "standby_cluster", "postgresql", "postgresql.parameters", "postgresql.recovery_conf"};

const Value* find_below(const Value& config, std::string_view name) {
    const std::size_t dot = name.find('.');
    const Value* value = config.find(name.substr(0, dot));
    if (value == nullptr || dot == std::string_view::npos) {
        return value;
    }
    return find_below(*value, name.substr(dot + 1));
}

}  // namespace

std::span<const DynamicSetting> dynamic_settings() {
    return k_settings;
}

const DynamicSetting* find_dynamic_setting(std::string_view name) {
    const bool is_parameter = name.starts_with(k_parameters);
    const auto* setting = std::ranges::find_if(k_settings, [&](const DynamicSetting& known) {
        return is_parameter ? equals_ignoring_case(known.name, name) : known.name == name;
    });
    return setting == k_settings.end() ? nullptr : setting;
}

std::optional<double> read_number(const DynamicSetting& setting, const Value& value) {
    switch (setting.reading) {
        case Reading::python_int:
            return python_int(value);
        case Reading::python_float:
            return python_float(value);
        case Reading::parse_int:
            return parse_int(value, setting.takes_units ? setting.unit : "");
        case Reading::parse_bool: {
            const auto flag = parse_bool(value);
            return flag ? std::optional(*flag ? 1.0 : 0.0) : std::nullopt;
        }
        case Reading::is_truthy:
            return is_truthy(&value) ? 1 : 0;
        case Reading::is_set:
            return is_set(&value) ? 1 : 0;
        default:
            return std::nullopt;
    }
}

std::int64_t number_in_effect(const Value& config, std::string_view name) {
    const DynamicSetting& setting = *find_dynamic_setting(name);
    const Value* value = config.find(name);
    const auto read = value != nullptr ? read_number(setting, *value) : std::nullopt;
    constexpr double k_max = 9e18;  // Python's integers are unlimited.
    return static_cast<std::int64_t>(
        std::clamp(read.value_or(setting.default_value), -k_max, k_max));
}

std::uint64_t maximum_lag_on_failover(const Value& config) {
    return static_cast<std::uint64_t>(
        std::max<std::int64_t>(number_in_effect(config, "maximum_lag_on_failover"), 0));
}

std::chrono::seconds loop_wait(const Value& config) {
    return std::chrono::seconds(
        std::clamp<std::int64_t>(number_in_effect(config, "loop_wait"), 1, 600));
}

std::chrono::seconds primary_start_timeout(const Value& config) {
    constexpr std::int64_t k_max = 10LL * 365 * 24 * 3600;
    const char* name = config.find("primary_start_timeout") != nullptr ? "primary_start_timeout"
                                                                       : "master_start_timeout";
    return std::chrono::seconds(std::clamp<std::int64_t>(number_in_effect(config, name), 0, k_max));
}

std::chrono::seconds race_backoff(const Value& config) {
    const std::chrono::seconds backoff(std::min(number_in_effect(config, "primary_race_backoff"),
                                                static_cast<std::int64_t>(k_ten_years)));
    if (backoff.count() <= 0 || is_standby_cluster(config)) {
        return {};
    }
    return std::max(backoff, loop_wait(config));  // They always wait for one HA loop.
}

std::chrono::milliseconds delay_of_all_replicas(const Value& config) {
    for (const char* section_name :
         {"postgresql.parameters_replica", "postgresql.parameters", "postgresql.recovery_conf"}) {
        const Value* section = find_below(config, section_name);
        if (section == nullptr || section->if_object() == nullptr) {
            continue;
        }
        for (const auto& [name, value] : *section->if_object()) {
            if (equals_ignoring_case(name, "recovery_min_apply_delay")) {
                return std::chrono::milliseconds(parse_int(value, "ms").value_or(0));
            }
        }
    }
    return {};
}

bool has_time_to_retry(const Value& config) {
    return number_in_effect(config, "loop_wait") + 2 * number_in_effect(config, "retry_timeout") <=
           number_in_effect(config, "ttl");
}

Value pending_changes(const Value& reason, const Value& config) {
    const auto* all = reason.if_object();
    if (all == nullptr || config.if_object() == nullptr) {
        return reason;
    }
    Value changes = Value::object();
    for (const auto& [name, change] : *all) {
        const std::string whole_name = std::string(k_parameters) + name;
        const DynamicSetting* setting = find_dynamic_setting(whole_name);
        const Value* next = change.find("new_value");
        const auto number =
            setting != nullptr && next != nullptr ? read_number(*setting, *next) : std::nullopt;
        const Value* value = find_below(config, whole_name);
        const auto configured =
            number && value != nullptr ? read_number(*setting, *value) : std::nullopt;
        if (!number || *number == configured.value_or(setting->default_value)) {
            changes.set(name, change);
        }
    }
    return changes;
}

std::string loop_failure_reason(const Value& config) {
    // Patroni uses the first one that is set.
    for (const char* name : {"permanent_replication_slots", "permanent_slots", "slots"}) {
        const Value* slots = config.find(name);
        if (!is_set(slots)) {
            continue;
        }
        const std::string* text = slots->if_string();
        return slots->if_object() != nullptr
                   ? std::string()
                   : std::string(name) + " is " +
                         in_quotes(text != nullptr ? *text : slots->to_json()) +
                         ", so every HA loop of Patroni fails: no member can stay leader or take "
                         "over. Set it to a map of slots";
    }
    return {};
}

std::string ignored_reason(const Value& config) {
    const auto explain = [](std::string_view name, const Value& value, const char* wanted) {
        const std::string* text = value.if_string();
        return std::string(name) + " is " + in_quotes(text != nullptr ? *text : value.to_json()) +
               ", which Patroni cannot read. Members ignore changes of ttl, loop_wait, "
               "retry_timeout and postgresql until it is " +
               wanted;
    };
    for (const DynamicSetting& setting : k_settings) {
        if (setting.reading == Reading::python_int) {
            const Value* value = find_below(config, setting.name);
            if (value != nullptr && !python_int(*value)) {
                return explain(setting.name, *value, "a whole number of seconds without a unit");
            }
        } else if (std::ranges::count(k_sections, setting.name) > 0) {
            const Value* value = find_below(config, setting.name);
            if (is_set(value) && value->if_object() == nullptr) {
                return explain(setting.name, *value, "a map of settings");
            }
        } else if (setting.reading == Reading::text && setting.name.starts_with(k_parameters)) {
            const Value* value = find_below(config, setting.name);
            if (value != nullptr && !value->is_null() && value->if_string() == nullptr) {
                return explain(setting.name, *value, "a string");
            }
        }
    }
    return {};
}

}  // namespace patroni::cluster_settings
