#include "console/history/events.hpp"

#include "base/wall_now.hpp"
#include "console/history/cause_words.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace console {
namespace {

constexpr std::size_t k_max_outages = 200'000;

void add_cause(Event& outage, std::string cause) {
    outage.text += "; cause: " + cause_in_words(cause);
    outage.facts.cause = std::move(cause);
}

/// Events are logged in the order in which they become known.
void sort_newest_first(std::vector<Event>& events) {
    std::ranges::sort(events, std::greater<>(), &Event::position);
}

}  // namespace

void EventLog::set_history(std::unique_ptr<EventHistory> history) {
    const auto now = patroni::wall_now();
    for (Event& event : history->read_outages(OutageLog::kept_since(now), k_max_outages)) {
        outages_.add(std::move(event), now);
    }
    vanished_.restore(events_.set_history(std::move(history)));
    for (const Event& event : events_.all()) {
        if (is_open_problem(event)) {
            open_.restore(event);  // Ends when the cluster is checked.
        } else if (!event.ended && event.kind == k_change) {
            end_change(event.id, event.at, "patctl serve ended before the result was known");
        }
    }
}

void EventLog::close_other_stores(const std::set<std::string>& stores, patroni::WallTime now) {
    open_.end_other_stores(stores, now);
}

void EventLog::on_leader_change(const std::string& store, const std::string& cluster,
                                const LeaderChange& change) {
    Event event{.at = change.at, .store = store, .cluster = cluster, .kind = std::string(k_leader)};
    event.member = change.to;
    event.text = leader_text(change);
    const bool has_moved = change.from != change.to;
    event.facts = {.is_switchover = has_moved && change.is_planned == true,
                   .is_failover = has_moved && change.is_planned == false,
                   .outage = change.outage};
    if (change.outage && !change.outage->observed_cause.empty()) {
        add_cause(event, change.outage->observed_cause);
    }
    const Event& added = events_.add(std::move(event));
    if (change.outage) {
        outages_.add(added, patroni::wall_now());
    }
}

void EventLog::note(Event event) {
    event.ended = event.at;
    events_.add(std::move(event));
}

void EventLog::set_cause(Event outage, std::string cause, std::string explanation) {
    add_cause(outage, std::move(cause));
    outage.facts.reason = std::move(explanation);
    if (Event* known = events_.find(outage.id)) {
        *known = outage;
    }
    outages_.update(outage);
    events_.save(outage);
}

void EventLog::on_problems(const std::string& store, const WatchedCluster& cluster) {
    const std::string name = cluster.name();
    std::set<EventKey> now;
    for (const TimedProblem& problem : cluster.problems()) {
        if (problem.is_open() && !cluster.is_resolved(problem)) {
            Event event{.at = problem.since,
                        .store = store,
                        .cluster = name,
                        .kind = problem.what.kind,
                        .member = problem.what.member,
                        .is_critical = problem.is_critical(),
                        .text = sentence(problem.what)};
            now.insert(key_of(event));
            open_.open(std::move(event));
        }
    }
    open_.end_if(store, *cluster.checked_at(),
                 [&](const EventKey& key) { return key.cluster == name && !now.contains(key); });
}

void EventLog::on_store_read(const std::string& store, const std::set<std::string>& names,
                             patroni::WallTime now) {
    open_.end_if(store, now, [&](const EventKey& key) {
        return key.kind != k_host_lost && !names.contains(key.cluster);
    });
    vanished_.end_other_clusters(store, names, now);
}

void EventLog::on_lost_hosts(const std::string& store, const std::vector<LostHost>& hosts,
                             patroni::WallTime now) {
    std::set<EventKey> lost;
    for (const LostHost& host : hosts) {
        Event event{.at = host.since,
                    .store = store,
                    .kind = std::string(k_host_lost),
                    .member = host.name,
                    .is_critical = host.is_critical};
        event.text = lost_host_text(host.name);
        lost.insert(key_of(event));
        open_.open(std::move(event));
    }
    open_.end_if(store, now, [&](const EventKey& key) {
        return key.kind == k_host_lost && !lost.contains(key);
    });
}

void EventLog::on_store_outage(const std::string& store, const std::string& reason,
                               patroni::WallTime at) {
    Event event{.at = at, .store = store, .kind = std::string(k_store_lost), .is_critical = true};
    event.text = reason;
    open_.open(std::move(event));
}

void EventLog::on_planned_work(const std::string& store, const std::string& cluster,
                               const PlannedWork& work, patroni::WallTime now) {
    Event event{.at = now,
                .ended = work.until,
                .store = store,
                .cluster = cluster,
                .kind = std::string(k_work),
                .member = work.member};
    event.text = work_text(cluster, work, now);
    event.facts = {.user = work.user, .reason = work.reason};
    if (work.awaits != PlannedWork::Awaits::nothing) {
        event.facts.cause = k_until_recovered;
    }
    events_.add(std::move(event));
}

std::vector<PlannedWork> EventLog::planned_work(const std::string& store,
                                                const std::string& cluster) const {
    std::vector<PlannedWork> works;
    for (const Event& event : events_.all()) {
        if (event.kind == k_work && event.store == store && event.cluster == cluster &&
            event.ended) {
            works.push_back({event.facts.user, event.member, *event.ended, event.facts.reason});
            if (event.facts.cause == k_until_recovered) {
                works.back().awaits = PlannedWork::Awaits::shutdown;
            }
        }
    }
    return works;
}

void EventLog::on_vanished(const std::string& store, const WatchedCluster& cluster,
                           patroni::WallTime now) {
    vanished_.set(store, cluster.name(), cluster.vanished(), now);
}

std::vector<patroni::RosterEntry> EventLog::vanished(const std::string& store,
                                                     const std::string& cluster) const {
    return vanished_.of(store, cluster);
}

std::vector<double> EventLog::switchover_seconds(const std::string& store,
                                                 const std::string& cluster,
                                                 std::size_t max) const {
    std::vector<double> times;
    const auto all = outages_.of(store, cluster);
    for (auto event = all.rbegin(); event != all.rend() && times.size() < max; ++event) {
        const Outage& outage = *event->facts.outage;
        if (outage.length && !outage.is_unconfirmed && event->facts.is_switchover) {
            times.push_back(seconds_of(*outage.length));
        }
    }
    return times;
}

std::vector<patroni::WallTime> EventLog::failures(const std::string& store,
                                                  const std::string& cluster) const {
    std::vector<patroni::WallTime> times;
    for (const Event& event : events_.all()) {
        if (event.store == store && event.cluster == cluster &&
            (event.facts.is_failover || (event.facts.outage && event.facts.outage->is_crash))) {
            times.push_back(event.at);
        }
    }
    return times;
}

std::vector<TimedProblem> EventLog::open_problems(const std::string& store,
                                                  const std::string& cluster) const {
    std::vector<TimedProblem> problems;
    for (const Event* event : open_.of(store, cluster)) {
        const std::string name = event->member + ": ";
        problems.push_back({{event->kind, event->member,
                             event->text.substr(event->text.starts_with(name) ? name.size() : 0)},
                            event->at,
                            event->at});
    }
    return problems;
}

std::vector<Event> EventLog::of_cluster(const std::string& store, const std::string& cluster,
                                        std::size_t max, std::uint64_t first) const {
    std::vector<Event> found;
    for (auto event = events_.all().rbegin();
         event != events_.all().rend() && found.size() < max && event->id >= first; ++event) {
        if (event->cluster == cluster && event->store == store) {
            found.push_back(*event);
        }
    }
    sort_newest_first(found);
    return found;
}

std::uint64_t EventLog::begin_change(Event event, std::function<void()> written) {
    const std::uint64_t id = events_.add(std::move(event)).id;
    if (EventHistory* file = history()) {
        file->flush(std::move(written));
    } else {
        written();
    }
    return id;
}

void EventLog::end_change(std::uint64_t id, patroni::WallTime at, const std::string& result) {
    if (Event* event = events_.find(id)) {
        event->ended = at;
        event->text += "; " + result;
        events_.save(*event);
    }
}

}  // namespace console
