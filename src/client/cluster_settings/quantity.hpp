#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace patroni::cluster_settings {

/// A unit of PostgreSQL settings, in bytes or milliseconds.
struct Unit {
    std::string_view name;
    char measures;  ///< 'b' for bytes, 't' for time.
    double size;
};

/// A number as in PostgreSQL settings: 100, "64MB", 0x10, or 0640, which is octal.
struct Quantity {
    double number = 0;
    const Unit* unit = nullptr;  ///< nullptr for a bare number.
};

/// nullopt if PostgreSQL could not read it.
std::optional<Quantity> parse_quantity(std::string_view text);

/// Converts to a parameter's unit: "64MB" is 8192 in "8kB". A bare number has that unit already.
/// nullopt if it is invalid or has an incompatible unit.
std::optional<double> number_in(std::string_view text, std::string_view unit);

/// " with one of the units B, kB, MB, GB and TB", as in PostgreSQL's messages. Empty without a
/// unit.
std::string valid_units(std::string_view unit);

/// Converts as Patroni does: rounded to the next smaller unit, so 1.01 "h" is 3660 "s". nullopt for
/// unknown or incompatible units.
std::optional<double> converted(double number, std::string_view unit, std::string_view base_unit);

}  // namespace patroni::cluster_settings
