#include "console/history/search_term.hpp"

#include "base/text.hpp"
#include "console/history/events.hpp"

#include <patroni/status.hpp>

#include <algorithm>
#include <array>
#include <vector>

namespace console {
namespace {

constexpr std::array<std::string_view, 3> k_choices{"kind", "problem", "verdict"};

/// Empty: any value is valid.
std::vector<std::string_view> values_of(std::string_view key) {
    using patroni::Verdict;
    return key == "kind"      ? event_kinds()
           : key == "problem" ? problem_kinds()
           : key == "verdict" ? std::vector{to_string(Verdict::ok), to_string(Verdict::degraded),
                                            to_string(Verdict::no_leader),
                                            to_string(Verdict::split), to_string(Verdict::unknown)}
                              : std::vector<std::string_view>();
}

}  // namespace

SearchTerm parse_search_term(std::string_view word, std::span<const std::string_view> keys) {
    SearchTerm term;
    term.is_excluded = word.size() > 1 && word.front() == '-';
    term.value = patroni::to_lower(word.substr(term.is_excluded ? 1 : 0));
    const auto colon = term.value.find(':');
    const std::string key = term.value.substr(0, colon);
    if (colon != std::string::npos && std::ranges::count(keys, std::string_view(key)) > 0) {
        term.key = key;
        term.value.erase(0, colon + 1);
    }
    return term;
}

bool has_unknown_value(const SearchTerm& term) {
    const auto values = values_of(term.key);
    return !values.empty() && std::ranges::count(values, term.value) == 0;
}

std::string valid_words(std::string_view unknown_word, std::string_view syntax) {
    const std::string key = parse_search_term(unknown_word, k_choices).key;
    return key.empty() || syntax.find(key + ":") == std::string_view::npos
               ? std::string(syntax)
               : patroni::joined(values_of(key));
}

}  // namespace console
