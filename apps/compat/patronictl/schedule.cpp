#include "patronictl/schedule.hpp"

#include "base/text.hpp"
#include "patctl/options/given_time.hpp"
#include "patronictl/patronictl_failure.hpp"
#include "python/datetime.hpp"

#include <ctime>

namespace patronictl {
namespace {

using namespace std::chrono;

/// In the format of Python's `str`: "2030-01-01 10:00:00+02:00".
std::string text_of(patroni::WallTime time, std::optional<seconds> offset) {
    const auto shown = time + offset.value_or(seconds(0));
    const auto day = floor<days>(shown);
    const year_month_day date(day);
    const hh_mm_ss clock(shown - day);
    const auto number = [](auto part) { return static_cast<int>(part); };
    return python::datetime_value(
               {.year = number(date.year()),
                .month = number(unsigned{date.month()}),
                .day = number(unsigned{date.day()})},
               {.hour = number(clock.hours().count()),
                .minute = number(clock.minutes().count()),
                .second = number(clock.seconds().count()),
                .microsecond = number(clock.subseconds().count()),
                .zone_seconds = offset ? std::optional(number(offset->count())) : std::nullopt})
        .str;
}

/// In the format of Python's `isoformat`.
std::string iso_text(std::string text) {
    text[text.find(' ')] = 'T';
    return text;
}

}  // namespace

std::optional<Schedule> parse_schedule(std::string_view text) {
    if (text.empty() || text == "now") {
        return std::nullopt;
    }
    const auto given = patctl::parse_time(text);
    if (!given) {
        throw Fail("Unable to parse scheduled timestamp (" + std::string(text) + "). " +
                   (given.error() == patctl::TimeFault::skipped
                        ? "Daylight saving time skips this local time"
                        : "It should be in an unambiguous format (e.g. ISO 8601)"));
    }
    const std::string shown = text_of(given->time, given->offset);
    return Schedule{.iso = iso_text(shown), .text = shown};
}

std::string iso_of_stored(std::string_view text) {
    // Only a time without a zone can take this one.
    if (const auto without_zone = patctl::parse_time(std::string(text) + 'Z')) {
        return iso_text(text_of(without_zone->time, std::nullopt));
    }
    const auto stored = patctl::parse_time(text);
    if (!stored) {
        throw Fail("The store holds a time that is none: " + patroni::escape_untrusted(text, 100));
    }
    return iso_text(text_of(stored->time, stored->offset));
}

std::string next_hour(system_clock::time_point now) {
    const std::time_t later = system_clock::to_time_t(now + hours(1));
    std::tm parts{};
    localtime_r(&later, &parts);
    return iso_text(text_of(sys_seconds(seconds(later)), seconds(parts.tm_gmtoff))).substr(0, 16);
}

}  // namespace patronictl
