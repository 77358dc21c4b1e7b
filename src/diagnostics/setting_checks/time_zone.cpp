#include "setting_checks/time_zone.hpp"

#include "base/closest.hpp"
#include "base/text.hpp"
#include "cluster_settings/postgres_settings.hpp"

#include <algorithm>

namespace patroni::setting_checks {
namespace {

// Each `skip_` function removes one part of a POSIX zone, and returns false if it is invalid.

bool skip_prefix(std::string_view& text, char prefix) {
    const bool has_prefix = text.starts_with(prefix);
    text.remove_prefix(has_prefix ? 1 : 0);
    return has_prefix;
}

bool skip_abbreviation(std::string_view& text) {
    if (!skip_prefix(text, '<')) {
        text.remove_prefix(std::min(text.find_first_of("0123456789,+-"), text.size()));
        return true;
    }
    text.remove_prefix(std::min(text.find('>'), text.size()));
    return skip_prefix(text, '>');
}

bool skip_number(std::string_view& text, int max_value) {
    const std::size_t end = std::min(text.find_first_not_of("0123456789"), text.size());
    const auto number = parse_integer<int>(text.substr(0, end));
    text.remove_prefix(end);
    return number && *number <= max_value;
}

/// PostgreSQL refuses an offset with seconds.
bool skip_offset(std::string_view& text) {
    if (!skip_prefix(text, '-')) {
        skip_prefix(text, '+');
    }
    return skip_number(text, 167) && (!skip_prefix(text, ':') || skip_number(text, 59)) &&
           (!skip_prefix(text, ':') || skip_number(text, 0));
}

/// The two rules for daylight saving time are only counted.
bool is_posix_zone(std::string_view text) {
    if (!skip_abbreviation(text) || !skip_offset(text)) {
        return false;
    }
    if (text.empty()) {
        return true;
    }
    const std::size_t before = text.size();
    if (!skip_abbreviation(text) || text.size() == before) {
        return false;
    }
    if (!text.empty() && !text.starts_with(',') && !skip_offset(text)) {
        return false;
    }
    return text.empty() || (text.starts_with(',') && std::ranges::count(text, ',') == 2);
}

}  // namespace

bool is_time_zone(std::string_view text) {
    const std::string lower = to_lower(text);
    std::string_view name = lower;
    skip_prefix(name, ':');
    // Systems add these to the database.
    if (name.starts_with("posix/")) {
        name.remove_prefix(name.find('/') + 1);
    }
    if (name == "localtime" || name == "posixrules") {
        return true;
    }
    return std::ranges::any_of(cluster_settings::time_zone_names(),
                               [&](auto known) { return equals_ignoring_case(known, name); }) ||
           (!text.starts_with(':') && is_posix_zone(text));
}

std::string_view similar_time_zone(std::string_view text) {
    // A similar abbreviation is another zone.
    return contains(text, "/") ? closest(text, cluster_settings::time_zone_names()) : "";
}

}  // namespace patroni::setting_checks
