#include "console/history/event_search.hpp"

#include "base/text.hpp"
#include "base/wall_now.hpp"

#include <patroni/types/timestamp.hpp>

#include <algorithm>
#include <array>

namespace console {
namespace {

constexpr std::array<std::string_view, 5> k_event_keys{"kind", "store", "cluster", "from", "to"};

bool is_time_limit(const SearchTerm& term) {
    return term.key == "from" || term.key == "to";
}

/// A mere number, such as "2030", is more likely a part of a name.
bool may_be_time(const SearchTerm& term) {
    return is_time_limit(term) || (term.key.empty() && (term.value.contains(':') ||
                                                        std::ranges::count(term.value, '-') == 2));
}

bool has_word(const Event& event, const std::string& word) {
    const auto contains = [&](const std::string& text) {
        return patroni::to_lower(text).contains(word);
    };
    return contains(event.store) || contains(event.cluster) || contains(event.text) ||
           ((word == k_outage || word == "outages") && has_kind(event, k_outage));
}

}  // namespace

EventSearch::EventSearch(std::string_view text, bool is_audit) : is_audit_(is_audit) {
    patroni::WallTime day = patroni::wall_now();  // Of the last time in the search.
    for (const std::string& word : search_words(text, k_event_keys)) {
        SearchTerm term = parse_search_term(word, k_event_keys);
        if (has_unknown_value(term)) {
            unknown_words_.push_back(word);  // As a term it matches nothing.
        }
        auto time = may_be_time(term) ? SearchTime::parse(term.value, day) : std::nullopt;
        if (time) {
            day = time->begin();
        }
        terms_.push_back({std::move(term), std::move(time)});
    }
}

bool EventSearch::matches(const Event& event) const {
    return (!is_audit_ || is_audited(event)) && std::ranges::all_of(terms_, [&](const Term& term) {
               return matches(term, event) != term.word.is_excluded;
           });
}

bool EventSearch::matches(const Term& term, const Event& event) {
    const std::string& key = term.word.key;
    const std::string& value = term.word.value;
    if (key == "kind") {
        return has_kind(event, value);
    }
    if (key == "store") {
        return patroni::to_lower(event.store) == value;
    }
    if (key == "cluster") {
        return patroni::to_lower(event.cluster) == value;
    }
    const bool is_late_enough = term.time && !term.time->begins_after(event.at);
    if (key == "from") {
        return is_late_enough;
    }
    const bool is_early_enough = term.time && !term.time->ends_before(event.began());
    if (key == "to") {
        return is_early_enough;
    }
    return (is_late_enough && is_early_enough) || has_word(event, value);
}

std::vector<std::string> EventSearch::hints() const {
    std::vector<std::string> hints;
    for (const Term& term : terms_) {
        if (term.word.is_excluded || has_unknown_value(term.word)) {
            continue;
        }
        std::string hint = hint_for(term);
        if (!hint.empty() && !std::ranges::contains(hints, hint)) {
            hints.push_back(std::move(hint));
        }
    }
    return hints;
}

std::string EventSearch::hint_for(const Term& term) const {
    const std::string& key = term.word.key;
    const std::string& value = term.word.value;
    if (key == "store" || key == "cluster") {
        return "“" + key + ":” needs the whole name. Omit it to search for a part.";
    }
    if (key == "kind" && is_audit_ && !is_audited({.store = {}, .kind = value})) {
        return "Audit has only the kinds change, work and login_failed. The page Events has all.";
    }
    if (key == "kind" && value == k_outage) {
        return "An outage is listed when writes have resumed.";
    }
    if (!term.time) {
        return key.empty() && value.contains(':')
                   ? "“" + value +
                         "” was searched as text. The filters are: " + std::string(k_syntax)
                   : "";
    }
    if (key != "to" && term.time->begins_after(patroni::wall_now())) {
        return "“" + value + "” is in the future. Times are in UTC, and earlier days need a date.";
    }
    const bool has_earlier_end = std::ranges::any_of(terms_, [&](const Term& other) {
        return other.word.key == "to" && !other.word.is_excluded && other.time &&
               other.time->ends_before(term.time->begin());
    });
    return key == "from" && has_earlier_end ? "The time of “to:” is before that of “from:”." : "";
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
