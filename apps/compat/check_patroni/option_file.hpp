#pragma once

#include <patroni/types/result.hpp>

#include <map>
#include <string>
#include <string_view>

namespace check_patroni {

/// The sections of an INI file as Python's ConfigParser reads them, by section and key. A line is
/// `key = value` or `key: value`, with keys in lower case. Lines that begin with `#` or `;` are
/// comments, and an indented line continues the value above it. [DEFAULT] applies to all sections,
/// and `%(key)s` is replaced by the value of that key.
using OptionFile = std::map<std::string, std::map<std::string, std::string>, std::less<>>;

/// Error `config` with file and line for an invalid or repeated line.
patroni::Result<OptionFile> parse_option_file(std::string_view text, const std::string& file);

}  // namespace check_patroni
