// The files in $XDG_CACHE_HOME/patctl or ~/.cache/patctl.
#pragma once

#include "client_config/environment.hpp"

#include <patroni/types/value.hpp>

#include <filesystem>
#include <optional>
#include <system_error>

namespace patroni::client_config {

/// nullopt without a cache directory.
std::optional<std::filesystem::path> cache_directory(const Environment& environment);

/// Returns null if the file is unusable.
Value read_cache_file(const std::filesystem::path& file);

/// Replaces the file atomically, because another process may be reading it, or another thread
/// writing it. A new directory is private. Only `check_known_members` reports a failure.
std::error_code write_cache_file(const std::filesystem::path& file, const Value& document);

}  // namespace patroni::client_config
