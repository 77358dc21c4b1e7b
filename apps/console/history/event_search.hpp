#pragma once

#include "console/fleet/search_term.hpp"
#include "console/history/events.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace console {

/// A search for events, as docs/operations/console.md describes it. All words must match.
class EventSearch {
public:
    static constexpr std::string_view k_syntax =
        "kind: store: cluster: from:2030-01-31 to:2030-01-31T14";

    explicit EventSearch(std::string_view text);

    bool matches(const Event& event) const;
    /// "from:yesterday", "kind:nonsense".
    const std::vector<std::string>& unknown_words() const noexcept { return unknown_words_; }

private:
    static bool matches(const SearchTerm& term, const Event& event);

    std::vector<SearchTerm> terms_;
    std::vector<std::string> unknown_words_;
};

}  // namespace console
