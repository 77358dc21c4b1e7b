#pragma once

#include "console/history/events.hpp"
#include "console/history/search_term.hpp"
#include "console/history/search_time.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace console {

/// A search for events, as docs/operations/console.md describes it. All words must match.
class EventSearch {
public:
    static constexpr std::string_view k_syntax =
        "kind: store: cluster: from:2030-01-31 to:2030-01-31T14";

    /// `is_audit`: only what `is_audited` matches.
    explicit EventSearch(std::string_view text, bool is_audit = false);

    bool matches(const Event& event) const;
    /// "from:yesterday", "kind:nonsense".
    const std::vector<std::string>& unknown_words() const noexcept { return unknown_words_; }
    /// What the user can change if no event matches, as sentences.
    std::vector<std::string> hints() const;

private:
    struct Term {
        SearchTerm word;
        std::optional<SearchTime> time;  ///< Of `from:`, `to:`, and a word that is a time.
    };

    static bool matches(const Term& term, const Event& event);
    std::string hint_for(const Term& term) const;

    bool is_audit_;
    std::vector<Term> terms_;
    std::vector<std::string> unknown_words_;
};

/// One page of a list of events.
struct EventQuery {
    static constexpr EventPosition k_newest{253'402'300'800'000, 0};  ///< The year 10000.

    std::string words = {};
    bool is_audit = false;
    EventPosition before = k_newest;
    std::size_t max = 0;
};

/// The value of the parameter `before`: "1893456000000-17".
std::string to_string(EventPosition position);
std::optional<EventPosition> parse_position(std::string_view text);

}  // namespace console
