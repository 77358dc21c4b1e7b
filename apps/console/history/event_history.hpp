#pragma once

#include "console/history/event.hpp"

#include <patroni/types/result.hpp>
#include <patroni/types/timestamp.hpp>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace console {

/// Stores events in an SQLite database. A thread writes them once a second, so a slow disk does not
/// delay the pages. Problems are deleted after 90 days.
class EventHistory {
public:
    using Log = std::function<void(const std::string&)>;
    using StateKey = std::pair<std::string, std::string>;  ///< The DCS and the cluster.
    using States = std::map<StateKey, std::string>;

    struct Search {
        std::function<bool(const Event&)> matches;
        EventPosition before;
        std::size_t max = 0;
        /// Gets the newest first; nullopt: the file cannot be used now, or too many searches wait.
        std::function<void(std::optional<std::vector<Event>>)> done;
    };

    /// Creates the file if necessary. A damaged history is renamed and replaced. While the disk is
    /// full or read-only, events stay in memory. Both are logged. Error config: another process
    /// uses the file, or it is from a later version or another program; then it stays as it is.
    static patroni::Result<std::unique_ptr<EventHistory>> open(const std::string& file, Log log);
    /// Keeps events in memory until `file` can be opened; an empty one never can. Logs `reason`.
    static std::unique_ptr<EventHistory> unwritable(const std::string& file,
                                                    const std::string& reason, Log log);
    virtual ~EventHistory() = default;
    EventHistory(const EventHistory&) = delete;
    EventHistory& operator=(const EventHistory&) = delete;

    /// The last `max` events with all changes first, and all open ones. The oldest first. This and
    /// the next three must be called before `write`.
    virtual std::vector<Event> read(std::size_t max) const = 0;
    /// The latest time of an event that `read` leaves out.
    virtual std::optional<patroni::WallTime> left_out_until(std::size_t max) const = 0;
    /// The last `max` events with an outage since that time, the oldest first.
    virtual std::vector<Event> read_outages(patroni::WallTime since, std::size_t max) const = 0;
    virtual States read_states() const = 0;

    virtual void write(const Event& event) = 0;
    /// An empty text deletes the state.
    virtual void write_state(StateKey key, std::string json) = 0;
    /// Searches all events, also the pending ones. Its functions are called on another thread.
    virtual void search(Search search) = 0;

    /// Writes pending events now. `written` is called on another thread, even if the disk is full.
    virtual void flush(std::function<void()> written) = 0;

    /// Why the last write has failed; empty: it has not.
    virtual std::string failure() const = 0;
    virtual std::uint64_t size_bytes() const = 0;
    /// Those that did not fit into memory while the disk was full.
    virtual std::uint64_t lost_events() const = 0;

protected:
    EventHistory() = default;
};

}  // namespace console
