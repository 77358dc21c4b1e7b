#pragma once

#include <charconv>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <system_error>
#include <vector>

namespace patroni {

/// Makes untrusted text safe for terminals and logs. Control characters, escape sequences, bidi
/// controls and invalid UTF-8 become `\n`, `\x1b`, `\u202e` and so on. Text beyond `max_bytes` of
/// input is replaced by "...".
std::string escape_untrusted(std::string_view text,
                             std::size_t max_bytes = static_cast<std::size_t>(-1));

/// Escapes a short untrusted text for use in a sentence.
std::string shown_word(std::string_view text);

std::string escape_lines(std::string_view text);

/// Replaces user and password in URLs with "...". They end at the last `@` of the word, because
/// passwords can contain one.
std::string without_userinfo(std::string_view text);

/// An untrusted name for a sentence: escaped, in quotes, and cut if it is very long.
std::string in_quotes(std::string_view name);

/// Returns the time in one unit: "41 s", "3 min", "2 h", "9 d".
std::string duration_text(std::chrono::microseconds time);

/// Quotes a name for a shell. A name that begins like an option becomes "?".
std::string shell_word(std::string_view name);

/// Formats text for a man page, line by line.
std::string verbatim_troff(std::string_view text);

/// The length (1 to 4) of the valid UTF-8 sequence at `position`, or 0. Overlong forms and
/// surrogates are invalid, because they could bypass checks.
std::size_t utf8_length(std::string_view text, std::size_t position) noexcept;

char32_t utf8_decode(std::string_view text, std::size_t position, std::size_t length) noexcept;

/// Changes only ASCII letters, in any locale.
std::string to_lower(std::string_view text);
bool equals_ignoring_case(std::string_view left, std::string_view right) noexcept;

/// Returns at least one part, even for an empty text.
std::vector<std::string_view> split(std::string_view text, char separator);

/// Joins texts: "pg1, pg2, pg3". `text_of` returns the text of an item.
template <class Items, class TextOf = std::identity>
std::string joined(const Items& items, std::string_view separator = ", ", TextOf text_of = {}) {
    std::string text;
    bool is_first = true;
    for (const auto& item : items) {
        text += is_first ? std::string_view() : separator;
        text += std::invoke(text_of, item);
        is_first = false;
    }
    return text;
}

std::string_view trim(std::string_view text) noexcept;

constexpr bool contains(std::string_view text, std::string_view part) noexcept {
    return text.find(part) != std::string_view::npos;
}

/// Appends the last digits of a number in hexadecimal, with leading zeros.
void append_hex(std::string& out, std::uint32_t value, int digits);

constexpr bool is_digit(char c) noexcept {
    return c >= '0' && c <= '9';
}
constexpr bool is_letter(char c) noexcept {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
}

/// Returns nullopt if the text has anything but digits and a minus sign, or the number does not
/// fit.
template <class Integer>
std::optional<Integer> parse_integer(std::string_view text, int base = 10) noexcept {
    Integer value{};
    const char* end = text.data() + text.size();
    const auto [stop, error] = std::from_chars(text.data(), end, value, base);
    if (error != std::errc{} || stop != end) {
        return std::nullopt;
    }
    return value;
}

}  // namespace patroni
