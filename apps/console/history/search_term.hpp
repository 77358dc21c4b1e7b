#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>

namespace console {

constexpr std::size_t k_max_search_words = 20;

/// One word of a search: "payments", "store:eu1", "-paused".
struct SearchTerm {
    std::string key;
    std::string value;
    bool is_excluded = false;
};

/// In lower case. Keys that are not in `keys` remain in the value.
SearchTerm parse_search_term(std::string_view word, std::span<const std::string_view> keys);
/// True for an invalid value of a key that has a fixed set: "kind:nonsense".
bool has_unknown_value(const SearchTerm& term);
/// For a message about an unknown word: the values of its key, or else `syntax`.
std::string valid_words(std::string_view unknown_word, std::string_view syntax);

}  // namespace console
