#include "console/history/search_term.hpp"

#include "base/text.hpp"
#include "console/history/event_kinds.hpp"
#include "console/history/search_time.hpp"

#include <patroni/status.hpp>

#include <algorithm>
#include <array>
#include <vector>

namespace console {
namespace {

constexpr std::array<std::string_view, 9> k_all_keys{
    "kind", "problem", "verdict", "patroni", "from", "to", "host", "store", "cluster"};

/// Empty: the key has no fixed set of values.
std::vector<std::string_view> values_of(std::string_view key) {
    using patroni::Verdict;
    if (key == "kind") {
        return event_kinds();
    }
    if (key == "problem") {
        return problem_kinds();
    }
    if (key == "verdict") {
        return {to_string(Verdict::ok), to_string(Verdict::degraded), to_string(Verdict::no_leader),
                to_string(Verdict::split), to_string(Verdict::unknown)};
    }
    return {};
}

/// "4.0", "<4.0", ">=4.1.2".
bool is_version_filter(std::string_view text) {
    if (text.starts_with('<') || text.starts_with('>')) {
        text.remove_prefix(1);
    }
    if (text.starts_with('=')) {
        text.remove_prefix(1);
    }
    return std::ranges::all_of(patroni::split(text, '.'), [](std::string_view number) {
        return !number.empty() && std::ranges::all_of(number, patroni::is_digit);
    });
}

bool continues(std::string_view previous, std::string_view word,
               std::span<const std::string_view> keys) {
    const SearchTerm term = parse_search_term(previous, keys);
    if (!term.key.empty() && term.value.empty()) {
        return parse_search_term(word, keys).key.empty();
    }
    return continues_time(term.value, patroni::to_lower(word));
}

}  // namespace

std::vector<std::string> search_words(std::string_view text,
                                      std::span<const std::string_view> keys) {
    std::vector<std::string> words;
    for (const std::string_view word : patroni::split(text, ' ')) {
        if (word.empty()) {
            continue;
        }
        if (!words.empty() && continues(words.back(), word, keys)) {
            words.back().append(words.back().ends_with(':') ? "" : " ").append(word);
        } else if (words.size() < k_max_search_words) {
            words.emplace_back(word);
        } else {
            break;
        }
    }
    return words;
}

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
    if (term.value.empty()) {
        return true;
    }
    if (term.key == "from" || term.key == "to") {
        return !SearchTime::parse(term.value, {});
    }
    if (term.key == "patroni") {
        return !is_version_filter(term.value);
    }
    const auto values = values_of(term.key);
    return !values.empty() && !std::ranges::contains(values, term.value);
}

std::string valid_words(std::string_view unknown_word, std::string_view syntax) {
    const SearchTerm term = parse_search_term(unknown_word, k_all_keys);
    const std::string& key = term.key;
    if (key.empty() || !syntax.contains(key + ":")) {
        return std::string(syntax);
    }
    if (key == "from" || key == "to") {
        return "a time in UTC, such as 2030-01-31, 2030-01-31 14:03:10 or 14:03";
    }
    if (key == "patroni") {
        return "a version, such as 4.1, <4.0 or >=3.3.2";
    }
    auto values = values_of(key);
    std::ranges::stable_partition(
        values, [&](std::string_view value) { return value.contains(term.value); });
    return values.empty() ? "the name of a " + (key == "store" ? "DCS" : key) + " after the colon"
                          : patroni::joined(values);
}

}  // namespace console
