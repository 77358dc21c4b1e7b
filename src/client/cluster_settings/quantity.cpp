#include "cluster_settings/quantity.hpp"

#include "base/read_double.hpp"
#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdint>

namespace patroni::cluster_settings {
namespace {

constexpr std::array k_quantity_units = {
    Unit{"B", 'b', 1},
    Unit{"kB", 'b', 1024.0},
    Unit{"MB", 'b', 1048576.0},
    Unit{"GB", 'b', 1073741824.0},
    Unit{"TB", 'b', 1099511627776.0},
    Unit{"us", 't', 0.001},
    Unit{"ms", 't', 1},
    Unit{"s", 't', 1000},
    Unit{"min", 't', 60000},
    Unit{"h", 't', 3600000},
    Unit{"d", 't', 86400000},
};

const Unit* find_unit(std::string_view name) {
    const auto* unit = std::ranges::find(k_quantity_units, name, &Unit::name);
    return unit == k_quantity_units.end() ? nullptr : unit;
}

/// The base of an integer with a prefix, or 0.
int base_of(std::string_view text) {
    if (text.size() < 2 || text[0] != '0') {
        return 0;
    }
    return text[1] == 'x' || text[1] == 'X' ? 16 : is_digit(text[1]) ? 8 : 0;
}

}  // namespace

std::optional<Quantity> parse_quantity(std::string_view text) {
    text = trim(text);
    if (text.size() > 1 && text[0] == '+' && text[1] != '-') {
        text.remove_prefix(1);
    }
    const char* end = text.data() + text.size();
    Quantity quantity;
    std::from_chars_result read{};
    if (const int base = base_of(text); base != 0) {
        std::uint64_t number = 0;
        read = std::from_chars(text.data() + (base == 16 ? 2 : 1), end, number, base);
        quantity.number = static_cast<double>(number);
    } else {
        read = read_double(text.data(), end, quantity.number);
    }
    const auto unit = trim(std::string_view(read.ptr, static_cast<std::size_t>(end - read.ptr)));
    quantity.unit = find_unit(unit);
    return read.ec == std::errc() && std::isfinite(quantity.number) &&
                   (unit.empty() || quantity.unit != nullptr)
               ? std::optional(quantity)
               : std::nullopt;
}

std::string valid_units(std::string_view unit) {
    return unit.empty()          ? ""
           : unit.ends_with('B') ? " with one of the units B, kB, MB, GB and TB"
                                 : " with one of the units us, ms, s, min, h and d";
}

std::optional<double> number_in(std::string_view text, std::string_view unit) {
    const auto quantity = parse_quantity(text);
    if (!quantity || quantity->unit == nullptr) {
        return quantity ? std::optional(quantity->number) : std::nullopt;
    }
    const auto factor = parse_quantity(unit);
    const Unit* own = factor ? factor->unit : find_unit(unit);
    if (own == nullptr || own->measures != quantity->unit->measures) {
        return std::nullopt;
    }
    return quantity->number * quantity->unit->size / ((factor ? factor->number : 1) * own->size);
}

std::optional<double> converted(double number, std::string_view unit, std::string_view base_unit) {
    const Unit* from = find_unit(unit);
    const Unit* to = find_unit(base_unit);
    if (from == nullptr || to == nullptr || from->measures != to->measures) {
        return std::nullopt;
    }
    number *= from->size / to->size;
    const bool has_smaller =
        from != k_quantity_units.data() && (from - 1)->measures == from->measures;
    const double step = has_smaller ? (from - 1)->size / to->size : 0;
    return has_smaller ? std::nearbyint(number / step) * step : number;
}

}  // namespace patroni::cluster_settings
