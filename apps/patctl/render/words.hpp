#pragma once

#include "patctl/options/options.hpp"

#include <patroni/status.hpp>
#include <patroni/types/value.hpp>

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace patctl::render {

/// Returns "?" for an unknown size.
std::string size_text(const std::optional<std::uint64_t>& bytes);

/// Escapes control characters in text from a server.
std::string safe(std::string_view text);
/// Puts "patctl" before a command of the library's advice, and `target` after its first word.
std::string complete_command(std::string_view command, const std::string& target);
/// An unknown value is an empty cell.
template <class Number>
std::string cell_of(const std::optional<Number>& number) {
    return number ? std::to_string(*number) : std::string();
}
std::string cell_of(const std::optional<bool>& flag);
/// Joins and escapes the cells of a row.
std::string tsv_line(const std::vector<std::string>& cells);

std::string document_text(const patroni::Value& document, Format format);

}  // namespace patctl::render
