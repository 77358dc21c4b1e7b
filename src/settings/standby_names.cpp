#include "settings/standby_names.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <string>

namespace patroni::settings {
namespace {

std::size_t length_while(std::string_view text, bool (*is_part)(char)) {
    return static_cast<std::size_t>(std::ranges::find_if_not(text, is_part) - text.begin());
}

/// One character for each token: 'n' a name, '1' a number, '0' zero, 'k' ANY or FIRST, '?' an
/// error. Commas and parentheses stay.
std::string token_kinds(std::string_view text, bool has_keywords) {
    std::string kinds;
    for (text = trim(text); !text.empty(); text = trim(text)) {
        std::size_t length = 1;
        const char first = text.front();
        if (first == '"' && quoted_name_length(text) > 0) {
            length = quoted_name_length(text);
            kinds += 'n';
        } else if (is_digit(first)) {
            length = length_while(text, is_digit);
            kinds += text.find_first_not_of('0') >= length ? '0' : '1';
        } else if (starts_identifier(first)) {
            length = length_while(
                text, [](char c) { return starts_identifier(c) || is_digit(c) || c == '$'; });
            const std::string word = to_lower(text.substr(0, length));
            kinds += has_keywords && (word == "any" || word == "first") ? 'k' : 'n';
        } else if (first == '*') {
            kinds += 'n';
        } else {
            kinds += first == ',' || first == '(' || first == ')' ? first : '?';
        }
        text.remove_prefix(length);
    }
    return kinds;
}

}  // namespace

bool is_standby_names(std::string_view text, std::int64_t version) {
    const std::string kinds = token_kinds(text, version >= 100000);
    std::string_view list = kinds;
    if ((list.starts_with("1(") || list.starts_with("k1(")) && list.ends_with(')')) {
        list.remove_prefix(list.find('(') + 1);
        list.remove_suffix(1);
    }
    return text.empty() || std::ranges::all_of(split(list, ','), [](std::string_view item) {
               return item == "n" || item == "1" || item == "0";
           });
}

bool starts_identifier(char c) {
    return is_letter(c) || c == '_' || static_cast<unsigned char>(c) >= 0x80;
}

std::size_t quoted_name_length(std::string_view text) {
    std::size_t end = text.find('"', 1);
    while (end != std::string_view::npos && text.substr(end).starts_with(R"("")")) {
        end = text.find('"', end + 2);
    }
    return end == std::string_view::npos ? 0 : end + 1;
}

}  // namespace patroni::settings
