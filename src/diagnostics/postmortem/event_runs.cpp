#include "postmortem/event_runs.hpp"

#include <algorithm>

namespace patroni::postmortem {
namespace {

bool is_heartbeat(const Event& event) {
    return event.is({Kind::leads, Kind::follows, Kind::in_standby_cluster});
}

/// Some versions of Patroni log these beside each heartbeat.
bool is_routine(const Event& event) {
    return event.is({Kind::sees_lock, Kind::on_timeline, Kind::leader_timeline});
}

bool is_lasting_trouble(const Event& event) {
    return event.is({Kind::lock_free,
                     Kind::declines,
                     Kind::lags,
                     Kind::paused,
                     Kind::bootstraps,
                     Kind::api_responds,
                     Kind::api_unreachable,
                     Kind::api_refused,
                     Kind::api_silent,
                     Kind::dcs_error,
                     Kind::dcs_lost,
                     Kind::failsafe_holds,
                     Kind::failsafe_accepted,
                     Kind::failsafe_refused,
                     Kind::failsafe_unanswered,
                     Kind::postgres_down,
                     Kind::postgres_silent,
                     Kind::starts_postgres,
                     Kind::start_failed,
                     Kind::rewinding,
                     Kind::crash,
                     Kind::stream_broken,
                     Kind::streaming,
                     Kind::diverged});
}

bool ends_run(const Event& news, const Event& run) {
    if (is_heartbeat(run) || (news.kind == run.kind && is_routine(run))) {
        return true;
    }
    if (is_heartbeat(news)) {
        return !is_routine(run);
    }
    return news.is({Kind::sees_lock, Kind::lock_free}) &&
           run.is({Kind::sees_lock, Kind::lock_free});
}

}  // namespace

bool EventRuns::extend(const Meaning& meaning, WallTime time, std::uint64_t line, Events& events) {
    const auto run = std::ranges::find_if(open_, [&](const Run& one) {
        const Event& last = events[one.last];
        return last.kind == meaning.kind && last.subject == meaning.subject &&
               last.timeline == meaning.timeline && last.is_paused == meaning.is_paused;
    });
    if (run == open_.end()) {
        return false;
    }
    const auto silence = time - events[run->last].time;
    if (silence < -k_slack || (silence > k_min_ttl && !run->may_be_silent)) {
        open_.erase(run);
        return false;
    }
    if (run->last == run->first) {
        run->last = events.size();
        events.push_back(events[run->first]);
    }
    run->may_be_silent = false;
    Event& last = events[run->last];
    last.time = time;
    last.line = line;
    last.repeated_for = time - events[run->first].time;
    return true;
}

void EventRuns::begin(const Events& events) {
    constexpr std::size_t k_max_runs = 32;
    const Event& news = events.back();
    const bool is_repeated = is_heartbeat(news) || is_routine(news) || is_lasting_trouble(news);
    if (!is_repeated || open_.size() >= k_max_runs) {
        open_.clear();
    }
    if (is_repeated) {
        std::erase_if(open_, [&](const Run& run) { return ends_run(news, events[run.last]); });
        open_.push_back({events.size() - 1, events.size() - 1});
    }
}

void EventRuns::allow_silence() {
    for (Run& run : open_) {
        run.may_be_silent = true;
    }
}

}  // namespace patroni::postmortem
