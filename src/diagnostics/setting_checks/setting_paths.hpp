// In a key, dots form a path down to the name of a parameter, which can have dots of its own.
#pragma once

#include <patroni/types/value.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace patroni::setting_checks {

/// Splits a full name into the keys of nested maps.
std::vector<std::string> setting_path(std::string_view name);

/// Returns the patch with nested maps instead of such keys. A null stays if `stored` has that very
/// key, so that it is removed.
Value patch_with_paths(const Value& patch, const Value& stored = {});

/// The same for a whole configuration. A key stays if `stored` has it with the same value.
Value config_with_paths(const Value& config, const Value& stored);

/// Removes a setting by its full name, and each key with dots that spells the same name.
void remove_setting(Value& config, std::string_view name);

/// False for the maps of parameters. `section` is empty, or ends with a dot.
bool has_paths(std::string_view section);

}  // namespace patroni::setting_checks
