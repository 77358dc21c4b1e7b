#include "codec/yaml_scalar.hpp"

#include "base/float_text.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>

namespace patroni::codec {
namespace {

// These functions match the regular expressions of PyYAML's resolver.py exactly. std::regex is slow
// and can exhaust the stack.

bool is_one_of(std::string_view text, std::initializer_list<std::string_view> words) {
    return std::find(words.begin(), words.end(), text) != words.end();
}

/// The end of the characters that `predicate` accepts, from `position` on.
template <class Predicate>
std::size_t run(std::string_view text, std::size_t position, Predicate predicate) {
    while (position < text.size() && predicate(text[position])) {
        ++position;
    }
    return position;
}

bool digit_or_underscore(char c) {
    return is_digit(c) || c == '_';
}

/// The end of groups such as ":30:00": `(?::[0-5]?[0-9])+`. npos if there are none.
std::size_t sexagesimal_tail(std::string_view text, std::size_t position) {
    std::size_t groups = 0;
    while (position < text.size() && text[position] == ':') {
        const std::size_t end = run(text, position + 1, is_digit);
        const std::size_t digits = end - position - 1;
        if (digits == 0 || digits > 2 || (digits == 2 && text[position + 1] > '5')) {
            return std::string_view::npos;
        }
        position = end;
        ++groups;
    }
    return groups == 0 ? std::string_view::npos : position;
}

/// Binary, octal, hexadecimal, decimal or base 60. 089 is none of them.
bool is_integer(std::string_view text) {
    text = without_sign(text);
    if (text.empty() || !is_digit(text.front())) {
        return false;
    }
    const auto all_behind = [&](std::size_t skip, auto predicate) {
        return text.size() > skip && run(text, skip, predicate) == text.size();
    };
    if (text.front() == '0') {
        return text == "0" ||
               (text.starts_with("0b") &&
                all_behind(2, [](char c) { return c == '0' || c == '1' || c == '_'; })) ||
               (text.starts_with("0x") && all_behind(2,
                                                     [](char c) {
                                                         return digit_or_underscore(c) ||
                                                                (c >= 'a' && c <= 'f') ||
                                                                (c >= 'A' && c <= 'F');
                                                     })) ||
               all_behind(1, [](char c) { return (c >= '0' && c <= '7') || c == '_'; });
    }
    const std::size_t digits = run(text, 0, digit_or_underscore);
    return digits == text.size() || sexagesimal_tail(text, digits) == text.size();
}

/// Empty, or an exponent with a sign: "1.0e5" is a string in YAML 1.1.
bool is_exponent(std::string_view text) {
    return text.empty() ||
           (text.size() > 2 && (text[0] == 'e' || text[0] == 'E') &&
            (text[1] == '+' || text[1] == '-') && run(text, 2, is_digit) == text.size());
}

/// Requires a point: "1e5" is a string.
bool is_real(std::string_view text) {
    if (is_one_of(text, {".nan", ".NaN", ".NAN"}) ||
        is_one_of(without_sign(text), {".inf", ".Inf", ".INF"})) {
        return true;
    }
    if (text.starts_with('.')) {  // PyYAML allows no sign here: "-.5" is a string.
        return text.size() > 1 && is_digit(text[1]) &&
               is_exponent(text.substr(run(text, 1, digit_or_underscore)));
    }
    text = without_sign(text);
    if (text.empty() || !is_digit(text.front())) {
        return false;
    }
    const std::size_t whole = run(text, 0, digit_or_underscore);
    if (whole < text.size() && text[whole] == '.') {
        return is_exponent(text.substr(run(text, whole + 1, digit_or_underscore)));
    }
    const std::size_t tail = sexagesimal_tail(text, whole);
    return tail < text.size() && text[tail] == '.' &&
           run(text, tail + 1, digit_or_underscore) == text.size();
}

/// Matches `pattern` at `position`: `d` is a digit, `?` an optional one, other characters match
/// themselves. Returns the end, or npos.
std::size_t match(std::string_view text, std::size_t position, std::string_view pattern) {
    for (const char expected : pattern) {
        const bool more = position < text.size();
        if (expected == '?') {
            position += more && is_digit(text[position]) ? 1 : 0;
        } else if (!more ||
                   (expected == 'd' ? !is_digit(text[position]) : text[position] != expected)) {
            return std::string_view::npos;
        } else {
            ++position;
        }
    }
    return position;
}

bool is_blank(char c) {
    return c == ' ' || c == '\t';
}

/// 2030-01-02, or 2030-1-2T3:04:05.6 +01:00 with optional fraction and zone.
bool is_timestamp(std::string_view text) {
    if (match(text, 0, "dddd-dd-dd") == text.size()) {
        return true;
    }
    std::size_t position = match(text, 0, "dddd-d?-d?");
    if (position >= text.size()) {
        return false;
    }
    if (text[position] == 'T' || text[position] == 't') {
        ++position;
    } else if (const std::size_t behind = run(text, position, is_blank); behind > position) {
        position = behind;
    } else {
        return false;
    }
    position = match(text, position, "d?:dd:dd");
    if (position == std::string_view::npos) {
        return false;
    }
    if (position < text.size() && text[position] == '.') {
        position = run(text, position + 1, is_digit);
    }
    if (position == text.size()) {
        return true;
    }
    const std::string_view zone = text.substr(run(text, position, is_blank));
    if (zone == "Z") {
        return true;
    }
    if (zone.empty() || (zone[0] != '+' && zone[0] != '-')) {
        return false;
    }
    const std::size_t hours = match(zone, 1, "d?");
    return hours == zone.size() ||
           (hours != std::string_view::npos && match(zone, hours, ":dd") == zone.size());
}

}  // namespace

ScalarKind classify_plain_scalar(std::string_view text) {
    if (text.empty() || is_one_of(text, {"~", "null", "Null", "NULL"})) {
        return ScalarKind::null;
    }
    if (is_one_of(text, {"yes", "Yes", "YES", "no", "No", "NO", "true", "True", "TRUE", "false",
                         "False", "FALSE", "on", "On", "ON", "off", "Off", "OFF"})) {
        return ScalarKind::boolean;
    }
    if (text == "<<") {
        return ScalarKind::merge;
    }
    if (text == "=") {
        return ScalarKind::default_value;
    }
    if (is_integer(text)) {
        return ScalarKind::integer;
    }
    if (is_real(text)) {
        return ScalarKind::real;
    }
    return is_timestamp(text) ? ScalarKind::timestamp : ScalarKind::text;
}

namespace {

bool is_true_word(std::string_view word) {
    return word == "yes" || word == "true" || word == "on";
}

std::string without_underscores(std::string_view text) {
    std::string out(text);
    out.erase(std::remove(out.begin(), out.end(), '_'), out.end());
    return out;
}

/// An integer if it fits into 64 bits, else its digits.
Value signed_value(std::uint64_t magnitude, bool negative) {
    if (!negative) {
        return magnitude;
    }
    constexpr std::uint64_t limit = std::uint64_t{1} << 63;
    if (magnitude > limit) {
        return Value::Number{'-' + std::to_string(magnitude)};
    }
    return static_cast<std::int64_t>(~magnitude + 1);
}

/// YAML 1.1 reads numbers with colons in base 60: "1:30" is 90. nullopt beyond 64 bits.
std::optional<std::uint64_t> sexagesimal(std::string_view text) {
    std::uint64_t total = 0;
    for (const std::string_view part : split(text, ':')) {
        const auto number = parse_integer<std::uint64_t>(part);
        std::uint64_t scaled = 0;
        if (!number || __builtin_mul_overflow(total, std::uint64_t{60}, &scaled) ||
            __builtin_add_overflow(scaled, *number, &total)) {
            return std::nullopt;
        }
    }
    return total;
}

Value integer_value(std::string_view original) {
    const std::string text = without_underscores(original);
    const bool negative = text.starts_with('-');
    const std::string_view digits = without_sign(text);
    std::optional<std::uint64_t> magnitude;
    if (digits.find(':') != std::string_view::npos) {
        magnitude = sexagesimal(digits);
    } else if (digits.starts_with("0b") || digits.starts_with("0x")) {
        magnitude = parse_integer<std::uint64_t>(digits.substr(2), digits[1] == 'b' ? 2 : 16);
    } else if (digits.starts_with('0')) {
        magnitude = parse_integer<std::uint64_t>(digits, 8);
    } else {
        magnitude = parse_integer<std::uint64_t>(digits);
        if (!magnitude) {
            return Value::Number{(negative ? "-" : "") + std::string(digits)};
        }
    }
    // Stays text: more than 64 bits in another base than 10, or "0x_" without digits.
    return magnitude ? signed_value(*magnitude, negative) : Value(original);
}

double sexagesimal_real(std::string_view text) {
    double total = 0;
    for (const std::string_view part : split(text, ':')) {
        total = total * 60 + Value::Number{std::string(part)}.as_double();
    }
    return total;
}

Value real_value(std::string_view original) {
    const std::string text = to_lower(without_underscores(original));
    const bool negative = text.starts_with('-');
    const std::string_view digits = without_sign(text);
    if (digits == ".nan") {
        return Value::Number{"NaN"};
    }
    double number = std::numeric_limits<double>::infinity();
    if (digits.find(':') != std::string_view::npos) {
        number = sexagesimal_real(digits);
    } else if (digits != ".inf") {
        number = Value::Number{std::string(digits)}.as_double();
    }
    number = negative ? -number : number;
    if (std::isinf(number)) {
        return Value::Number{negative ? "-Infinity" : "Infinity"};
    }
    return Value::Number{float_text(number)};
}

}  // namespace

std::string_view without_sign(std::string_view number) {
    if (!number.empty() && (number.front() == '+' || number.front() == '-')) {
        number.remove_prefix(1);
    }
    return number;
}

Value resolve_plain_scalar(std::string_view text) {
    switch (classify_plain_scalar(text)) {
        case ScalarKind::null:
            return nullptr;
        case ScalarKind::boolean:
            return is_true_word(to_lower(text));
        case ScalarKind::integer:
            return integer_value(text);
        case ScalarKind::real:
            return real_value(text);
        case ScalarKind::text:
        case ScalarKind::timestamp:
        case ScalarKind::merge:
        case ScalarKind::default_value:
            break;
    }
    return text;
}

}  // namespace patroni::codec
