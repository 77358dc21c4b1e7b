#include "postmortem/evidence.hpp"

#include <algorithm>
#include <iterator>
#include <ranges>
#include <utility>

namespace patroni::postmortem {

Evidence::Evidence(std::vector<Log> logs) : logs_(std::move(logs)) {
    for (Log& log : logs_) {
        std::optional<Span> span;
        if (log.has_message() && log.program != Program::other) {
            members_.insert(log.member);
        }
        for (Event& event : std::exchange(log.events, {})) {
            if (event.kind != Kind::last_commit) {  // That has the time of the commit.
                span =
                    span ? Span{std::min(span->begin, event.time), std::max(span->end, event.time)}
                         : Span{event.time, event.time};
            }
            event.member = log.member;
            event.log = spans_.size();
            events_.push_back(std::move(event));
        }
        spans_.push_back(span);
    }
    std::ranges::stable_sort(events_, is_earlier);
    known_members_ = members_;
    for (const Event& event : events_) {
        by_kind_.at(static_cast<std::size_t>(event.kind)).push_back(&event);
        if (event.is_paused) {
            in_pause_.push_back(&event);
        }
        if (!event.holder().empty() || event.is({Kind::api_responds, Kind::api_unreachable,
                                                 Kind::api_refused, Kind::api_silent})) {
            known_members_.insert(event.subject.empty() ? event.member : event.subject);
        }
    }
    add_coverage();
    add_silences();
}

void Evidence::add_silences() {
    std::map<std::string_view, WallTime> last_times;
    for (const Event& event : events_) {
        if (logs_[event.log].program != Program::patroni) {
            continue;
        }
        WallTime& last = last_times.try_emplace(event.member, event.time).first->second;
        if (event.time - event.repeated_for - last > k_max_unwatched) {
            silences_[event.member].push_back({last, event.time});
        }
        last = event.time;
    }
}

std::optional<Span> Evidence::silence_of(const std::string& member, Span span) const {
    const auto silences = silences_.find(member);
    if (silences == silences_.end()) {
        return std::nullopt;
    }
    const auto next =
        std::ranges::upper_bound(silences->second, span.begin + k_max_unwatched, {}, &Span::end);
    if (next == silences->second.end() ||
        std::max(next->begin, span.begin) + k_max_unwatched >= span.end) {
        return std::nullopt;
    }
    return *next;
}

bool Evidence::was_paused(Span span) const {
    const auto next = std::ranges::lower_bound(in_pause_, span.begin, {}, &Event::time);
    return next != in_pause_.end() && (*next)->time - (*next)->repeated_for <= span.end;
}

void Evidence::add_coverage() {
    for (std::size_t i = 0; i < logs_.size(); ++i) {
        const Log& log = logs_[i];
        auto& spans = coverage_[{log.member, log.program}];
        if (spans_[i] && log.is_whole && (log.program != Program::patroni || log.has_info)) {
            spans.push_back(*spans_[i]);
        }
    }
    for (auto& [owner, spans] : coverage_) {
        std::ranges::sort(spans, {}, &Span::begin);
        std::vector<Span> joined;
        for (const Span& span : spans) {
            if (!joined.empty() && is_seamless(owner.first, {joined.back().end, span.begin})) {
                joined.back().end = std::max(joined.back().end, span.end);
            } else {
                joined.push_back(span);
            }
        }
        spans = std::move(joined);
    }
}

/// Between two files, a rotated one can be missing. One HA loop between two heartbeats with the
/// same leader has no room for an incident.
bool Evidence::is_seamless(const std::string& member, Span pause) const {
    if (pause.end <= pause.begin) {
        return true;
    }
    if (pause.end - pause.begin > k_usual_loop + k_slack) {
        return false;
    }
    const Kinds heartbeats = {Kind::leads, Kind::follows, Kind::sees_lock,
                              Kind::in_standby_cluster};
    const Event* before = last(heartbeats, {pause.begin - k_slack, pause.begin}, of(member));
    const Event* after = first(heartbeats, {pause.end, pause.end + k_slack}, of(member));
    return before != nullptr && after != nullptr && before->holder() == after->holder();
}

std::span<const Event* const> Evidence::of_kind(Kind kind, Span span) const {
    const auto& events = by_kind_.at(static_cast<std::size_t>(kind));
    const auto begin = std::ranges::lower_bound(events, span.begin, {}, &Event::time);
    return {begin, std::ranges::upper_bound(begin, events.end(), span.end, {}, &Event::time)};
}

const Event* Evidence::first(Kinds kinds, Span span, Whose whose) const {
    const Event* found = nullptr;
    for (const Kind kind : kinds) {
        for (const Event* event : of_kind(kind, span)) {
            if (whose.includes(event->member)) {
                found = found == nullptr || is_earlier(*event, *found) ? event : found;
                span.end = found->time;
                break;
            }
        }
    }
    return found;
}

const Event* Evidence::last(Kinds kinds, Span span, Whose whose) const {
    const Event* found = nullptr;
    for (const Kind kind : kinds) {
        for (const Event* event : of_kind(kind, span) | std::views::reverse) {
            if (whose.includes(event->member)) {
                found = found == nullptr || is_earlier(*found, *event) ? event : found;
                span.begin = found->time;
                break;
            }
        }
    }
    return found;
}

std::vector<const Event*> Evidence::all(Kinds kinds, Span span, Whose whose) const {
    std::vector<const Event*> found;
    for (const Kind kind : kinds) {
        std::ranges::copy_if(of_kind(kind, span), std::back_inserter(found),
                             [&](const Event* event) { return whose.includes(event->member); });
    }
    std::ranges::sort(
        found, [](const Event* one, const Event* other) { return is_earlier(*one, *other); });
    return found;
}

const Event* Evidence::first_or_run(Kinds kinds, Span span, std::string_view member) const {
    const Event* next = first(kinds, {.begin = span.begin}, of(member));
    return next != nullptr && next->time - next->repeated_for <= span.end ? next : nullptr;
}

std::span<const Span> Evidence::coverage(std::string_view member, Program program) const {
    const auto found = coverage_.find({std::string(member), program});
    return found != coverage_.end() ? std::span(found->second) : std::span<const Span>();
}

bool Evidence::covers(std::string_view member, Program program, Span span) const {
    const auto spans = coverage(member, program);
    const auto found = std::ranges::lower_bound(spans, span.end, {}, &Span::end);
    return found != spans.end() && found->begin <= span.begin;
}

}  // namespace patroni::postmortem
