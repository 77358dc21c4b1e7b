#pragma once

#include <patroni/detail/language.hpp>
#include <patroni/detail/printing.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace [[gnu::visibility("default")]] patroni {

/// A date and time in UTC with microseconds.
using WallTime = std::chrono::sys_time<std::chrono::microseconds>;

/// The period in which a certificate is valid.
struct ValidityPeriod {
    WallTime begins;
    WallTime ends;

    friend bool operator==(const ValidityPeriod&, const ValidityPeriod&) = default;
};

/// A time as written by a server, with its meaning. Patroni uses three formats: `2016-07-08
/// 06:03:11.407 UTC` (PostgreSQL, up to 2.0.2), `2024-08-28 19:39:26.352526+00:00` (Python), and
/// ISO 8601. The text is kept because a time zone such as "CST" is ambiguous.
struct Timestamp {
    std::string text;              ///< As written.
    std::optional<WallTime> time;  ///< nullopt if the time zone is an unknown abbreviation.

    /// RFC 3339 (UTC, `Z`) if `time` is known, otherwise `text`.
    std::string iso() const;

    /// nullopt if the text is not a date and time.
    static std::optional<Timestamp> parse(std::string_view text);
};

/// UTC with milliseconds: `2026-11-23T18:10:15.593Z`.
std::string to_iso(WallTime time);

}  // namespace patroni
