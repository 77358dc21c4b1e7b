// The settings of the dynamic configuration that Patroni itself reads. Invalid values have no
// effect, or an unexpected one.
#pragma once

#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace patroni::cluster_settings {

/// How Patroni reads a setting, with the functions of setting_value.hpp.
enum class Reading {
    python_int,
    python_float,
    parse_int,
    parse_bool,
    is_truthy,  ///< Invalid values are off.
    is_set,     ///< On for everything that is true in Python, even the string "off".
    word,
    text,
    port,  ///< One port, or several with commas.
    list,
    texts,
    map,
    options,  ///< Of a program: a list or a map.
};

struct DynamicSetting {
    std::string_view name;  ///< Such as "postgresql.use_slots".
    Reading reading;
    double default_value = 0;  ///< In effect without a valid value; 1 is on.
    double min_value = 0;
    /// The unit of a bare number: "B", "s", "MB", or none.
    std::string_view unit = {};
    bool takes_units = false;  ///< True if Patroni accepts values such as "2h".
    double max_value = 0;      ///< Our own limit, because Patroni has none. 0: none.
};

std::span<const DynamicSetting> dynamic_settings();

/// Returns nullptr if Patroni does not read the setting itself, as for most PostgreSQL parameters.
/// Ignores case in parameter names only.
const DynamicSetting* find_dynamic_setting(std::string_view name);

/// The value as Patroni reads it; 1 and 0 for a switch. nullopt if it is invalid or not a number.
std::optional<double> read_number(const DynamicSetting& setting, const Value& value);

/// The value in effect, which is the default without a valid one. `name` must be a numeric
/// top-level setting.
std::int64_t number_in_effect(const Value& config, std::string_view name);

std::chrono::seconds loop_wait(const Value& config);
/// In bytes; 0 for a negative setting.
std::uint64_t maximum_lag_on_failover(const Value& config);

/// How long Patroni waits for a starting primary before it fails over. 0: not at all.
std::chrono::seconds primary_start_timeout(const Value& config);

/// The longest time for which replicas leave a free leader lock alone (Patroni >= 5.0.0).
std::chrono::seconds race_backoff(const Value& config);

/// `recovery_min_apply_delay` in the parameters of replicas or in `recovery_conf`; 0 without a
/// valid one.
std::chrono::milliseconds delay_of_all_replicas(const Value& config);

/// True if `loop_wait + 2 * retry_timeout <= ttl`: Patroni can retry the DCS before the leader lock
/// expires. Since 3.2, Patroni lowers the first two otherwise.
bool has_time_to_retry(const Value& config);

/// The part of `pending_restart_reason` that a restart changes. After ALTER SYSTEM, Patroni also
/// names settings that it passes to PostgreSQL itself, and these stay as configured.
Value pending_changes(const Value& reason, const Value& config);

/// Why every HA loop fails with this configuration, or empty.
std::string loop_failure_reason(const Value& config);

/// Why members ignore changes of `ttl`, `loop_wait`, `retry_timeout` and `postgresql`: Patroni
/// fails at an invalid value and keeps the old ones. Empty if they are applied.
std::string ignored_reason(const Value& config);

}  // namespace patroni::cluster_settings
