#include "console/history/event_history.hpp"

#include "console/history/history_file.hpp"
#include "console/history/released_events.hpp"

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
constexpr std::chrono::seconds k_commit_interval{1};
/// After a failure, such as a full disk.
constexpr std::chrono::seconds k_retry{60};
constexpr std::chrono::hours k_cleanup_interval{24};
constexpr const char* k_cleanup = R"(
    DELETE FROM event
    WHERE kind NOT IN ('leader', 'change') AND at < (unixepoch() - 90 * 86400) * 1000000;
    DELETE FROM event_facts
    WHERE id NOT IN (SELECT id FROM event))";
constexpr const char* k_read = R"(
    SELECT id, at, ended, store, cluster, kind, member, critical, text,
           is_switchover, is_failover, writes_down_ms, user
    FROM event LEFT JOIN event_facts USING (id)
    WHERE id IN (SELECT id FROM event ORDER BY kind = 'change' DESC, id DESC LIMIT ?)
       OR id = (SELECT max(id) FROM event)
       OR (ended IS NULL AND kind <> 'leader')
    ORDER BY id)";

std::int64_t number_of(WallTime time) {
    return time.time_since_epoch().count();
}

void bind_text(sqlite3_stmt* statement, int column, const std::string& text) {
    sqlite3_bind_text(statement, column, text.data(), static_cast<int>(text.size()), SQLITE_STATIC);
}

/// `row` is one of `k_read`.
EventFacts read_facts(sqlite3_stmt* row, const Event& event) {
    if (sqlite3_column_type(row, 9) == SQLITE_NULL) {
        return facts_of_released(event);
    }
    EventFacts facts{.is_switchover = sqlite3_column_int(row, 9) != 0,
                     .is_failover = sqlite3_column_int(row, 10) != 0,
                     .user = text_at(row, 12)};
    if (sqlite3_column_type(row, 11) != SQLITE_NULL) {
        facts.writes_down = std::chrono::milliseconds(sqlite3_column_int64(row, 11));
    }
    return facts;
}

void bind_facts(sqlite3_stmt* put, std::int64_t id, const EventFacts& facts) {
    sqlite3_bind_int64(put, 1, id);
    sqlite3_bind_int(put, 2, facts.is_switchover ? 1 : 0);
    sqlite3_bind_int(put, 3, facts.is_failover ? 1 : 0);
    if (facts.writes_down) {
        sqlite3_bind_int64(put, 4, facts.writes_down->count());
    } else {
        sqlite3_bind_null(put, 4);
    }
    bind_text(put, 5, facts.user);
}

class SqliteHistory final : public EventHistory {
public:
    SqliteHistory(std::string name, std::optional<HistoryFile> file, Log log)
        : name_(std::move(name)), file_(std::move(file)), log_(std::move(log)) {}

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
        const Statement rows = prepare(file_->database.get(), k_read);
        sqlite3_bind_int64(rows.get(), 1, static_cast<std::int64_t>(max));
        std::vector<Event> events;
        while (sqlite3_step(rows.get()) == SQLITE_ROW) {
            Event event;
            event.id = static_cast<std::uint64_t>(sqlite3_column_int64(rows.get(), 0));
            event.at = WallTime(std::chrono::microseconds(sqlite3_column_int64(rows.get(), 1)));
            if (sqlite3_column_type(rows.get(), 2) != SQLITE_NULL) {
                event.ended =
                    WallTime(std::chrono::microseconds(sqlite3_column_int64(rows.get(), 2)));
            }
            event.store = text_at(rows.get(), 3);
            event.cluster = text_at(rows.get(), 4);
            event.kind = text_at(rows.get(), 5);
            event.member = text_at(rows.get(), 6);
            event.is_critical = sqlite3_column_int(rows.get(), 7) != 0;
            event.text = text_at(rows.get(), 8);
            event.facts = read_facts(rows.get(), event);
            events.push_back(std::move(event));
        }
        return events;
    }

    void write(const Event& event) override {
        const std::lock_guard lock(mutex_);
        if (!writer_.joinable()) {
            writer_ = std::thread([this] { run(); });
        }
        if (waiting_.size() < k_max_waiting) {
            waiting_.push_back(event);
        } else {
            ++lost_;
        }
    }

    void flush(std::function<void()> written) override {
        const std::lock_guard lock(mutex_);
        flushed_.push_back(std::move(written));
        wake_.notify_one();
    }

    std::uint64_t size_bytes() const override {
        std::error_code ignored;
        const auto size = std::filesystem::file_size(name_, ignored);
        return ignored ? 0 : size;
    }
    std::uint64_t lost_events() const override { return lost_; }

private:
    void run() {
        std::unique_lock lock(mutex_);
        for (bool is_last = false; !is_last;) {
            wake_.wait_for(lock, has_failed_ ? k_retry : k_commit_interval,
                           [this] { return is_ending_ || !flushed_.empty(); });
            is_last = is_ending_;
            std::vector<Event> events = std::exchange(waiting_, {});
            const auto flushed = std::exchange(flushed_, {});
            lock.unlock();
            const bool is_written = events.empty() || commit(events);
            for (const auto& written : flushed) {
                written();
            }
            lock.lock();
            if (!is_written) {
                events.insert(events.end(), waiting_.begin(), waiting_.end());
                waiting_ = std::move(events);
            }
            has_failed_ = !is_written;
        }
    }

    /// Called if the disk was full or read-only when the program started. New events get ids after
    /// those of earlier runs.
    bool open_late() {
        auto opened = open_history_file(name_, log_);
        if (!opened) {
            return false;
        }
        file_ = *std::move(opened);
        const Statement last = prepare(file_->database.get(), "SELECT max(id) FROM event");
        if (sqlite3_step(last.get()) == SQLITE_ROW) {
            earlier_ids_ = sqlite3_column_int64(last.get(), 0);
        }
        return true;
    }

    std::int64_t stored_id(const Event& event) const {
        return earlier_ids_ + static_cast<std::int64_t>(event.id);
    }

    void bind(sqlite3_stmt* put, const Event& event) const {
        sqlite3_bind_int64(put, 1, stored_id(event));
        sqlite3_bind_int64(put, 2, number_of(event.at));
        event.ended ? sqlite3_bind_int64(put, 3, number_of(*event.ended))
                    : sqlite3_bind_null(put, 3);
        bind_text(put, 4, event.store);
        bind_text(put, 5, event.cluster);
        bind_text(put, 6, event.kind);
        bind_text(put, 7, event.member);
        sqlite3_bind_int(put, 8, event.is_critical ? 1 : 0);
        bind_text(put, 9, event.text);
    }

    bool commit(const std::vector<Event>& events) {
        if (!file_ && !open_late()) {
            return false;
        }
        sqlite3* database = file_->database.get();
        if (const auto now = std::chrono::steady_clock::now(); now >= cleanup_at_) {
            cleanup_at_ = now + k_cleanup_interval;
            sqlite3_exec(database, k_cleanup, nullptr, nullptr, nullptr);
        }
        int code = sqlite3_exec(database, "BEGIN", nullptr, nullptr, nullptr);
        const Statement put =
            prepare(database, "INSERT OR REPLACE INTO event VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)");
        const Statement put_facts =
            prepare(database, "INSERT OR REPLACE INTO event_facts VALUES (?, ?, ?, ?, ?)");
        const auto run = [&](const Statement& statement) {
            if (code == SQLITE_OK && sqlite3_step(statement.get()) != SQLITE_DONE) {
                code = sqlite3_errcode(database);
            }
            sqlite3_reset(statement.get());
        };
        for (const Event& event : events) {
            bind(put.get(), event);
            run(put);
            if (event.facts != EventFacts()) {
                bind_facts(put_facts.get(), stored_id(event), event.facts);
                run(put_facts);
            }
        }
        if (code == SQLITE_OK) {
            code = sqlite3_exec(database, "COMMIT", nullptr, nullptr, nullptr);
        }
        if (code != SQLITE_OK) {
            const std::string reason = sqlite3_errmsg(database);
            sqlite3_exec(database, "ROLLBACK", nullptr, nullptr, nullptr);
            if (!has_failed_) {
                log_(name_ + ": " + reason + "; events stay in memory");
            }
        }
        return code == SQLITE_OK;
    }

    std::string name_;
    /// Only the writer uses it after the first `write`. nullopt: not opened yet.
    std::optional<HistoryFile> file_;
    std::int64_t earlier_ids_ = 0;
    Log log_;
    std::mutex mutex_;  ///< For `waiting_`, `flushed_` and `is_ending_`.
    std::condition_variable wake_;
    std::vector<Event> waiting_;
    std::vector<std::function<void()>> flushed_;
    bool is_ending_ = false;
    bool has_failed_ = !file_;
    std::chrono::steady_clock::time_point cleanup_at_{};
    std::atomic<std::uint64_t> lost_ = 0;
    std::thread writer_;
};

}  // namespace

patroni::Result<std::unique_ptr<EventHistory>> EventHistory::open(const std::string& file,
                                                                  Log log) {
    auto opened = open_history_file(file, log);
    if (!opened && !lacks_disk_space(opened.error())) {
        return std::move(opened).error();
    }
    if (!opened) {
        log(file + ": " + opened.error().code.message() + "; events stay in memory");
    }
    return std::unique_ptr<EventHistory>(std::make_unique<SqliteHistory>(
        file, opened ? std::optional(*std::move(opened)) : std::nullopt, std::move(log)));
}

}  // namespace console
