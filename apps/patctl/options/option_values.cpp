#include "patctl/options/option_values.hpp"

#include "base/pem.hpp"
#include "base/read_double.hpp"
#include "base/text.hpp"
#include "patctl/options/given_time.hpp"

#include <patroni/seeds.hpp>

#include <charconv>

namespace patctl {
namespace {

std::string time_refusal(const std::string& value, TimeFault fault) {
    if (fault == TimeFault::skipped) {
        return "daylight saving time skips the local time " + value + ". Choose another time";
    }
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

std::optional<patroni::WallTime> parse_time_or_date(const std::string& text) {
    const auto given = parse_time(text);
    return given ? std::optional(given->time) : std::nullopt;
}

std::string any_time_problem(const std::string& value) {
    const auto given = parse_time(value);
    return value == "now" || given ? "" : time_refusal(value, given.error());
}

std::string time_problem(const std::string& value) {
    const auto given = parse_time(value);
    if (!given) {
        return value == "now" ? "" : time_refusal(value, given.error());
    }
    if (given->is_only_date) {
        return time_refusal(value, TimeFault::unreadable);
    }
    return given->time > std::chrono::system_clock::now() ? ""
                                                          : "the time is in the past: " + value;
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
