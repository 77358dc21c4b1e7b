// `Timestamp::parse` needs the exact text, and allocates. This runs for each heartbeat of a log.
#include "postmortem/log_time.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <array>

namespace patroni::postmortem {
namespace {

namespace chrono = std::chrono;

/// In `form`, 0 is a digit, A a letter, and ? any other character.
bool has_form(std::string_view text, std::string_view form) {
    const auto fits = [](char wanted, char c) {
        switch (wanted) {
            case '0':
                return is_digit(c);
            case 'A':
                return is_letter(c);
            case '?':
                return !is_digit(c) && !is_letter(c);
            default:
                return wanted == c;
        }
    };
    return text.size() >= form.size() &&
           std::ranges::equal(form, text.substr(0, form.size()), fits);
}

int digits_at(std::string_view text, std::size_t position, std::size_t count) {
    int number = 0;
    for (const char c : text.substr(position, count)) {
        number = number * 10 + (is_digit(c) ? c - '0' : 0);
    }
    return number;
}

/// Returns 0 for another word.
int month_at(std::string_view text, std::size_t position) {
    constexpr std::string_view k_months = "JanFebMarAprMayJunJulAugSepOctNovDec";
    const std::size_t found = k_months.find(text.substr(position, 3));
    return found != std::string_view::npos && found % 3 == 0 ? static_cast<int>(found / 3 + 1) : 0;
}

std::optional<chrono::sys_days> day_of(int year, int month, int day) {
    const chrono::year_month_day date(chrono::year(year),
                                      chrono::month(static_cast<unsigned>(month)),
                                      chrono::day(static_cast<unsigned>(day)));
    return date.ok() ? std::optional<chrono::sys_days>(date) : std::nullopt;
}

/// The places of the parts of a date. A month with letters is a name.
struct DateForm {
    static constexpr std::size_t none = std::string_view::npos;

    std::string_view form;
    std::size_t year;
    std::size_t month;
    std::size_t day;
    std::size_t day_digits = 2;
};

constexpr auto k_date_forms = std::to_array<DateForm>({
    {"0000?00?00", 0, 5, 8},
    {"00?00?0000", 6, 3, 0},
    {"00?AAA?0000", 7, 3, 0},
    {"AAA 00 0000", 7, 0, 4},
    {"AAA 00, 0000", 8, 0, 4},
    {"00000000", 0, 4, 6},
    {"AAA 00", DateForm::none, 0, 4},
    {"AAA  0", DateForm::none, 0, 5, 1},
    {"AAA 0", DateForm::none, 0, 4, 1},
});

/// With dots the day comes first. With slashes that differs between countries.
std::optional<LogTime> day_and_month(std::string_view text, WallTime near) {
    constexpr chrono::days k_near{2};
    const int year = digits_at(text, 6, 4);
    const auto day_first = day_of(year, digits_at(text, 3, 2), digits_at(text, 0, 2));
    const auto month_first =
        text[2] == '.' ? std::nullopt : day_of(year, digits_at(text, 0, 2), digits_at(text, 3, 2));
    if (!day_first && !month_first) {
        return std::nullopt;
    }
    if (!day_first || !month_first || day_first == month_first) {
        return LogTime{day_first ? *day_first : *month_first};
    }
    for (const chrono::sys_days day : {*day_first, *month_first}) {
        if (chrono::abs(day - near) <= k_near) {
            return LogTime{day};
        }
    }
    return LogTime{.time = *day_first, .date = LogTime::Date::ambiguous};
}

std::optional<LogTime> date_in_form(std::string_view text, const DateForm& form, WallTime near) {
    if (form.day == 0 && is_digit(text[form.month])) {
        return day_and_month(text, near);
    }
    constexpr int k_leap_year = 2000;
    const bool has_year = form.year != DateForm::none;
    const auto day = day_of(
        has_year ? digits_at(text, form.year, 4) : k_leap_year,
        is_digit(text[form.month]) ? digits_at(text, form.month, 2) : month_at(text, form.month),
        digits_at(text, form.day, form.day_digits));
    if (!day) {
        return std::nullopt;
    }
    return has_year ? LogTime{*day}
                    : LogTime{.time = in_year_of(*day, near), .date = LogTime::Date::without_year};
}

/// Returns midnight of the date with which the text ends.
std::optional<LogTime> date_at_end(std::string_view text, WallTime near) {
    for (const DateForm& form : k_date_forms) {
        const std::size_t begin = text.size() - std::min(text.size(), form.form.size());
        if (has_form(text.substr(begin), form.form)) {
            auto date = date_in_form(text.substr(begin), form, near);
            if (date) {
                date->begin = begin;
            }
            return date;
        }
    }
    return std::nullopt;
}

/// Removes a fraction of a second from the text.
chrono::microseconds take_fraction(std::string_view& text) {
    chrono::microseconds fraction{0};
    if (has_form(text, ".0") || has_form(text, ",0")) {
        text.remove_prefix(1);
        for (int unit = 100'000; !text.empty() && is_digit(text.front());
             unit /= 10, text.remove_prefix(1)) {
            fraction += chrono::microseconds(unit * (text.front() - '0'));
        }
    }
    return fraction;
}

struct ZoneName {
    std::string_view name;
    int minutes;
};

/// The abbreviations that have one meaning in the tz database. CST, CDT, IST and PST have several.
constexpr auto k_zone_names = std::to_array<ZoneName>({
    {"UTC", 0},    {"GMT", 0},    {"Z", 0},      {"WET", 0},    {"WEST", 60},  {"BST", 60},
    {"CET", 60},   {"WAT", 60},   {"CEST", 120}, {"EET", 120},  {"SAST", 120}, {"CAT", 120},
    {"EEST", 180}, {"MSK", 180},  {"EAT", 180},  {"IDT", 180},  {"PKT", 300},  {"WIB", 420},
    {"HKT", 480},  {"AWST", 480}, {"JST", 540},  {"KST", 540},  {"ACST", 570}, {"AEST", 600},
    {"ACDT", 630}, {"AEDT", 660}, {"NZST", 720}, {"NZDT", 780}, {"EDT", -240}, {"EST", -300},
    {"MDT", -360}, {"MST", -420}, {"PDT", -420}, {"HST", -600},
});

constexpr auto k_ambiguous_zones = std::to_array<ZoneName>({{" IST", 330},
                                                            {" IST", 120},
                                                            {" IST", 60},
                                                            {" CST", 480},
                                                            {" CST", -360},
                                                            {" CST", -300},
                                                            {" CDT", -300},
                                                            {" CDT", -240},
                                                            {" PST", -480},
                                                            {" PST", 480}});

/// Removes "+05:30", "-0500" or "+03" from the text.
std::optional<chrono::minutes> take_offset(std::string_view& text) {
    for (const std::string_view form : {"?00:00", "?0000", "?00"}) {
        if (!has_form(text, form)) {
            continue;
        }
        const int minutes = form.size() > 3 ? digits_at(text, form.size() - 2, 2) : 0;
        const chrono::minutes offset(digits_at(text, 1, 2) * 60 + minutes);
        if (offset > k_max_zone || offset % ZoneStep(1) != chrono::minutes(0) ||
            has_form(text.substr(form.size()), "0")) {
            return std::nullopt;
        }
        const bool is_east = text.starts_with('+');
        text.remove_prefix(form.size());
        return is_east ? offset : -offset;
    }
    return std::nullopt;
}

/// Removes a zone from the text, if it knows its offset.
std::optional<chrono::minutes> take_zone(std::string_view& text) {
    std::string_view rest = text.substr(text.starts_with(' ') ? 1 : 0);
    if (rest.starts_with('+') || rest.starts_with('-')) {
        const auto offset = take_offset(rest);
        text = offset ? rest : text;
        return offset;
    }
    const std::string_view word(rest.begin(), std::ranges::find_if_not(rest, is_letter));
    if (word == "INFO") {  // The most frequent word at this place.
        return std::nullopt;
    }
    const auto* zone = std::ranges::find(k_zone_names, word, &ZoneName::name);
    if (zone == k_zone_names.end()) {
        return std::nullopt;
    }
    text = rest.substr(word.size());
    return chrono::minutes(zone->minutes);
}

/// At `begin`, the text has the form "00:00:00". It can continue with a fraction and a zone.
void add_clock(std::string_view text, std::size_t begin, LogTime& time) {
    std::string_view rest = text.substr(begin + 8);
    int hours = digits_at(text, begin, 2);
    time.time += take_fraction(rest);
    if (rest.starts_with(" AM") || rest.starts_with(" PM")) {
        hours = hours % 12 + (rest.starts_with(" PM") ? 12 : 0);
        rest.remove_prefix(3);
    }
    time.offset = take_zone(rest);
    time.time += chrono::hours(hours) + chrono::minutes(digits_at(text, begin + 3, 2)) +
                 chrono::seconds(digits_at(text, begin + 6, 2)) -
                 time.offset.value_or(chrono::minutes(0));
    time.end = text.size() - rest.size();
}

}  // namespace

std::vector<chrono::minutes> possible_offsets(std::string_view text) {
    std::vector<chrono::minutes> offsets;
    for (const ZoneName& zone : k_ambiguous_zones) {
        if (text.starts_with(zone.name)) {
            offsets.emplace_back(zone.minutes);
        }
    }
    return offsets;
}

WallTime in_year_of(WallTime time, WallTime near) {
    const auto latest = chrono::floor<chrono::days>(near) + chrono::days(30);
    const auto day = chrono::floor<chrono::days>(time);
    chrono::year_month_day date(day);
    date += chrono::year_month_day(latest).year() - date.year();
    if (chrono::sys_days(date) > latest) {
        date -= chrono::years(1);
    }
    return chrono::sys_days(date) + (time - day);
}

std::optional<LogTime> find_time(std::string_view text, WallTime near) {
    if (has_form(text, "0000000000.0")) {
        const chrono::seconds seconds(parse_integer<std::int64_t>(text.substr(0, 10)).value_or(0));
        std::string_view rest = text.substr(10);
        const WallTime time = WallTime(seconds) + take_fraction(rest);
        return LogTime{
            .time = time, .offset = chrono::minutes(0), .end = text.size() - rest.size()};
    }
    for (std::size_t colon = text.find(':', 3); colon != std::string_view::npos;
         colon = text.find(':', colon + 1)) {
        const std::size_t begin = colon - 2;
        if (!has_form(text.substr(begin), "00:00:00") || is_digit(text[begin - 1])) {
            continue;
        }
        std::string_view before = text.substr(0, begin - 1);
        if (before.ends_with(" @")) {  // Kibana.
            before.remove_suffix(2);
        }
        if (auto time = date_at_end(before, near)) {
            add_clock(text, begin, *time);
            return time;
        }
    }
    return std::nullopt;
}

}  // namespace patroni::postmortem
