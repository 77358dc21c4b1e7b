#pragma once

#include <patroni/result.hpp>
#include <patroni/timestamp.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace console {

/// What code needs to know about an event of the kinds "leader" and "work".
struct EventFacts {
    bool is_switchover = false;
    bool is_failover = false;
    /// The longest possible time without a primary.
    std::optional<std::chrono::milliseconds> writes_down = {};
    std::string user = {};  ///< The user who announced the work.

    friend bool operator==(const EventFacts&, const EventFacts&) = default;
};

struct Event {
    std::uint64_t id = 0;
    patroni::WallTime at{};
    std::optional<patroni::WallTime> ended = {};
    std::string store;
    std::string cluster = {};  ///< Empty: the DCS itself.
    std::string kind;          ///< See `event_kinds`.
    std::string member = {};   ///< Or the lost host.
    bool is_critical = false;
    std::string text = {};  ///< Only for people.
    EventFacts facts = {};
};

/// Stores events in an SQLite database. A thread writes them once a second, so a slow disk does not
/// delay the pages. Problems are deleted after 90 days.
class EventHistory {
public:
    using Log = std::function<void(const std::string&)>;

    /// Creates the file if necessary. A damaged history is renamed and replaced. While the disk is
    /// full or read-only, events stay in memory. Both are logged. Error config: another process
    /// uses the file, or it is from a later version or another program; then it stays as it is.
    static patroni::Result<std::unique_ptr<EventHistory>> open(const std::string& file, Log log);
    virtual ~EventHistory() = default;
    EventHistory(const EventHistory&) = delete;
    EventHistory& operator=(const EventHistory&) = delete;

    /// The last `max` events with all changes first, and all open ones. The oldest first. Must be
    /// called before `write`.
    virtual std::vector<Event> read(std::size_t max) const = 0;
    virtual void write(const Event& event) = 0;

    /// Writes pending events now. `written` is called on another thread, even if the disk is full.
    virtual void flush(std::function<void()> written) = 0;

    virtual std::uint64_t size_bytes() const = 0;
    /// Those that did not fit into memory while the disk was full.
    virtual std::uint64_t lost_events() const = 0;

protected:
    EventHistory() = default;
};

}  // namespace console
