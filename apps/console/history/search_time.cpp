#include "console/history/search_time.hpp"

#include "base/text.hpp"

#include <algorithm>

namespace console {
namespace {

constexpr std::string_view k_first_moment = "0000-01-01t00:00:00";
constexpr std::size_t k_year_size = 4;
constexpr std::size_t k_date_size = 10;

bool is_time_of_day(std::string_view text) {
    const std::size_t colon = text.find(':');
    return (colon == 1 || colon == 2) &&
           std::ranges::all_of(text.substr(0, colon), patroni::is_digit);
}

}  // namespace

std::optional<SearchTime> SearchTime::parse(std::string_view text, patroni::WallTime day) {
    for (const std::string_view zone : {" utc", "z"}) {
        text.remove_suffix(text.ends_with(zone) ? zone.size() : 0);
    }
    std::string prefix(text);
    if (is_time_of_day(prefix)) {
        prefix.insert(0, patroni::to_iso(day).substr(0, k_date_size) + "t");
    }
    std::ranges::replace(prefix, ' ', 't');
    if (prefix.find(':') == k_date_size + 2) {
        prefix.insert(k_date_size + 1, "0");  // 9:05
    }
    const std::string_view rest =
        k_first_moment.substr(std::min(prefix.size(), k_first_moment.size()));
    const auto begin = patroni::Timestamp::parse(prefix + std::string(rest) + "z");
    if (prefix.size() < k_year_size || !begin || !begin->time) {
        return std::nullopt;
    }
    return SearchTime(*begin->time, std::move(prefix));
}

bool SearchTime::ends_before(patroni::WallTime time) const {
    return time > begin_ && !patroni::to_lower(patroni::to_iso(time)).starts_with(prefix_);
}

bool continues_time(std::string_view time, std::string_view word) {
    if (word == "utc") {
        return time.contains(':') && SearchTime::parse(time, {});
    }
    return time.size() == k_date_size && is_time_of_day(word) && !is_time_of_day(time) &&
           SearchTime::parse(time, {});
}

}  // namespace console
