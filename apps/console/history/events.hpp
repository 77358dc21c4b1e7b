#pragma once

#include "codec/roster_types.hpp"
#include "console/history/event_kinds.hpp"
#include "console/history/event_list.hpp"
#include "console/history/event_text.hpp"
#include "console/history/open_problems.hpp"
#include "console/history/outage_log.hpp"
#include "console/history/outage_text.hpp"
#include "console/history/vanished_members.hpp"
#include "console/text/kinds.hpp"
#include "console/watch/lost_hosts.hpp"
#include "console/watch/watched_cluster.hpp"

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace console {

/// Turns changes, leader changes and problems into events, and answers questions about them.
class EventLog {
public:
    EventLog() = default;
    EventLog(const EventLog&) = delete;
    EventLog& operator=(const EventLog&) = delete;

    /// Restores the events of earlier runs.
    void set_history(std::unique_ptr<EventHistory> history);
    void close_other_stores(const std::set<std::string>& stores, patroni::WallTime now);

    void on_leader_change(const std::string& store, const std::string& cluster,
                          const LeaderChange& change);
    void on_problems(const std::string& store, const WatchedCluster& cluster);
    void on_store_outage(const std::string& store, const std::string& reason, patroni::WallTime at);
    void on_lost_hosts(const std::string& store, const std::vector<LostHost>& hosts,
                       patroni::WallTime now);
    /// The DCS can be read and has these clusters. Ends the problems of all others.
    void on_store_read(const std::string& store, const std::set<std::string>& names,
                       patroni::WallTime now);

    /// Adds an event that has no duration.
    void note(Event event);
    /// `outage`: an event of `outages`.
    void set_cause(Event outage, std::string cause, std::string explanation);
    OutageLog& outages() noexcept { return outages_; }
    const OutageLog& outages() const noexcept { return outages_; }

    /// `written` is called on any thread, even if the event could not be written. Returns its id.
    std::uint64_t begin_change(Event event, std::function<void()> written);
    void end_change(std::uint64_t id, patroni::WallTime at, const std::string& result);

    void on_planned_work(const std::string& store, const std::string& cluster,
                         const PlannedWork& work, patroni::WallTime now);
    /// The oldest first. Later work on the same member replaces earlier work.
    std::vector<PlannedWork> planned_work(const std::string& store,
                                          const std::string& cluster) const;

    /// See `VanishedMembers`.
    void on_vanished(const std::string& store, const WatchedCluster& cluster,
                     patroni::WallTime now);
    std::vector<patroni::RosterEntry> vanished(const std::string& store,
                                               const std::string& cluster) const;

    /// How long the last `max` switchovers have interrupted writes, the newest first.
    std::vector<double> switchover_seconds(const std::string& store, const std::string& cluster,
                                           std::size_t max) const;
    /// The times of failovers and crashes.
    std::vector<patroni::WallTime> failures(const std::string& store,
                                            const std::string& cluster) const;
    std::vector<TimedProblem> open_problems(const std::string& store,
                                            const std::string& cluster) const;

    /// See `EventList::search`.
    void search(EventHistory::Search search) const { events_.search(std::move(search)); }
    /// The last events of one cluster in memory, from the id `first` on. The newest first.
    std::vector<Event> of_cluster(const std::string& store, const std::string& cluster,
                                  std::size_t max, std::uint64_t first = 0) const;
    const std::deque<Event>& all() const noexcept { return events_.all(); }
    EventHistory* history() const noexcept { return events_.history(); }

private:
    EventList events_;
    OpenProblems open_{events_};
    VanishedMembers vanished_{events_};
    OutageLog outages_;
};

inline double seconds_of(std::chrono::milliseconds time) {
    return std::chrono::duration<double>(time).count();
}

}  // namespace console
