#pragma once

#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace console {

constexpr std::size_t k_max_search_words = 20;

/// One word of a search: "payments", "store:eu1", "-paused".
struct SearchTerm {
    std::string key;
    std::string value;
    bool is_excluded = false;
};

/// Splits a search at its spaces. One of `keys` stays with its value, as in "host: db1", and a date
/// stays with its time of day.
std::vector<std::string> search_words(std::string_view text,
                                      std::span<const std::string_view> keys);
/// In lower case. Keys that are not in `keys` remain in the value.
SearchTerm parse_search_term(std::string_view word, std::span<const std::string_view> keys);
/// True for a value that its key can never have: "kind:nonsense", "from:yesterday", "host:".
bool has_unknown_value(const SearchTerm& term);
/// For a message about an unknown word: the values of its key, similar ones first, or else
/// `syntax`.
std::string valid_words(std::string_view unknown_word, std::string_view syntax);

}  // namespace console
