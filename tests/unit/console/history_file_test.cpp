// `patctl serve --history` must not change files that are not its own.
#include "console/history/event_history.hpp"
#include "support/own_file.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <functional>
#include <iterator>
#include <map>
#include <sqlite3.h>
#include <sys/stat.h>
#include <unistd.h>

namespace console {
namespace {

namespace fs = std::filesystem;
using testing::AllOf;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

std::string bytes_of(const fs::path& file) {
    std::ifstream stream(file, std::ios::binary);
    return {std::istreambuf_iterator<char>(stream), {}};
}

void execute(const fs::path& file, const std::string& sql) {
    sqlite3* database = nullptr;
    ASSERT_EQ(sqlite3_open(file.c_str(), &database), SQLITE_OK);
    EXPECT_EQ(sqlite3_exec(database, sql.c_str(), nullptr, nullptr, nullptr), SQLITE_OK)
        << sqlite3_errmsg(database);
    sqlite3_close(database);
}

class GivenHistory : public testing::Test {
protected:
    GivenHistory() {
        fs::remove_all(folder_);
        fs::create_directory(folder_);
    }
    ~GivenHistory() override { fs::remove_all(folder_); }

    /// Names, hashes and modification times of all files in the directory.
    std::map<std::string, std::pair<std::size_t, fs::file_time_type>> seen() const {
        std::map<std::string, std::pair<std::size_t, fs::file_time_type>> all;
        for (const auto& one : fs::recursive_directory_iterator(folder_)) {
            const std::string bytes = one.is_regular_file() ? bytes_of(one.path()) : "";
            all[one.path()] = {std::hash<std::string>()(bytes), fs::last_write_time(one.path())};
        }
        return all;
    }
    patroni::Result<std::unique_ptr<EventHistory>> open(const fs::path& file) {
        return EventHistory::open(file, [this](const std::string& line) { logged_ += line; });
    }
    /// Opens a file that must be rejected, and returns the error.
    std::string refusal() {
        const auto before = seen();
        const auto history = open(file_);
        EXPECT_FALSE(history);
        EXPECT_EQ(seen(), before);
        EXPECT_EQ(logged_, "");
        return history ? "" : to_line(history.error());
    }
    std::vector<Event> events(const fs::path& file) {
        const auto history = open(file);
        EXPECT_TRUE(history) << to_line(history.error());
        return history ? (*history)->read(10) : std::vector<Event>();
    }
    void copy_released(const std::string& name) const {
        for (const char* end : {"", "-wal"}) {
            const fs::path file = PATRONI_TEST_DATA "/history/" + name + end;
            if (fs::exists(file)) {
                fs::copy_file(file, file_.string() + end);
            }
        }
    }

    fs::path folder_ = patroni::testing::own_file("named");
    fs::path file_ = folder_ / "it's 100%.db";  // The name must be escaped in SQLite's URI.
    std::string logged_;
};

TEST_F(GivenHistory, OfAnotherProgramStaysAsItIs) {
    for (const std::string sql : {
             "create table event(id integer primary key, title text, kind text, at integer)",
             "create table event(id integer primary key, at, kind); pragma user_version=1",
             "create table history(id integer primary key); pragma user_version=1",
             "create table event(at); insert into event values (1); pragma journal_mode=wal",
             "pragma user_version=1",
             "pragma application_id=7",
             "create view event as select 1",
         }) {
        fs::remove(file_);
        execute(file_, sql);
        EXPECT_THAT(refusal(), AllOf(HasSubstr("name another file"), HasSubstr(file_.string())))
            << sql;
    }
}

TEST_F(GivenHistory, WithOurTableAndAnotherOneIsNotOurs) {
    copy_released("closed.db");
    execute(file_, "create table invoice(id)");
    EXPECT_THAT(refusal(), HasSubstr("name another file"));
}

TEST_F(GivenHistory, ThatAnotherProgramWritesIsRefused) {
    for (const std::string mode : {"wal", "delete"}) {
        fs::remove_all(folder_);
        fs::create_directory(folder_);
        sqlite3* writer = nullptr;
        ASSERT_EQ(sqlite3_open(file_.c_str(), &writer), SQLITE_OK);
        const std::string sql = "pragma journal_mode=" + mode +
                                "; create table event(id, at, kind); begin immediate; "
                                "insert into event values (1, 1, 'private')";
        ASSERT_EQ(sqlite3_exec(writer, sql.c_str(), nullptr, nullptr, nullptr), SQLITE_OK);
        EXPECT_THAT(refusal(), HasSubstr("name another file")) << mode;
        EXPECT_EQ(sqlite3_exec(writer, "commit", nullptr, nullptr, nullptr), SQLITE_OK);
        sqlite3_close(writer);
    }
}

TEST_F(GivenHistory, ThatIsNoDatabaseStaysAsItIs) {
    for (const std::string text :
         {"my notes", "SQLite format 3 is what I read about today", "\n"}) {
        std::ofstream(file_) << text;
        EXPECT_THAT(refusal(), HasSubstr("name another file"));
    }
    std::ofstream(file_) << "SQLite format 3" << '\0' << std::string(5000, 'x');
    EXPECT_THAT(refusal(), HasSubstr("name another file"));
}

TEST_F(GivenHistory, IsRefusedWithAReason) {
    fs::create_directory(file_);
    EXPECT_THAT(refusal(), HasSubstr("is a directory"));
    fs::remove(file_);
    ASSERT_EQ(mkfifo(file_.c_str(), 0600), 0);
    EXPECT_THAT(refusal(), HasSubstr("not a regular file"));
    fs::remove(file_);
    file_ = folder_ / "missing/history.db";
    EXPECT_THAT(refusal(), HasSubstr("no directory " + (folder_ / "missing").string()));
}

TEST_F(GivenHistory, ThatIsEmptyIsUsed) {
    std::ofstream(file_) << "";
    EXPECT_THAT(events(file_), IsEmpty());
    EXPECT_EQ(bytes_of(file_).substr(0, 15), "SQLite format 3");
    EXPECT_EQ(logged_, "");
}

TEST_F(GivenHistory, WithoutAMarkIsOpenedWholeAndGetsIt) {
    constexpr std::size_t k_mark_offset = 68;
    for (const std::string name : {"closed.db", "killed.db"}) {
        fs::remove_all(folder_);
        fs::create_directory(folder_);
        copy_released(name);
        EXPECT_EQ(bytes_of(file_).substr(k_mark_offset, 4), std::string(4, '\0'));
        for (int run = 0; run < 2; ++run) {
            const auto found = events(file_);
            ASSERT_THAT(found, SizeIs(3)) << name;
            EXPECT_TRUE(found[0].ended);
            EXPECT_EQ(found[1].text, "pg2 leads");
            EXPECT_EQ(bytes_of(file_).substr(k_mark_offset, 4), "ptHi");
        }
        EXPECT_EQ(logged_, "");
    }
}

TEST_F(GivenHistory, OfAnEarlierReleaseHasTheFactsOfItsSentences) {
    copy_released("closed.db");
    execute(file_, R"(
        insert into event values
        (11, 1, null, 'eu1', 'demo', 'leader', 'b', 0, 'Failover from a to b; the leader lock was free for 3.0 s'),
        (12, 2, 9, 'eu1', 'demo', 'work', 'b', 0, 'anna: works on b until 14:30 UTC'))");
    events(file_);
    // After a downgrade, the earlier release writes to the same file.
    execute(file_, R"(
        insert into event values
        (13, 3, null, 'eu1', 'demo', 'leader', 'a', 0, 'Switchover from b to a; no writes for up to 12.4 s'),
        (14, 4, null, 'eu1', 'demo', 'leader', 'b', 0, 'Failover from a to b; nobody took writes for at most 7.1 s'))");
    const auto found = events(file_);
    ASSERT_THAT(found, SizeIs(7));
    EXPECT_TRUE(found[3].facts == EventFacts{.is_failover = true});
    EXPECT_EQ(found[4].facts.user, "anna");
    EXPECT_TRUE(found[5].facts.is_switchover);
    EXPECT_EQ(found[5].facts.outage.value().length, std::chrono::milliseconds(12'400));
    EXPECT_EQ(found[6].facts.outage.value().limits.at_most, std::chrono::milliseconds(7'100));
}

TEST_F(GivenHistory, OfAnEarlierReleaseShowsOneLengthForAnOutage) {
    events(file_);
    execute(file_, R"(
        drop table unconfirmed_outage;
        insert into event values
        (1, 1, null, 'eu1', 'demo', 'leader', 'b', 0, 'Failover from a to b; no writes for 0.6 to 40.3 s; cause: x');
        insert into event_facts values (1, 0, 1, 40300, '');
        insert into event_details values (1, 1, 'a', 0, 0, 'x', '', 0);
        insert into outage_limits values (1, 600, 40300))");
    const Event found = events(file_).at(0);
    EXPECT_EQ(found.text, "Failover from a to b; no writes for up to 40.3 s; cause: x");
    EXPECT_EQ(found.facts.outage.value().limits.at_least, std::chrono::milliseconds(600));
    EXPECT_FALSE(found.facts.outage.value().is_unconfirmed);
}

TEST_F(GivenHistory, OfALaterReleaseIsRefused) {
    events(file_);
    execute(file_, "pragma user_version=2; create table more(id)");
    EXPECT_THAT(refusal(), HasSubstr("later version"));
}

TEST_F(GivenHistory, OfAKilledLaterReleaseIsRefused) {
    events(file_);
    sqlite3* later = nullptr;
    ASSERT_EQ(sqlite3_open(file_.c_str(), &later), SQLITE_OK);
    ASSERT_EQ(sqlite3_exec(later, "pragma user_version=2", nullptr, nullptr, nullptr), SQLITE_OK);
    // The database file still has version 1. Version 2 is in the WAL.
    const fs::path copy = folder_ / "copy.db";
    fs::copy_file(file_, copy);
    fs::copy_file(file_.string() + "-wal", copy.string() + "-wal");
    sqlite3_close(later);
    const auto history = open(copy);
    ASSERT_FALSE(history);
    EXPECT_THAT(to_line(history.error()), HasSubstr("later version"));
}

TEST_F(GivenHistory, OfOursThatIsBrokenGetsAnotherName) {
    const std::map<std::string, std::function<void(std::string&)>> accidents{
        {"half of it is missing", [](auto& bytes) { bytes.resize(bytes.size() / 2); }},
        {"all but its head is missing", [](auto& bytes) { bytes.resize(200); }},
        {"a page has other bytes", [](auto& bytes) { bytes.replace(4096, 2000, 2000, 'x'); }}};
    for (const std::string maker : {"without a mark", "now"}) {
        for (const auto& [accident, happen] : accidents) {
            if (maker != "now" && accident == "all but its head is missing") {
                continue;  // Nothing identifies the file as a history of patctl.
            }
            fs::remove_all(folder_);
            fs::create_directory(folder_);
            copy_released("closed.db");
            if (maker == "now") {
                events(file_);
            }
            std::string bytes = bytes_of(file_);
            happen(bytes);
            std::ofstream(file_, std::ios::binary) << bytes;
            logged_.clear();
            EXPECT_THAT(events(file_), IsEmpty()) << maker << ": " << accident;
            EXPECT_THAT(logged_, HasSubstr("a new one starts")) << maker << ": " << accident;
            const auto files = seen();
            EXPECT_TRUE(
                std::ranges::any_of(files,
                                    [&](const auto& one) {
                                        return one.first.find(".broken-") != std::string::npos &&
                                               one.second.first == std::hash<std::string>()(bytes);
                                    }))
                << maker << ": " << accident;
        }
    }
}

TEST_F(GivenHistory, ASymbolicLinkLeadsToTheSameOne) {
    copy_released("closed.db");
    const fs::path link = folder_ / "link.db";
    fs::create_symlink(file_, link);
    EXPECT_THAT(events(link), SizeIs(3));
    EXPECT_TRUE(fs::is_symlink(link));
    const auto history = open(file_);
    ASSERT_TRUE(history);
    const auto second = open(link);
    ASSERT_FALSE(second);
    EXPECT_THAT(to_line(second.error()), HasSubstr("process " + std::to_string(getpid())));
}

TEST_F(GivenHistory, ALockOfAnotherProgramStaysAsItIs) {
    std::ofstream(file_.string() + ".lock") << "held by backup\n";
    EXPECT_THAT(refusal(), HasSubstr(".lock belongs to another program"));
}

}  // namespace
}  // namespace console
