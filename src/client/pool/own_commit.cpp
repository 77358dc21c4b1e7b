// Finds a COMMIT in the text of statements. conformance/own_commits.txt has the cases.
#include "base/text.hpp"

#include <patroni/types/pool_driver.hpp>

#include <algorithm>

namespace patroni {
namespace {

constexpr std::string_view k_sql_blanks = " \t\n\r\f\v";

bool is_of_sql_tag(char c) {
    return is_letter(c) || is_digit(c) || c == '_' || static_cast<unsigned char>(c) >= 0x80;
}

std::size_t length_of_run(std::string_view text, bool (*is_part)(char)) {
    return static_cast<std::size_t>(std::ranges::find_if_not(text, is_part) - text.begin());
}

/// The length up to and including `closing`, or that of the whole text.
std::size_t length_through(std::string_view text, std::size_t from, std::string_view closing) {
    const std::size_t found = text.find(closing, from);
    return found == std::string_view::npos ? text.size() : found + closing.size();
}

std::size_t length_of_escape_string(std::string_view text) {
    for (std::size_t at = 2; at < text.size(); ++at) {
        if (text[at] == '\\' || text.substr(at).starts_with("''")) {
            ++at;
        } else if (text[at] == '\'') {
            return at + 1;
        }
    }
    return text.size();
}

/// For a text that begins with "$". A parameter such as $1 begins no string.
std::size_t length_of_dollar_string(std::string_view text) {
    const std::string_view tag = text.substr(0, length_of_run(text.substr(1), is_of_sql_tag) + 2);
    return tag.size() > 1 && tag.ends_with('$') ? length_through(text, tag.size(), tag) : 1;
}

/// A token is a comment, a string, a name, a word or any other character.
std::size_t length_of_sql_token(std::string_view text) {
    if (text.starts_with("--")) {
        return length_through(text, 2, "\n");
    }
    if (text.starts_with("/*")) {
        return length_through(text, 2, "*/");
    }
    if (text.starts_with('\'') || text.starts_with('"')) {
        return length_through(text, 1, text.substr(0, 1));
    }
    if (text.starts_with("E'") || text.starts_with("e'")) {
        return length_of_escape_string(text);
    }
    if (text.starts_with('$')) {
        return length_of_dollar_string(text);
    }
    const auto is_of_word = [](char c) { return is_of_sql_tag(c) || c == '$'; };
    return std::max(length_of_run(text, is_of_word), 1UZ);
}

}  // namespace

bool detail::has_commit(std::string_view statements) noexcept {
    std::string_view rest = statements.substr(0, statements.find_last_not_of("; \t\n") + 1);
    const bool has_several = rest.contains(';');
    bool is_first_word = true;
    bool has_function_body = false;  // BEGIN ATOMIC ...; END
    while (!rest.empty() && (is_first_word || has_several)) {
        const std::string_view token = rest.substr(0, length_of_sql_token(rest));
        rest.remove_prefix(token.size());
        if (k_sql_blanks.contains(token.front()) || token.starts_with("--") ||
            token.starts_with("/*")) {
            continue;
        }
        if (is_first_word && (equals_ignoring_case(token, "commit") ||
                              (!has_function_body && equals_ignoring_case(token, "end")))) {
            return true;
        }
        has_function_body = has_function_body || equals_ignoring_case(token, "atomic");
        is_first_word = token == ";";
    }
    return false;
}

}  // namespace patroni
