#pragma once

#include "console/actions/changes.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace console {

// The files of the console's host are of no use to its visitors.

/// Replaces each absolute path in a message by "PATH". The keys below `key_prefix` in the DCS are
/// no files, so they stay.
std::string without_paths(const std::string& text, std::string_view key_prefix = {});

/// Removes the options of a patctl command that name a file, such as `-c`, and `--api-user`, which
/// needs one. On another host patctl finds its own configuration.
std::string without_file_options(std::string command);

/// A change as a visitor may see it: for a viewer without the files of the console's host.
std::optional<Change> shown_change(const Change* change, bool is_operator);

}  // namespace console
