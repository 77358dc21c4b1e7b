#pragma once

#include <span>
#include <string_view>

namespace patroni {

/// Returns the known word that was probably meant, or an empty text. It differs by two letters at
/// most, or by one in words of less than five letters. Ignores case. The result points into
/// `known`.
std::string_view closest(std::string_view word, std::span<const std::string_view> known);

}  // namespace patroni
