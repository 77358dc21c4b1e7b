#pragma once

#include "codec/roster_types.hpp"
#include "console/history/event_history.hpp"
#include "console/history/outage_log.hpp"
#include "console/history/outage_text.hpp"
#include "console/text/kinds.hpp"
#include "console/watch/lost_hosts.hpp"
#include "console/watch/watched_cluster.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace console {

std::vector<std::string_view> problem_kinds();
std::vector<std::string_view> event_kinds();
/// True for what users have done or tried in the console.
bool is_audited(const Event& event);

/// Changes, leader changes and open problems. Keeps ten thousand events in memory.
class EventLog {
public:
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

    /// Stores the members without a key in the history, because nothing else has their addresses.
    void on_vanished(const std::string& store, const WatchedCluster& cluster,
                     patroni::WallTime now);
    std::vector<patroni::RosterEntry> vanished(const std::string& store,
                                               const std::string& cluster) const;

    /// How long the last `max` switchovers have interrupted writes, the newest first.
    std::vector<double> switchover_seconds(const std::string& store, const std::string& cluster,
                                           std::size_t max) const;
    /// The times and new leaders of the leader events after that time, the oldest first.
    std::vector<LeaderChange> leader_changes(const std::string& store, const std::string& cluster,
                                             patroni::WallTime after) const;
    /// The times of failovers and crashes.
    std::vector<patroni::WallTime> failures(const std::string& store,
                                            const std::string& cluster) const;
    std::vector<TimedProblem> open_problems(const std::string& store,
                                            const std::string& cluster) const;

    /// Searches the file too, if the events in memory are not enough. `search.done` always gets
    /// events, and is called on any thread.
    void search(EventHistory::Search search) const;
    /// The last events of one cluster in memory, from the id `first` on. The newest first.
    std::vector<Event> of_cluster(const std::string& store, const std::string& cluster,
                                  std::size_t max, std::uint64_t first = 0) const;
    const std::deque<Event>& all() const noexcept { return events_; }
    EventHistory* history() const noexcept { return history_.get(); }

private:
    using Key = std::array<std::string, 4>;

    static Key key_of(const Event& event);
    void open(Event event);
    void end(const Key& key, patroni::WallTime at);
    template <class IsPresent>
    void close_missing(const std::string& store, patroni::WallTime at, IsPresent is_present);
    void add(Event event);
    void save(const Event& event);
    template <class IsPresent>
    void end_vanished(const Key& first, patroni::WallTime at, IsPresent is_present);
    Event* find(std::uint64_t id);

    std::deque<Event> events_;
    std::optional<patroni::WallTime> left_out_until_;  ///< Later events are all in memory.
    OutageLog outages_;
    std::uint64_t last_id_ = 0;
    std::map<Key, std::uint64_t> open_;
    /// Rows of the history that are no events: their text is JSON.
    std::map<Key, Event> vanished_;
    std::unique_ptr<EventHistory> history_;
};

inline double seconds_of(std::chrono::milliseconds time) {
    return std::chrono::duration<double>(time).count();
}
std::string lost_host_text(const std::string& host);
/// "pg2: 2.4 GB behind".
std::string sentence(const patroni::ClusterProblem& problem);
/// Also with its forecast and planned work.
std::string sentence(const TimedProblem& problem);
/// The short form for lists: "pg2 has been gone for 40 s".
std::string summary(const patroni::ClusterStatus& status, const TimedProblem& problem);

}  // namespace console
