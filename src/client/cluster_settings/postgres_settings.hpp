#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

namespace patroni::cluster_settings {

enum class SettingType {
    any,
    boolean,
    integer,
    real,
    word,             ///< One of `words`.
    word_or_boolean,  ///< One of `words`, or a boolean.
};

/// The values that Patroni accepts in some versions of PostgreSQL. It replaces a number outside
/// the range by the nearest limit. It leaves out any other value, and the default applies.
struct SettingRule {
    SettingType type = SettingType::any;
    std::int64_t since = 0;  ///< As `server_version`: 90600, 150000.
    std::int64_t till = 0;   ///< The first version without the rule; 0: none.
    std::vector<std::string_view> words;
    double min_value = 0;  ///< Of a number, in `unit`.
    double max_value = 0;
    std::string_view unit = {};  ///< Of a bare number: "8kB", "ms", or none.

    bool holds_for(std::int64_t version) const {
        return version >= since && (till == 0 || version < till);
    }
};

/// The rules of PostgreSQL 9.3 to 18, the oldest first. Empty for unknown settings, such as those
/// of extensions. Ignores case.
std::vector<SettingRule> postgres_setting_rules(std::string_view name);

/// The setting that was probably meant by an unknown name, or empty. Names with dots belong to
/// extensions.
std::string_view similar_postgres_setting(std::string_view name);

/// nullopt if this version does not have the setting.
std::optional<SettingRule> postgres_setting_rule(std::string_view name, std::int64_t version);

/// The names of the IANA time zone database.
std::vector<std::string_view> time_zone_names();

/// True if PostgreSQL applies a new value only at its start.
bool needs_restart(std::string_view setting, std::int64_t version);

}  // namespace patroni::cluster_settings
