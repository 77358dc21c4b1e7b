// The files in $XDG_CACHE_HOME/patctl or ~/.cache/patctl.
#pragma once

#include "client_config/environment.hpp"

#include <patroni/types/value.hpp>

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>

namespace patroni::client_config {

/// nullopt without a cache directory.
std::optional<std::filesystem::path> cache_directory(const Environment& environment);

/// The same time means that no file has changed. nullopt if that is unknown.
std::optional<std::filesystem::file_time_type> last_change_of_cache(const Environment& environment);

/// Empty if the file is unusable.
std::string read_cache_text(const std::filesystem::path& file);
/// Returns null if the file is unusable.
Value read_cache_file(const std::filesystem::path& file);

/// Replaces the file atomically, because another process may be reading it, or another thread
/// writing it. A new directory is private. Only `check_known_members` reports a failure.
std::error_code write_cache_file(const std::filesystem::path& file, std::string_view text);

}  // namespace patroni::client_config
