// The meaning of unquoted words in YAML 1.1, as PyYAML and so Patroni reads them: 12 is a number,
// `off` a boolean, pg1 a string.
#pragma once

#include <patroni/types/value.hpp>

#include <string_view>

namespace patroni::codec {

/// `merge` is the key `<<`, `default_value` the word `=`.
enum class ScalarKind { text, null, boolean, integer, real, timestamp, merge, default_value };

ScalarKind classify_plain_scalar(std::string_view text);

std::string_view without_sign(std::string_view number);

/// Dates stay strings. A float has Python's digits, or is `Infinity`, `-Infinity` or `NaN`, as in
/// Python's JSON.
Value resolve_plain_scalar(std::string_view text);

}  // namespace patroni::codec
