#include "patctl/options/given_time.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <array>
#include <ctime>
#include <optional>
#include <string>

namespace patctl {
namespace {

// Positions in "2030-01-31T03:00:00".
constexpr std::size_t k_end_of_date = 10;
constexpr std::size_t k_end_of_hour = 13;
constexpr std::size_t k_end_of_minute = 16;
constexpr std::size_t k_end_of_second = 19;

/// Rewrites "Thu Jan 31 03:00:00 CET 2030" as "2030-01-31 03:00:00 CET".
std::optional<std::string> iso_of_date_output(std::string text) {
    // The year can follow the zone, which `strptime` does not read.
    const std::size_t last_word = text.rfind(' ') + 1;
    if (text.size() - last_word == 4 && patroni::is_digit(text[last_word])) {
        text = text.substr(last_word) + ' ' + std::string(patroni::trim(text.substr(0, last_word)));
    }
    for (const char* format : {"%Y %a %b %d %r", "%Y %a %b %d %T", "%Y %a %d %b %T",
                               "%a %d %b %Y %r", "%a %d %b %Y %T", "%a, %d %b %Y %T"}) {
        std::tm parts{};
        if (const char* zone = strptime(text.c_str(), format, &parts)) {
            std::array<char, 32> iso{};
            return std::string(iso.data(), std::strftime(iso.data(), iso.size(), "%F %T", &parts)) +
                   zone;
        }
    }
    return std::nullopt;
}

/// Adds what ISO 8601 may omit: "20300131T0300Z" becomes "2030-01-31T03:00:00Z".
std::string with_separators_and_seconds(std::string text) {
    if (text.size() >= 8 && patroni::is_digit(text[4])) {
        text.insert(6, "-").insert(4, "-");
    }
    if (text.size() >= k_end_of_hour && text[k_end_of_hour - 1] == ':') {
        text.insert(k_end_of_date + 1, "0");
    }
    for (const std::size_t end : {k_end_of_hour, k_end_of_minute}) {
        if (text.size() >= end && !std::string_view(":.,").contains(text[end])) {
            text.insert(end, patroni::is_digit(text[end]) ? ":" : ":00");
        }
    }
    std::ranges::replace(text, ',', '.');
    return text;
}

std::tm local_parts_at(patroni::WallTime time) {
    const std::time_t seconds =
        std::chrono::floor<std::chrono::seconds>(time).time_since_epoch().count();
    std::tm parts{};
    localtime_r(&seconds, &parts);
    return parts;
}

/// `shown` is what the clock shows, read as UTC. `zone` can be empty.
std::expected<GivenTime, TimeFault> in_local_zone(patroni::WallTime shown, std::string_view zone) {
    tzset();
    // The offset can change on that day, so this tries those of the days around it.
    for (const std::chrono::days shift : {std::chrono::days(-1), std::chrono::days(1)}) {
        const std::chrono::seconds offset(local_parts_at(shown + shift).tm_gmtoff);
        const std::tm parts = local_parts_at(shown - offset);
        if (parts.tm_gmtoff == offset.count() && (zone.empty() || zone == parts.tm_zone)) {
            return GivenTime{.time = shown - offset, .offset = offset};
        }
    }
    return std::unexpected(zone.empty() ? TimeFault::skipped : TimeFault::unreadable);
}

std::expected<GivenTime, TimeFault> parse_full_iso(const std::string& text) {
    const std::size_t end_of_clock =
        std::min(text.find_first_not_of(".0123456789", k_end_of_second), text.size());
    const auto stamp = patroni::Timestamp::parse(text);
    const auto shown = patroni::Timestamp::parse(text.substr(0, end_of_clock) + 'Z');
    if (!stamp || !shown || !shown->time) {
        return std::unexpected(TimeFault::unreadable);
    }
    if (!stamp->time) {
        return in_local_zone(*shown->time,
                             patroni::trim(std::string_view(text).substr(end_of_clock)));
    }
    return GivenTime{
        .time = *stamp->time,
        .offset = std::chrono::floor<std::chrono::seconds>(*shown->time - *stamp->time)};
}

}  // namespace

std::expected<GivenTime, TimeFault> parse_time(std::string_view text) {
    const std::string given(patroni::trim(text));
    const std::string iso = with_separators_and_seconds(iso_of_date_output(given).value_or(given));
    if (iso.size() != k_end_of_date) {
        return parse_full_iso(iso);
    }
    auto beginning = parse_full_iso(iso + " 00:00:00");
    if (!beginning) {  // Some zones skip the hour after midnight.
        beginning = parse_full_iso(iso + " 01:00:00");
    }
    if (beginning) {
        beginning->is_only_date = true;
    }
    return beginning;
}

}  // namespace patctl
