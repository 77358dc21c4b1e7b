#pragma once

#include <patroni/types/timestamp.hpp>

#include <cstddef>
#include <string>
#include <string_view>

namespace console {

/// Cuts the middle of a name that is longer than `max` characters. Names often differ at their end.
std::string shortened(std::string_view name, std::size_t max);
/// "14:02:10" in UTC; with the date, unless it is today.
std::string time_text(patroni::WallTime at);

/// "5,012".
std::string count_text(std::size_t count);
/// "three" up to twelve, then digits.
std::string number_word(std::size_t count);
std::string capitalized(std::string text);
/// For lists: "Receive lag".
std::string problem_name(std::string_view kind);

}  // namespace console
