#include "console/history/event_history.hpp"

#include "base/start_thread.hpp"
#include "console/history/event_rows.hpp"
#include "console/history/history_file.hpp"

#include <algorithm>
#include <atomic>
#include <chrono>
#include <condition_variable>
#include <filesystem>
#include <mutex>
#include <optional>
#include <thread>
#include <utility>

namespace console {
namespace {

using patroni::WallTime;

constexpr std::size_t k_max_waiting = 10'000;
constexpr std::size_t k_max_searches = 8;
constexpr std::chrono::seconds k_commit_interval{1};
/// After a failure, such as a full disk.
constexpr std::chrono::seconds k_retry{60};
constexpr std::chrono::hours k_cleanup_interval{24};
constexpr const char* k_cleanup = R"(
    DELETE FROM event
    WHERE kind NOT IN ('leader', 'change', 'work') AND at < (unixepoch() - 90 * 86400) * 1000000;
    DELETE FROM event_facts
    WHERE id NOT IN (SELECT id FROM event);
    DELETE FROM outage_limits
    WHERE id NOT IN (SELECT id FROM event);
    DELETE FROM unconfirmed_outage
    WHERE id NOT IN (SELECT id FROM event);
    DELETE FROM event_details
    WHERE id NOT IN (SELECT id FROM event))";
constexpr const char* k_is_restored = R"((
    id IN (SELECT id FROM event ORDER BY kind = 'change' DESC, id DESC LIMIT ?)
    OR id = (SELECT max(id) FROM event)
    OR (ended IS NULL AND kind <> 'leader')
    OR (kind = 'work' AND at > (unixepoch() - 86400) * 1000000)))";

std::vector<Event> all_events(const Statement& rows) {
    std::vector<Event> events;
    while (sqlite3_step(rows.get()) == SQLITE_ROW) {
        events.push_back(event_at(rows.get()));
    }
    return events;
}

class SqliteHistory final : public EventHistory {
public:
    SqliteHistory(std::string name, HistoryFile file, Log log)
        : name_(std::move(name)), file_(std::move(file)), log_(std::move(log)) {}

    SqliteHistory(std::string name, const std::string& failure, Log log)
        : name_(std::move(name)), log_(std::move(log)) {
        set_failure(failure);
    }

    ~SqliteHistory() override {
        {
            const std::lock_guard lock(mutex_);
            is_ending_ = true;
        }
        wake_.notify_one();
        if (writer_.joinable()) {
            writer_.join();
        }
    }

    std::vector<Event> read(std::size_t max) const override {
        if (!file_) {
            return {};
        }
        const Statement rows =
            select_events(database(), std::string("WHERE ") + k_is_restored + " ORDER BY id");
        bind_all(rows, static_cast<std::int64_t>(max));
        return all_events(rows);
    }

    std::optional<WallTime> left_out_until(std::size_t max) const override {
        if (!file_) {
            return std::nullopt;
        }
        const Statement rows = select_events(
            database(), std::string("WHERE NOT ") + k_is_restored + " ORDER BY at DESC LIMIT 1");
        bind_all(rows, static_cast<std::int64_t>(max));
        const auto events = all_events(rows);
        return events.empty() ? std::nullopt : std::optional(events.front().at);
    }

    std::vector<Event> read_outages(WallTime since, std::size_t max) const override {
        if (!file_) {
            return {};
        }
        const Statement rows =
            select_events(database(), "WHERE kind = 'leader' AND at >= ? ORDER BY id DESC LIMIT ?");
        bind_all(rows, since, static_cast<std::int64_t>(max));
        auto events = all_events(rows);
        std::erase_if(events, [](const Event& event) { return !event.facts.outage; });
        std::ranges::reverse(events);
        return events;
    }

    States read_states() const override {
        States states;
        const Statement rows =
            file_ ? prepare(database(), "SELECT store, cluster, json FROM state") : nullptr;
        while (rows && sqlite3_step(rows.get()) == SQLITE_ROW) {
            states[{text_at(rows.get(), 0), text_at(rows.get(), 1)}] = text_at(rows.get(), 2);
        }
        return states;
    }

    void write(const Event& event) override {
        const auto lock = lock_for_writer();
        if (waiting_.size() < k_max_waiting) {
            waiting_.push_back(event);
        } else {
            ++lost_;
        }
    }

    void write_state(StateKey key, std::string json) override {
        const auto lock = lock_for_writer();
        waiting_states_[std::move(key)] = std::move(json);
    }

    void flush(std::function<void()> written) override {
        const auto lock = lock_for_writer();
        flushed_.push_back(std::move(written));
        wake_.notify_one();
    }

    void search(Search search) override {
        auto lock = lock_for_writer();
        if (searches_.size() >= k_max_searches || !failure_.empty()) {
            lock.unlock();
            return search.done(std::nullopt);
        }
        searches_.push_back(std::move(search));
        wake_.notify_one();
    }

    std::string failure() const override {
        const std::lock_guard lock(mutex_);
        return failure_;
    }

    std::uint64_t size_bytes() const override {
        std::error_code ignored;
        const auto size = std::filesystem::file_size(name_, ignored);
        return ignored ? 0 : size;
    }
    std::uint64_t lost_events() const override { return lost_; }

private:
    sqlite3* database() const { return file_->database.get(); }

    std::unique_lock<std::mutex> lock_for_writer() {
        std::unique_lock lock(mutex_);
        if (!writer_.joinable()) {
            writer_ = patroni::start_thread([this] { run(); });
        }
        return lock;
    }

    void set_failure(const std::string& reason) {
        std::unique_lock lock(mutex_);
        const bool is_new = std::exchange(failure_, reason).empty() && !reason.empty();
        lock.unlock();
        if (is_new) {
            log_((name_.empty() ? "" : name_ + ": ") + reason + "; events stay in memory");
        }
    }

    void run() {
        std::unique_lock lock(mutex_);
        for (bool is_last = false; !is_last;) {
            wake_.wait_for(lock, failure_.empty() ? k_commit_interval : k_retry, [this] {
                return is_ending_ || !flushed_.empty() || !searches_.empty();
            });
            is_last = is_ending_;
            std::vector<Event> events = std::exchange(waiting_, {});
            States states = std::exchange(waiting_states_, {});
            const auto flushed = std::exchange(flushed_, {});
            std::optional<Search> search;  // Only one, because a change may be waiting.
            if (!searches_.empty()) {
                search = std::move(searches_.front());
                searches_.erase(searches_.begin());
            }
            lock.unlock();
            const bool is_written = (events.empty() && states.empty()) || commit(events, states);
            for (const auto& written : flushed) {
                written();
            }
            if (search) {
                search->done(is_written && file_ ? std::optional(find(*search)) : std::nullopt);
            }
            lock.lock();
            if (!is_written) {
                events.insert(events.end(), waiting_.begin(), waiting_.end());
                waiting_ = std::move(events);
                waiting_states_.merge(states);
            }
        }
    }

    std::vector<Event> find(const Search& search) const {
        const Statement rows =
            select_events(database(), "WHERE at <= ? * 1000 + 999 ORDER BY at DESC");
        bind_all(rows, search.before.milliseconds);
        std::vector<Event> found;
        while (sqlite3_step(rows.get()) == SQLITE_ROW) {
            Event event = event_at(rows.get());
            // Events of the same millisecond are ordered by their ids.
            if (found.size() >= search.max &&
                (found.empty() ||
                 event.position().milliseconds < found.back().position().milliseconds)) {
                break;
            }
            if (event.position() < search.before && search.matches(event)) {
                found.push_back(std::move(event));
            }
        }
        std::ranges::sort(found, std::greater<>(), &Event::position);
        found.resize(std::min(found.size(), search.max));
        return found;
    }

    /// Called if the file could not be opened when the program started. New events get ids after
    /// those of earlier runs.
    bool open_late() {
        if (name_.empty()) {
            return false;
        }
        auto opened = open_history_file(name_, log_);
        if (!opened) {
            return false;
        }
        file_ = *std::move(opened);
        const Statement last = prepare(database(), "SELECT max(id) FROM event");
        if (sqlite3_step(last.get()) == SQLITE_ROW) {
            earlier_ids_ = sqlite3_column_int64(last.get(), 0);
        }
        return true;
    }

    /// Returns the error; empty: there is none.
    std::string write_all(const std::vector<Event>& events, const States& states) const {
        EventWriter writer(database());
        const Statement put = prepare(database(), "INSERT OR REPLACE INTO state VALUES (?, ?, ?)");
        const Statement erase =
            prepare(database(), "DELETE FROM state WHERE store = ? AND cluster = ? AND ? = ''");
        const bool is_written =
            std::ranges::all_of(events,
                                [&](const Event& event) {
                                    const auto id = static_cast<std::int64_t>(event.id);
                                    return writer.write(earlier_ids_ + id, event);
                                }) &&
            std::ranges::all_of(states, [&](const auto& state) {
                const auto& [key, json] = state;
                const Statement& statement = json.empty() ? erase : put;
                bind_all(statement, key.first, key.second, json);
                return run_once(statement);
            });
        return is_written ? "" : sqlite3_errmsg(database());
    }

    bool commit(const std::vector<Event>& events, const States& states) {
        if (!file_ && !open_late()) {
            return false;
        }
        const auto execute = [this](const char* sql) {
            return sqlite3_exec(database(), sql, nullptr, nullptr, nullptr) == SQLITE_OK;
        };
        if (const auto now = std::chrono::steady_clock::now(); now >= cleanup_at_) {
            cleanup_at_ = now + k_cleanup_interval;
            execute(k_cleanup);
        }
        std::string reason =
            execute("BEGIN") ? write_all(events, states) : sqlite3_errmsg(database());
        if (reason.empty() && !execute("COMMIT")) {
            reason = sqlite3_errmsg(database());
        }
        if (!reason.empty()) {
            execute("ROLLBACK");
        }
        set_failure(reason);
        return reason.empty();
    }

    std::string name_;
    /// Only the writer uses it after the first `write`. nullopt: not opened yet.
    std::optional<HistoryFile> file_;
    std::int64_t earlier_ids_ = 0;
    Log log_;
    std::condition_variable wake_;
    mutable std::mutex mutex_;  ///< For the members up to `failure_`.
    States waiting_states_;
    std::vector<Search> searches_;
    std::vector<Event> waiting_;
    std::vector<std::function<void()>> flushed_;
    bool is_ending_ = false;
    std::string failure_;
    std::chrono::steady_clock::time_point cleanup_at_{};
    std::atomic<std::uint64_t> lost_ = 0;
    std::thread writer_;
};

}  // namespace

patroni::Result<std::unique_ptr<EventHistory>> EventHistory::open(const std::string& file,
                                                                  Log log) {
    auto opened = open_history_file(file, log);
    if (opened) {
        return std::unique_ptr<EventHistory>(
            std::make_unique<SqliteHistory>(file, *std::move(opened), std::move(log)));
    }
    if (lacks_disk_space(opened.error())) {
        return unwritable(file, opened.error().code.message(), std::move(log));
    }
    return std::move(opened).error();
}

std::unique_ptr<EventHistory> EventHistory::unwritable(const std::string& file,
                                                       const std::string& reason, Log log) {
    return std::make_unique<SqliteHistory>(file, reason, std::move(log));
}

}  // namespace console
