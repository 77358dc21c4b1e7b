#include "console/history/released_events.hpp"

#include "base/text.hpp"
#include "console/history/outage_text.hpp"

#include <string_view>

namespace console {
namespace {

/// Reads "...; no writes for up to 2.4 s", with these words before the number.
std::optional<std::chrono::milliseconds> time_after(std::string_view words, std::string_view text) {
    const std::size_t begin = text.rfind(words);
    if (begin == std::string_view::npos) {
        return std::nullopt;
    }
    text.remove_prefix(begin + words.size());
    std::string digits(text.substr(0, text.find(' ')));
    std::erase(digits, '.');
    const auto tenths = patroni::parse_integer<int>(digits);
    if (!tenths) {
        return std::nullopt;
    }
    return *tenths * std::chrono::milliseconds(100);
}

std::optional<std::chrono::milliseconds> writes_down_in(std::string_view text) {
    if (const auto time = time_after("; no writes for up to ", text)) {
        return time;
    }
    return time_after("; nobody took writes for at most ", text);  // The release f37cc00e.
}

}  // namespace

OutageLimits limits_of_released(const Outage& outage) {
    return {.at_most = outage.is_estimate ? std::nullopt : outage.length};
}

std::string with_one_length(const Event& event) {
    constexpr std::string_view k_before = "; no writes for ";
    const std::size_t found = event.text.find(k_before);
    if (!event.facts.outage || !event.facts.outage->length || found == std::string::npos) {
        return event.text;
    }
    const std::size_t begin = found + k_before.size();
    std::string text = event.text;
    return text.replace(begin, text.find(';', begin) - begin, length_text(*event.facts.outage));
}

EventFacts facts_of_released(const Event& event) {
    if (event.kind == "work") {
        return {.user = event.text.substr(0, event.text.find(": works on "))};
    }
    if (event.kind == "leader") {
        EventFacts facts{.is_switchover = event.text.starts_with("Switchover from "),
                         .is_failover = event.text.starts_with("Failover from ")};
        const bool has_moved = facts.is_switchover || facts.is_failover;
        const std::size_t from = event.text.find(" from ") + std::string_view(" from ").size();
        const std::size_t to = event.text.rfind(" to " + event.member + ";");
        if (const auto length = writes_down_in(event.text)) {
            facts.outage = {
                .began = event.at - *length,
                .length = length,
                .old_leader = has_moved ? event.text.substr(from, to - from) : event.member,
                .is_planned = has_moved ? std::optional(facts.is_switchover) : std::nullopt};
            facts.outage->limits = limits_of_released(*facts.outage);
        }
        return facts;
    }
    return {};
}

}  // namespace console
