#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace patroni {

void append_utf8(std::string& out, char32_t point);

/// Invalid bytes become U+FFFD.
std::u32string decode_utf8(std::string_view text);

std::size_t valid_utf8_size(std::string_view text);

/// Converts UTF-16 to UTF-8 if it has a byte order mark, and removes the mark. nullopt if
/// that conversion fails. Other text is not checked.
std::optional<std::string> without_byte_order_mark(std::string_view text);

}  // namespace patroni
