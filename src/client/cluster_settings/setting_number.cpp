#include "base/read_double.hpp"
#include "base/text.hpp"
#include "cluster_settings/quantity.hpp"
#include "cluster_settings/setting_value.hpp"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <limits>

namespace patroni::cluster_settings {
namespace {

constexpr std::string_view k_digits = "0123456789";

std::size_t sign_of(std::string_view text) {
    return text.starts_with('+') || text.starts_with('-') ? 1 : 0;
}

std::size_t skip(std::string_view text, std::size_t from, std::string_view digits = k_digits) {
    return std::min(text.find_first_not_of(digits, from), text.size());
}

/// nullopt if the number does not fit a `double`.
std::optional<double> to_double(std::string_view text) {
    text.remove_prefix(text.starts_with('+') ? 1 : 0);
    const double number = Value::Number{std::string(text)}.as_double();
    return std::isfinite(number) ? std::optional(number) : std::nullopt;
}

std::int64_t nearest(double whole) {
    constexpr double k_end = 9223372036854775808.0;  // 2 to the power of 63.
    return whole >= k_end    ? std::numeric_limits<std::int64_t>::max()
           : whole <= -k_end ? std::numeric_limits<std::int64_t>::min()
                             : static_cast<std::int64_t>(whole);
}

/// The length of the real number at the beginning: Patroni's DBL_RE.
std::size_t length_of_real(std::string_view text) {
    std::size_t end = skip(text, sign_of(text));
    bool has_digits = end > sign_of(text);
    if (end + 1 < text.size() && text[end] == '.' && is_digit(text[end + 1])) {
        end = skip(text, end + 1);
        has_digits = true;
    }
    if (has_digits && end < text.size() && (text[end] == 'e' || text[end] == 'E')) {
        const std::size_t power = end + 1 + sign_of(text.substr(end + 1));
        end = skip(text, power) > power ? skip(text, power) : end;
    }
    return has_digits ? end : 0;
}

struct ParsedNumber {
    std::optional<double> number;
    std::string_view rest;
};

/// Patroni's `strtol`, where a leading zero means octal.
ParsedNumber parse_c_integer(std::string_view text) {
    constexpr std::string_view k_hex = "0123456789abcdefABCDEF";
    const std::size_t sign = sign_of(text);
    const std::string_view digits = text.substr(sign);
    const bool is_hex = digits.starts_with("0x") && skip(digits, 2, k_hex) > 2;
    if (!is_hex && !digits.starts_with('0')) {
        const std::size_t end = skip(digits, 0);
        return end == 0 ? ParsedNumber{std::nullopt, text}
                        : ParsedNumber{to_double(text.substr(0, sign + end)), digits.substr(end)};
    }
    const std::size_t begin = is_hex ? 2 : 0;
    const std::size_t end = skip(digits, begin, is_hex ? k_hex : k_hex.substr(0, 8));
    double number = 0;
    for (const char digit : digits.substr(begin, end - begin)) {
        number = number * (is_hex ? 16 : 8) +
                 (is_digit(digit) ? digit - '0' : (digit | 0x20) - 'a' + 10);
    }
    return {text.starts_with('-') ? -number : number, digits.substr(end)};
}

}  // namespace

std::optional<std::string> plain_number(std::string_view text) {
    constexpr std::string_view k_blanks = " \t\n\v\f\r\x1c\x1d\x1e\x1f";
    text.remove_prefix(std::min(text.find_first_not_of(k_blanks), text.size()));
    text = text.substr(0, text.find_last_not_of(k_blanks) + 1);
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (text[i] != '_') {
            out += text[i];
        } else if (i == 0 || i + 1 == text.size() || !is_digit(text[i - 1]) ||
                   !is_digit(text[i + 1])) {
            return std::nullopt;
        }
    }
    return out;
}

std::optional<std::int64_t> python_int(const Value& value) {
    if (const bool* flag = value.if_bool()) {
        return *flag ? 1 : 0;
    }
    if (value.if_int() != nullptr || value.is_null() || value.is_container()) {
        return value.if_int() != nullptr ? std::optional(*value.if_int()) : std::nullopt;
    }
    const std::string text = scalar_text(value);
    if (value.if_string() == nullptr) {
        const auto number = to_double(text);
        return number ? std::optional(nearest(*number)) : std::nullopt;
    }
    const auto digits = plain_number(text);
    const std::size_t begin = digits ? sign_of(*digits) : 0;
    const auto number = digits && begin < digits->size() && skip(*digits, begin) == digits->size()
                            ? to_double(*digits)
                            : std::nullopt;
    return number ? std::optional(nearest(*number)) : std::nullopt;
}

std::optional<double> python_float(const Value& value) {
    if (const bool* flag = value.if_bool()) {
        return *flag ? 1 : 0;
    }
    auto text = value.is_container() ? std::nullopt : plain_number(scalar_text(value));
    if (!text || text->empty()) {
        return std::nullopt;
    }
    const std::size_t sign = text->starts_with('+') ? 1 : 0;
    const char* end = text->data() + text->size();
    double number = 0;
    const auto read = read_double(text->data() + sign, end, number);
    return read.ptr == end && read.ec != std::errc::invalid_argument ? to_double(*text)
                                                                     : std::nullopt;
}

std::optional<std::int64_t> parse_int(const Value& value, std::string_view base_unit) {
    if (const std::int64_t* number = value.if_int()) {
        return *number;
    }
    const std::string whole = scalar_text(value);
    const std::string_view text = trim(whole);
    auto [number, rest] = parse_c_integer(text);
    if (rest.starts_with('.') || rest.starts_with('e') || rest.starts_with('E')) {
        const std::size_t end = length_of_real(text);
        number = end > 0 ? to_double(text.substr(0, end)) : std::nullopt;
        rest = text.substr(end);
    }
    const std::string_view unit = trim(rest);
    if (number && !unit.empty()) {
        number = converted(*number, unit, base_unit);
    }
    return number ? std::optional(nearest(std::nearbyint(*number))) : std::nullopt;
}

}  // namespace patroni::cluster_settings
