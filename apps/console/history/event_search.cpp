#include "console/history/event_search.hpp"

#include "base/text.hpp"

#include <patroni/timestamp.hpp>

#include <algorithm>
#include <array>

namespace console {
namespace {

constexpr std::array<std::string_view, 5> k_event_keys{"kind", "store", "cluster", "from", "to"};

/// True for the begin of a time: "2030", "2030-01-31t14:00".
bool is_time(std::string text) {
    constexpr std::string_view k_first = "0000-01-01t00:00:00";
    constexpr std::size_t k_year = 4;
    const bool has_year = text.size() >= k_year;
    text += k_first.substr(std::min(text.size(), k_first.size()));
    text += text.ends_with('z') ? "" : "z";
    return has_year && patroni::Timestamp::parse(text).has_value();
}

}  // namespace

EventSearch::EventSearch(std::string_view text, bool is_audit) : is_audit_(is_audit) {
    for (const std::string_view word : patroni::split(text, ' ')) {
        if (word.empty() || terms_.size() + unknown_words_.size() >= k_max_search_words) {
            continue;
        }
        SearchTerm term = parse_search_term(word, k_event_keys);
        if (has_unknown_value(term)) {
            unknown_words_.emplace_back(word);  // As a term it matches nothing.
        }
        if ((term.key == "from" || term.key == "to") && !is_time(term.value)) {
            unknown_words_.emplace_back(word);
        } else {
            terms_.push_back(std::move(term));
        }
    }
}

bool EventSearch::matches(const Event& event) const {
    return (!is_audit_ || is_audited(event)) &&
           std::ranges::all_of(terms_, [&](const SearchTerm& term) {
               return matches(term, event) != term.is_excluded;
           });
}

bool EventSearch::matches(const SearchTerm& term, const Event& event) {
    const auto contains = [&](const std::string& text) {
        return patroni::to_lower(text).find(term.value) != std::string::npos;
    };
    if (term.key == "kind") {
        return event.kind == term.value;
    }
    if (term.key == "store") {
        return patroni::to_lower(event.store) == term.value;
    }
    if (term.key == "cluster") {
        return patroni::to_lower(event.cluster) == term.value;
    }
    if (term.key.empty()) {
        return contains(event.store) || contains(event.cluster) || contains(event.text);
    }
    // Compared as text: "2030-01-31" is before all times of that day.
    const std::string at = patroni::to_lower(patroni::to_iso(event.at));
    return term.key == "from" ? at >= term.value : at.substr(0, term.value.size()) <= term.value;
}

std::string to_string(EventPosition position) {
    return std::to_string(position.milliseconds) + "-" + std::to_string(position.id);
}

std::optional<EventPosition> parse_position(std::string_view text) {
    const auto parts = patroni::split(text, '-');
    const auto time = patroni::parse_integer<std::int64_t>(parts.front());
    const auto id = patroni::parse_integer<std::uint64_t>(parts.back());
    return parts.size() == 2 && time && id && *time <= EventQuery::k_newest.milliseconds
               ? std::optional(EventPosition{*time, *id})
               : std::nullopt;
}

}  // namespace console
