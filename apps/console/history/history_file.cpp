#include "console/history/history_file.hpp"

#include "base/text.hpp"
#include "base/url_encoding.hpp"
#include "base/wall_now.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fcntl.h>
#include <filesystem>
#include <optional>
#include <string_view>
#include <sys/file.h>
#include <unistd.h>

namespace console {
namespace {

namespace fs = std::filesystem;
using patroni::Descriptor;
using patroni::Error;
using patroni::ErrorKind;
using patroni::Result;

/// The application_id of our files: "ptHi". Those of the first releases have none.
constexpr int k_application_id = 0x70744869;
/// The user_version: the version of the table.
constexpr int k_version = 1;
constexpr std::string_view k_table =
    "CREATE TABLE event (id INTEGER PRIMARY KEY, at INTEGER NOT NULL, ended INTEGER,"
    " store TEXT NOT NULL, cluster TEXT NOT NULL, kind TEXT NOT NULL, member TEXT NOT NULL,"
    " critical INTEGER NOT NULL, text TEXT NOT NULL)";
/// These tables are created if they are missing, so they need no new version of the file.
/// A release inserts by position, so a released table never gets another column.
constexpr const char* k_later_tables = R"(
    CREATE TABLE IF NOT EXISTS event_facts (
        id INTEGER PRIMARY KEY,
        is_switchover INTEGER NOT NULL,
        is_failover INTEGER NOT NULL,
        writes_down_ms INTEGER,
        user TEXT NOT NULL);
    CREATE TABLE IF NOT EXISTS event_details (
        id INTEGER PRIMARY KEY,
        outage_began INTEGER,
        old_leader TEXT NOT NULL,
        is_planned INTEGER,
        is_crash INTEGER NOT NULL,
        cause TEXT NOT NULL,
        reason TEXT NOT NULL,
        is_estimate INTEGER NOT NULL);
    CREATE TABLE IF NOT EXISTS outage_limits (
        id INTEGER PRIMARY KEY,
        at_least_ms INTEGER NOT NULL,
        at_most_ms INTEGER);
    CREATE TABLE IF NOT EXISTS unconfirmed_outage (id INTEGER PRIMARY KEY);
    CREATE TABLE IF NOT EXISTS state (
        store TEXT NOT NULL,
        cluster TEXT NOT NULL,
        json TEXT NOT NULL,
        PRIMARY KEY (store, cluster));
    CREATE INDEX IF NOT EXISTS event_by_time ON event (at))";
/// SQLite moves the WAL into the database after 4 MB, so ours are smaller.
constexpr std::uintmax_t k_max_copied_bytes = 64 * 1024 * 1024;

Error refused(std::string reason, int code = 0) {
    return {.kind = ErrorKind::config,
            .code = {code, std::generic_category()},
            .message = std::move(reason)};
}

enum class Content { empty, history, later_history, other };

std::optional<std::string> query(sqlite3* database, const char* sql) {
    const Statement statement = prepare(database, sql);
    return sqlite3_step(statement.get()) == SQLITE_ROW ? std::optional(text_at(statement.get(), 0))
                                                       : std::nullopt;
}

/// Identifies a database by its application_id, or else by its tables.
Content content_of(sqlite3* database) {
    const auto number = [database](const char* sql) {
        return patroni::parse_integer<int>(query(database, sql).value_or("")).value_or(-1);
    };
    const int mark = number("PRAGMA application_id");
    const int version = number("PRAGMA user_version");
    if (mark == k_application_id) {
        return version > k_version ? Content::later_history : Content::history;
    }
    const auto tables = query(database,
                              "SELECT group_concat(sql, ';') FROM sqlite_master"
                              " WHERE name NOT LIKE 'sqlite\\_%' ESCAPE '\\'");
    const bool may_be_ours = mark == 0 && (version == 0 || version == k_version);
    return may_be_ours && tables == k_table              ? Content::history
           : may_be_ours && version == 0 && tables == "" ? Content::empty
                                                         : Content::other;
}

/// Reads only the file itself, without a lock or a WAL.
Content content_of_file(const std::string& file) {
    std::error_code ignored;
    if (fs::file_size(file, ignored) == 1) {
        return Content::other;  // SQLite treats one byte as an empty file.
    }
    sqlite3* opened = nullptr;
    sqlite3_open_v2(("file:" + patroni::percent_encode_path(file) + "?immutable=1").c_str(),
                    &opened, SQLITE_OPEN_READONLY | SQLITE_OPEN_URI, nullptr);
    const Database database(opened);
    // Needed to read a truncated file.
    sqlite3_exec(opened, "PRAGMA writable_schema=ON", nullptr, nullptr, nullptr);
    return content_of(opened);
}

/// For a database whose tables are still in the WAL, because its writer was killed. SQLite would
/// create files beside it, so it reads a copy.
Result<Content> content_with_wal(const std::string& file) {
    std::error_code error;
    std::string directory = (fs::temp_directory_path(error) / "patctl-XXXXXX").string();
    if (error || ::mkdtemp(directory.data()) == nullptr) {
        return refused("cannot create a temporary directory for a check: " + directory, errno);
    }
    const std::string copy = directory + "/copy.db";
    for (const char* end : {"", "-wal"}) {
        if (!error) {
            fs::copy_file(file + end, copy + end, error);
        }
    }
    sqlite3* opened = nullptr;
    sqlite3_open_v2(copy.c_str(), &opened, SQLITE_OPEN_READWRITE, nullptr);
    Database database(opened);
    const Content found = content_of(opened);
    database.reset();
    std::error_code ignored;
    fs::remove_all(directory, ignored);
    return error
               ? Result<Content>(Error{.kind = ErrorKind::config,
                                       .code = error,
                                       .message = "cannot copy it for a check: " + error.message()})
               : found;
}

Result<Content> inspect(const std::string& file) {
    std::error_code error;
    const fs::file_status status = fs::status(file, error);
    if (!fs::exists(status)) {
        const fs::path directory = fs::path(file).parent_path();
        return fs::is_directory(directory, error)
                   ? Result<Content>(Content::empty)
                   : refused("there is no directory " + directory.string());
    }
    if (!fs::is_regular_file(status)) {
        return refused(fs::is_directory(status) ? "it is a directory; name a file in it"
                                                : "it is not a regular file");
    }
    if (::access(file.c_str(), R_OK | W_OK) != 0) {
        const int code = errno;
        return refused(std::string("cannot read and write it: ") + std::strerror(code), code);
    }
    const Content found = content_of_file(file);
    const auto wal_size = fs::file_size(file + "-wal", error);
    return found != Content::empty || error || wal_size == 0            ? found
           : wal_size + fs::file_size(file, error) > k_max_copied_bytes ? Content::other
                                                                        : content_with_wal(file);
}

std::string refusal(Content content) {
    return content == Content::other
               ? "it is not recognized as a history of patctl; name another file"
           : content == Content::later_history ? "it was written by a later version of patctl"
                                               : "";
}

/// Returns an SQLite code. Sets `content` to what the file was before.
int open_database(const std::string& file, Database& database, Content& content) {
    sqlite3* opened = nullptr;
    int code =
        sqlite3_open_v2(file.c_str(), &opened, SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE, nullptr);
    database.reset(opened);
    const auto run = [&](const std::string& sql) {
        code =
            code == SQLITE_OK ? sqlite3_exec(opened, sql.c_str(), nullptr, nullptr, nullptr) : code;
    };
    run("PRAGMA synchronous=NORMAL; BEGIN IMMEDIATE");
    if (code == SQLITE_OK && query(opened, "PRAGMA quick_check(1)") != "ok") {
        return SQLITE_CORRUPT;
    }
    // The transaction excludes other writers, and includes the WAL.
    content = code == SQLITE_OK ? content_of(opened) : content;
    if (code != SQLITE_OK || !refusal(content).empty()) {
        return code;
    }
    if (content == Content::empty) {
        run(std::string(k_table));
    }
    if (query(opened, "PRAGMA application_id") != std::to_string(k_application_id)) {
        run("PRAGMA application_id=" + std::to_string(k_application_id) +
            "; PRAGMA user_version=" + std::to_string(k_version));
    }
    run(k_later_tables);
    run("COMMIT; PRAGMA journal_mode=WAL");
    return code;
}

std::error_code system_error(sqlite3* database, int code) {
    const int number = (code & 0xFF) == SQLITE_FULL       ? ENOSPC
                       : (code & 0xFF) == SQLITE_READONLY ? EROFS
                                                          : sqlite3_system_errno(database);
    return {number, std::generic_category()};
}

/// Renames a file and its WAL. Returns the new name, or an empty text after an error.
std::string move_away(const std::string& file) {
    const std::string name = file + ".broken-" + patroni::to_iso(patroni::wall_now()).substr(0, 19);
    std::error_code error;
    std::string other = name;
    for (int number = 2; fs::exists(other, error); ++number) {
        other = name + "-" + std::to_string(number);
    }
    fs::rename(file, other, error);
    if (error) {
        return {};
    }
    fs::rename(file + "-wal", other + "-wal", error);
    fs::remove(file + "-shm", error);
    return other;
}

/// Locks FILE.lock and writes our process id to it. SQLite's own lock would also exclude programs
/// that read or copy FILE. Error: config.
Result<Descriptor> lock_file(const std::string& file) {
    const std::string name = file + ".lock";
    const auto not_written = [&](int code) {
        return refused("cannot write " + name + ": " + std::strerror(code), code);
    };
    Descriptor lock(::open(name.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NONBLOCK, 0644));
    if (lock.number() < 0) {
        return not_written(errno);
    }
    const bool is_locked = ::flock(lock.number(), LOCK_EX | LOCK_NB) == 0;
    std::array<char, 16> text{};
    const ssize_t size = ::read(lock.number(), text.data(), text.size());
    const auto holder =
        patroni::trim({text.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0))});
    if (size < 0 || holder.find_first_not_of("0123456789") != holder.npos) {
        return refused(name + " belongs to another program");
    }
    if (!is_locked) {
        return refused("process " + std::string(holder) + " has it open", EBUSY);
    }
    const std::string own = std::to_string(::getpid()) + "\n";
    if (::ftruncate(lock.number(), 0) != 0 ||
        ::pwrite(lock.number(), own.data(), own.size(), 0) < 0) {
        return not_written(errno);
    }
    return lock;
}

}  // namespace

Statement prepare(sqlite3* database, const char* sql) {
    sqlite3_stmt* statement = nullptr;
    sqlite3_prepare_v2(database, sql, -1, &statement, nullptr);
    return Statement(statement);
}

std::string text_at(sqlite3_stmt* row, int column) {
    const auto* text = reinterpret_cast<const char*>(sqlite3_column_text(row, column));
    return text != nullptr
               ? std::string(text, static_cast<std::size_t>(sqlite3_column_bytes(row, column)))
               : std::string();
}

Result<HistoryFile> open_history_file(const std::string& named,
                                      const std::function<void(const std::string&)>& log) {
    // Symbolic links lead to the same lock.
    std::error_code error;
    const fs::path real = fs::weakly_canonical(fs::absolute(named), error);
    const std::string file = error ? named : real.string();
    const auto failed = [&named](const std::string& reason, std::error_code code = {}) {
        return Error{.kind = ErrorKind::config,
                     .code = code,
                     .message = "cannot use this file for the history: " + reason,
                     .endpoint = named};
    };
    auto content = inspect(file);
    if (!content) {
        return failed(content.error().message, content.error().code);
    }
    if (const std::string reason = refusal(*content); !reason.empty()) {
        return failed(reason);
    }
    auto lock = lock_file(file);
    if (!lock) {
        return failed(lock.error().message, lock.error().code);
    }
    Database database;
    int code = open_database(file, database, *content);
    if (code == SQLITE_CORRUPT || code == SQLITE_NOTADB) {
        database.reset();
        if (const std::string other = move_away(file); !other.empty()) {
            log(file + ": the history was damaged, and is now " + other + "; a new one starts");
            code = open_database(file, database, *content);
        }
    }
    if (code != SQLITE_OK) {
        return database ? failed(sqlite3_errmsg(database.get()), system_error(database.get(), code))
                        : failed("it is damaged");
    }
    if (const std::string reason = refusal(*content); !reason.empty()) {
        return failed(reason);
    }
    return HistoryFile{file, *std::move(lock), std::move(database)};
}

bool is_in_use(const Error& error) {
    return error.code == std::errc::device_or_resource_busy;
}

bool lacks_disk_space(const Error& error) {
    constexpr std::array k_codes{ENOSPC, EDQUOT, EFBIG, EROFS};
    return error.code.category() == std::generic_category() &&
           std::ranges::count(k_codes, error.code.value()) > 0;
}

}  // namespace console
