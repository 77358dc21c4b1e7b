#include "base/float_text.hpp"

#include <charconv>
#include <cmath>
#include <cstddef>
#include <string>
#include <string_view>

namespace patroni {
namespace {

/// The number d.ddd * 10^exponent.
struct Decimal {
    std::string digits;
    int exponent = 0;
};

/// Parses what std::to_chars writes: d[.ddd]e[+-]dd.
Decimal decimal_of(double number) {
    char buffer[64];
    const auto end =
        std::to_chars(buffer, buffer + sizeof buffer, number, std::chars_format::scientific).ptr;
    const std::string_view text(buffer, static_cast<std::size_t>(end - buffer));
    const std::size_t mark = text.find('e');
    Decimal decimal{.digits = std::string(text.substr(0, mark))};
    std::erase(decimal.digits, '.');
    std::from_chars(text.data() + mark + 2, end, decimal.exponent);
    decimal.exponent *= text[mark + 1] == '-' ? -1 : 1;
    return decimal;
}

}  // namespace

// std::to_chars finds the same digits as Python, but places the point differently.
std::string float_text(double number) {
    if (std::isnan(number)) {
        return "nan";
    }
    std::string out = std::signbit(number) ? "-" : "";
    if (std::isinf(number)) {
        return out + "inf";
    }
    const auto [digits, exponent] = decimal_of(std::abs(number));
    const auto places = static_cast<int>(digits.size());
    if (exponent < -4 || exponent >= 16) {
        const std::string power = std::to_string(std::abs(exponent));
        return out + digits.substr(0, 1) + (places > 1 ? "." + digits.substr(1) : "") +
               (exponent < 0 ? "e-" : "e+") + (power.size() < 2 ? "0" : "") + power;
    }
    if (exponent < 0) {
        return out + "0." + std::string(static_cast<std::size_t>(-exponent - 1), '0') + digits;
    }
    if (places <= exponent + 1) {
        return out + digits + std::string(static_cast<std::size_t>(exponent + 1 - places), '0') +
               ".0";
    }
    const auto point = static_cast<std::size_t>(exponent) + 1;
    return out + digits.substr(0, point) + '.' + digits.substr(point);
}

std::string yaml_float_text(double number) {
    std::string text = float_text(number);
    if (!std::isfinite(number)) {
        return text.insert(text.starts_with('-') ? 1 : 0, ".");
    }
    // Without a point, YAML 1.1 reads "1e+20" as a string.
    if (const std::size_t mark = text.find('e');
        mark != std::string::npos && text.find('.') == std::string::npos) {
        text.insert(mark, ".0");
    }
    return text;
}

}  // namespace patroni
