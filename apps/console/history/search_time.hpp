#pragma once

#include <patroni/types/timestamp.hpp>

#include <optional>
#include <string>
#include <string_view>
#include <utility>

namespace console {

/// A time in a search, in UTC. It lasts as long as its last unit: "2030-01-31" is that whole day.
class SearchTime {
public:
    /// `text` is in lower case: "2030-01", "2030-01-31t14", "2030-01-31 14:03:10 utc". A time
    /// without a date, such as "14:03", is on the date of `day`.
    static std::optional<SearchTime> parse(std::string_view text, patroni::WallTime day);

    patroni::WallTime begin() const noexcept { return begin_; }
    bool begins_after(patroni::WallTime time) const noexcept { return begin_ > time; }
    bool ends_before(patroni::WallTime time) const;

private:
    SearchTime(patroni::WallTime begin, std::string prefix)
        : begin_(begin), prefix_(std::move(prefix)) {}

    patroni::WallTime begin_;
    std::string prefix_;  ///< Of all its moments in RFC 3339, in lower case.
};

/// True if `word` belongs to the time before it: a time of day after a date, or "utc".
bool continues_time(std::string_view time, std::string_view word);

}  // namespace console
