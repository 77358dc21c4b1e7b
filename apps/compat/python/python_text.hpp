// Python's built-in functions `str`, `repr`, `int` and `float`. patronictl prints most values with
// `str(value)` and reads numeric options with `int(text)`.
#pragma once

#include "python/python_value.hpp"

#include <patroni/types/value.hpp>

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace python {

/// Values look as in Python: `None`, `True`, `1.5`, `{'a': [1]}`. `repr` differs only for strings,
/// which it quotes, and for dates and similar types.
std::string str(const Value& value);
std::string str(const patroni::Value& value);
std::string repr(const Value& value);
std::string repr(const patroni::Value& value);
std::string repr(std::string_view text);
inline std::string repr(const std::string& text) {
    return repr(std::string_view(text));
}

/// `str` of a field of a JSON object; nullopt if it is missing (nullptr) or null.
std::optional<std::string> text_of(const patroni::Value* value);

/// `int(text)` and `float(text)`, which accept blanks around the number and single underscores
/// between digits. nullopt if Python raises ValueError, and for an integer beyond 64 bits.
std::optional<std::int64_t> parse_int(std::string_view text);
std::optional<double> parse_float(std::string_view text);

}  // namespace python
