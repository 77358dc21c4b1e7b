// Where Patroni reads each of its settings. It ignores them at any other place, without a message.
#pragma once

#include <patroni/types/value.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patroni::setting_checks {

struct MisplacedSetting {
    std::string name;   ///< As written, up to the part that is at the wrong place.
    std::string place;  ///< Where it belongs: "synchronous_mode in the dynamic configuration".
    /// Its full name in the dynamic configuration; empty if it does not belong there.
    std::string dynamic_name = {};
};

/// `name` is a full name in the dynamic configuration. Returns nullopt if Patroni reads it there,
/// or does not know it at all.
std::optional<MisplacedSetting> misplaced_in_dynamic(std::string_view name);

/// Returns a recovery parameter in `postgresql.parameters` of a dynamic configuration; empty if
/// there is none. With one, Patroni ignores all of `postgresql.recovery_conf`.
std::string parameter_that_hides_recovery_conf(const Value& config);

/// Like `misplaced_in_dynamic`, for all settings in the file of a member, outside of `bootstrap`.
std::vector<MisplacedSetting> misplaced_in_file(const Value& file);

}  // namespace patroni::setting_checks
