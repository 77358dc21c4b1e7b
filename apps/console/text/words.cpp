#include "console/text/words.hpp"

#include "base/utf8.hpp"
#include "base/wall_now.hpp"
#include "console/text/kinds.hpp"
#include "report/problem_kinds.hpp"

#include <algorithm>
#include <array>

namespace console {
namespace {

struct ProblemName {
    std::string_view kind;
    std::string_view name;
};
/// Only the console has these kinds.
constexpr std::array k_names{
    ProblemName{k_store_lost, "DCS unreachable"},
    ProblemName{k_keys_lost, "DCS keys lost"},
    ProblemName{k_restless, "Repeated failures"},
    ProblemName{k_store_fragile, "DCS quorum at risk"},
    ProblemName{k_login_failed, "Failed logins"},
    ProblemName{k_paused_long, "Paused for a day"},
};

}  // namespace

std::string shortened(std::string_view name, std::size_t max) {
    std::u32string points = patroni::decode_utf8(name);
    if (points.size() <= max) {
        return std::string(name);
    }
    points.erase(max / 2, points.size() - max);
    points[max / 2] = U'…';
    std::string text;
    for (const char32_t point : points) {
        patroni::append_utf8(text, point);
    }
    return text;
}

std::string time_text(patroni::WallTime at) {
    const std::string iso = patroni::to_iso(at);  // 2026-11-23T18:10:15.593Z
    return iso.substr(0, 10) == patroni::to_iso(patroni::wall_now()).substr(0, 10)
               ? iso.substr(11, 8)
               : iso.substr(0, 10) + " " + iso.substr(11, 8);
}

std::string count_text(std::size_t count) {
    std::string text = std::to_string(count);
    for (auto i = static_cast<std::ptrdiff_t>(text.size()) - 3; i > 0; i -= 3) {
        text.insert(static_cast<std::size_t>(i), ",");
    }
    return text;
}

std::string number_word(std::size_t count) {
    constexpr std::array<std::string_view, 13> k_numbers{"no",   "one",    "two",   "three", "four",
                                                         "five", "six",    "seven", "eight", "nine",
                                                         "ten",  "eleven", "twelve"};
    return count < k_numbers.size() ? std::string(k_numbers[count]) : count_text(count);
}

std::string capitalized(std::string text) {
    if (!text.empty() && text.front() >= 'a' && text.front() <= 'z') {
        text.front() = static_cast<char>(text.front() - 32);
    }
    return text;
}

std::string problem_name(std::string_view kind) {
    if (const auto* row = patroni::report::find_problem_kind(kind)) {
        return std::string(row->title);
    }
    const auto found = std::ranges::find(k_names, kind, &ProblemName::kind);
    if (found != k_names.end()) {
        return std::string(found->name);
    }
    std::string text(kind);
    std::ranges::replace(text, '_', ' ');
    return capitalized(text);
}

}  // namespace console
