#pragma once

// The differences between two dynamic configurations.

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::setting_checks {

inline constexpr std::string_view k_parameters = "postgresql.parameters.";

struct ConfigChange {
    std::string setting;  ///< Full name: "postgresql.parameters.work_mem".
    Value before;         ///< null: not set.
    Value now;            ///< null: removed.

    /// "ttl 30 -> 20", escaped. For a list, it has the added and removed entries.
    std::string text() const;
};

/// Sorted by name.
std::vector<ConfigChange> config_changes(const Value& before, const Value& now);

/// Returns the entries of `list` that `other` lacks.
std::vector<const Value*> entries_missing_from(const Value::Array& other, const Value::Array& list);

/// Returns each setting with its full name and its value in `now`, sorted by name.
std::vector<ConfigChange> flattened(const Value& config);

/// True if a parameter is only written differently: 2GB is 2048MB, on is true, and a written
/// default is the default.
bool is_same_value(const ConfigChange& change);

/// Escaped, at most 60 characters.
std::string shown(const Value& value);

}  // namespace patroni::setting_checks
