#include "patctl/options/option_values.hpp"

#include "base/pem.hpp"
#include "base/read_double.hpp"
#include "base/text.hpp"

#include <patroni/seeds.hpp>

#include <charconv>
#include <ctime>

namespace patctl {
namespace {

std::string expected_time(const std::string& value) {
    return "expected a time such as 2030-01-31T03:00+01:00 (without a zone: local time); got \"" +
           value + "\"";
}

}  // namespace

using std::chrono::milliseconds;

std::optional<milliseconds> parse_timeout(const std::string& value) {
    double number = 0;
    const auto [end, error] =
        patroni::read_double(value.data(), value.data() + value.size(), number);
    const std::string_view unit(end, static_cast<std::size_t>(value.data() + value.size() - end));
    const double factor = unit.empty() || unit == "s" ? 1000
                          : unit == "ms"              ? 1
                          : unit == "min"             ? 60'000
                          : unit == "h"               ? 3'600'000
                                                      : 0;
    constexpr double k_longest = 24 * 3'600'000.0;
    if (error != std::errc() || factor == 0 || !(number * factor >= 10) ||
        number * factor > k_longest) {
        return std::nullopt;
    }
    return milliseconds(static_cast<std::int64_t>(number * factor));
}

std::optional<patroni::WallTime> parse_time(std::string text) {
    if (text.size() == 16 || (text.size() > 16 && text[16] != ':')) {
        text.insert(16, ":00");
    }
    const auto stamp = patroni::Timestamp::parse(text);
    if (!stamp || stamp->time) {
        return stamp ? stamp->time : std::nullopt;
    }
    std::tm parts{};
    const char* end = strptime(
        text.c_str(),
        text.size() > 10 && text[10] == 'T' ? "%Y-%m-%dT%H:%M:%S" : "%Y-%m-%d %H:%M:%S", &parts);
    if (end == nullptr || *end != '\0') {
        return std::nullopt;
    }
    // The hour at the end of summer time exists twice; the first one is used.
    std::tm summer = parts;
    summer.tm_isdst = 1;
    const std::time_t first = std::mktime(&summer);
    parts.tm_isdst = -1;
    const std::time_t time =
        summer.tm_isdst == 1 && summer.tm_hour == parts.tm_hour ? first : std::mktime(&parts);
    return time == -1 ? std::nullopt : std::optional<patroni::WallTime>(std::chrono::seconds(time));
}

std::optional<patroni::WallTime> parse_time_or_date(const std::string& text) {
    return parse_time(text.size() == 10 ? text + " 00:00" : text);
}

std::string any_time_problem(const std::string& value) {
    return value == "now" || parse_time_or_date(value) ? "" : expected_time(value);
}

std::string time_problem(const std::string& value) {
    const auto time = parse_time(value);
    if (value == "now" || (time && *time > std::chrono::system_clock::now())) {
        return {};
    }
    return time ? "the time is in the past: " + value : expected_time(value);
}

std::string group_problem(const std::string& value) {
    return patroni::parse_integer<int>(value).value_or(-1) >= 0
               ? std::string()
               : "expected the number of a Citus group, from 0; got \"" + value + "\"";
}

std::string count_problem(const std::string& value) {
    if (patroni::parse_integer<std::size_t>(value)) {
        return {};
    }
    return "expected a whole number; got \"" + value + "\"";
}

std::string port_problem(const std::string& value) {
    return patroni::parse_integer<std::uint16_t>(value).value_or(0) != 0
               ? std::string()
               : "expected a port from 1 to 65535; got \"" + value + "\"";
}

std::string timeout_problem(const std::string& value) {
    return parse_timeout(value)
               ? std::string()
               : "expected a time from 10ms to 24h, such as 2.5 (seconds), 800ms or 10min; got \"" +
                     value + "\"";
}

std::string silence_problem(const std::string& value) {
    if (!value.empty() && value.find_first_not_of("0123456789.") == std::string::npos) {
        return "the time \"" + value + "\" has no unit: use " + value + "min, " + value + "h or " +
               value + "s";
    }
    return parse_timeout(value)
               ? std::string()
               : "expected a time up to 24h, such as 30min or 2h; got \"" + value + "\"";
}

std::string empty_problem(const std::string& value) {
    return value.empty() ? "needs a value" : "";
}

std::string file_problem(const std::string& value) {
    return patroni::is_pem(value)
               ? "expected the name of a file: every user of this host can read arguments"
               : "";
}

std::string setting_problem(const std::string& value) {
    return value.find('=') != std::string::npos && value[0] != '='
               ? std::string()
               : "expected KEY=VALUE, such as ttl=30; got \"" + value + "\"";
}

std::string address_problem(const std::string& value) {
    const std::size_t sign = value.rfind('=');
    if (sign == 0 || sign == std::string::npos ||
        !patroni::parse_member_address(value.substr(sign + 1))) {
        return "expected NAME=HOST:POSTGRES_PORT[:REST_PORT], such as pg1=localhost:5433:8009";
    }
    return {};
}

std::string awaited_problem(const std::string& value) {
    const bool is_word = value == "primary" || value == "ok" || value == "config-applied";
    const bool is_member =
        value.starts_with("member=") && value.size() > 7 && value.find(':', 7) != std::string::npos;
    return is_word || is_member
               ? std::string()
               : "expected primary, ok, config-applied or member=NAME:STATE; got \"" + value + "\"";
}

}  // namespace patctl
