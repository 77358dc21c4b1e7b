// `Timestamp::parse` needs the exact text, and allocates. This runs for each heartbeat of a log.
#include "postmortem/log_time.hpp"

#include "base/text.hpp"

#include <algorithm>
#include <chrono>

namespace patroni::postmortem {
namespace {

namespace chrono = std::chrono;

/// In `form`, 0 is any digit and ? any character.
bool has_form(std::string_view text, std::string_view form) {
    return text.size() >= form.size() &&
           std::ranges::equal(form, text.substr(0, form.size()), [](char wanted, char c) {
               return wanted == '0' ? is_digit(c) : wanted == '?' || wanted == c;
           });
}

int two_digits(std::string_view text, std::size_t position) {
    return (is_digit(text[position]) ? text[position] - '0' : 0) * 10 + (text[position + 1] - '0');
}

/// Removes a fraction of a second from the text.
chrono::microseconds take_fraction(std::string_view& text) {
    chrono::microseconds fraction{0};
    if (has_form(text, ".0") || has_form(text, ",0")) {
        text.remove_prefix(1);
        for (int unit = 100'000; has_form(text, "0"); unit /= 10, text.remove_prefix(1)) {
            fraction += chrono::microseconds(unit * (text.front() - '0'));
        }
    }
    return fraction;
}

/// `text` has the form "00:00:00", and can continue with a fraction and a zone.
LogTime with_clock(chrono::sys_days day, std::string_view text) {
    WallTime time = day + chrono::hours(two_digits(text, 0)) +
                    chrono::minutes(two_digits(text, 3)) + chrono::seconds(two_digits(text, 6));
    text.remove_prefix(8);
    time += take_fraction(text);
    const bool is_utc =
        text.starts_with('Z') || text.starts_with(" UTC") || text.starts_with(" GMT");
    text.remove_prefix(text.starts_with(' ') ? 1 : 0);
    if (!has_form(text, "+00") && !has_form(text, "-00")) {
        return {time, is_utc};
    }
    const int minutes = has_form(text, "?00:00")  ? two_digits(text, 4)
                        : has_form(text, "?0000") ? two_digits(text, 3)
                                                  : 0;
    const chrono::minutes offset(two_digits(text, 1) * 60 + minutes);
    return {text.starts_with('+') ? time - offset : time + offset, true};
}

std::optional<LogTime> syslog_time(std::string_view line, WallTime near) {
    constexpr std::string_view k_months = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec ";
    const std::size_t month = k_months.find(line.substr(0, 4));
    if (!has_form(line, "??? ?0 00:00:00") || month == std::string_view::npos) {
        return std::nullopt;
    }
    const auto latest = chrono::floor<chrono::days>(near) + chrono::days(30);
    chrono::year_month_day date(chrono::year_month_day(latest).year(),
                                chrono::month(static_cast<unsigned>(month / 4 + 1)),
                                chrono::day(static_cast<unsigned>(two_digits(line, 4))));
    date -= chrono::years(chrono::sys_days(date) > latest ? 1 : 0);
    return with_clock(date, line.substr(7));
}

}  // namespace

std::optional<LogTime> find_time(std::string_view line, WallTime near) {
    if (has_form(line, "0000000000.0")) {
        const chrono::seconds seconds(parse_integer<std::int64_t>(line.substr(0, 10)).value_or(0));
        line.remove_prefix(10);
        return LogTime{WallTime(seconds) + take_fraction(line), true};
    }
    for (std::size_t dash = line.find('-', 4); dash != std::string_view::npos;
         dash = line.find('-', dash + 1)) {
        const std::string_view text = line.substr(dash - 4);
        if (has_form(text, "0000-00-00?00:00:00")) {
            const chrono::year_month_day date(
                chrono::year(two_digits(text, 0) * 100 + two_digits(text, 2)),
                chrono::month(static_cast<unsigned>(two_digits(text, 5))),
                chrono::day(static_cast<unsigned>(two_digits(text, 8))));
            return date.ok() ? std::optional(with_clock(date, text.substr(11))) : std::nullopt;
        }
    }
    return syslog_time(line, near);
}

}  // namespace patroni::postmortem
