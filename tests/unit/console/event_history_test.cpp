#include "console/history/event_history.hpp"

#include "support/own_file.hpp"

#include <gmock/gmock.h>

#include <chrono>
#include <csignal>
#include <filesystem>
#include <sys/resource.h>
#include <thread>
#include <unistd.h>

namespace console {
namespace {

using std::chrono::hours;
using testing::HasSubstr;
using testing::IsEmpty;

class HistoryFile : public testing::Test {
protected:
    HistoryFile() { remove_files(); }
    ~HistoryFile() override { remove_files(); }

    std::unique_ptr<EventHistory> open() {
        auto history =
            EventHistory::open(file_, [this](const std::string& line) { logged_ += line; });
        EXPECT_TRUE(history) << to_line(history.error());
        return history ? *std::move(history) : nullptr;
    }
    static Event event(std::uint64_t id, std::string kind = "lagging") {
        Event event{.id = id,
                    .at = std::chrono::time_point_cast<std::chrono::microseconds>(
                        std::chrono::system_clock::now()),
                    .store = "eu1",
                    .cluster = "demo",
                    .kind = std::move(kind)};
        event.text = "pg2: it's late";
        return event;
    }

    std::string folder_ = patroni::testing::own_file("history");
    std::string file_ = folder_ + "/history.db";
    std::string logged_;

private:
    void remove_files() const {
        std::filesystem::remove_all(folder_);
        std::filesystem::create_directory(folder_);
    }
};

TEST_F(HistoryFile, KeepsFactsWhateverTheTextIs) {
    Event change = event(1, "leader");
    change.facts = {.is_switchover = true,
                    .outage = Outage{change.at, std::chrono::milliseconds(2450), "pg1", true},
                    .cause = "switchover"};
    change.facts.outage->is_unconfirmed = true;
    change.facts.outage->limits = {std::chrono::milliseconds(900), std::chrono::milliseconds(2450)};
    Event work = event(2, "work");
    work.facts.user = "anna";
    {
        const auto history = open();
        history->write(change);
        history->write(work);
    }
    const auto found = open()->read(10);
    EXPECT_TRUE(found.at(0).facts == change.facts);
    EXPECT_TRUE(found.at(1).facts == work.facts);
}

TEST_F(HistoryFile, KeepsEvents) {
    Event first = event(1);
    {
        const auto history = open();
        EXPECT_THAT(history->read(10), IsEmpty());
        history->write(first);
        history->write(event(2, "leader"));
        first.ended = first.at + hours(1);
        history->write(first);
    }
    const auto events = open()->read(10);
    ASSERT_EQ(events.size(), 2U);
    EXPECT_EQ(events[0].ended, first.ended);
    EXPECT_EQ(events[0].text, "pg2: it's late");
    EXPECT_EQ(events[1].kind, "leader");
    EXPECT_EQ(open()->read(1).front().id, 2U) << "the newest";
}

TEST_F(HistoryFile, DeletesOldProblemsButNoLeaderChange) {
    {
        const auto history = open();
        for (Event old : {event(1), event(2, "leader")}) {
            old.at -= hours(24 * 100);
            history->write(old);
        }
    }
    open()->write(event(3));  // Old events are deleted once a day, before a write.
    const auto events = open()->read(10);
    ASSERT_EQ(events.size(), 2U);
    EXPECT_EQ(events[0].kind, "leader");
}

TEST_F(HistoryFile, ManyChangesHideNeitherWhatIsOpenNorTheNewest) {
    {
        const auto history = open();
        history->write(event(1));
        for (const std::uint64_t id : {2U, 3U, 4U}) {
            Event change = event(id, "change");
            change.ended = change.at;
            history->write(change);
        }
        history->write(event(5, "leader"));
    }
    const auto events = open()->read(2);
    ASSERT_EQ(events.size(), 4U);
    EXPECT_EQ(events.front().id, 1U);
    EXPECT_EQ(events.back().id, 5U) << "the next one is 6";
}

/// A file size limit simulates a full disk.
TEST_F(HistoryFile, WaitsWhileTheDiskIsFull) {
    open()->write(event(1));
    rlimit before{};
    ASSERT_EQ(getrlimit(RLIMIT_FSIZE, &before), 0);
    const rlimit full{.rlim_cur = 0, .rlim_max = before.rlim_max};
    const auto on_full = std::signal(SIGXFSZ, SIG_IGN);
    ASSERT_EQ(setrlimit(RLIMIT_FSIZE, &full), 0);
    auto history = open();
    EXPECT_EQ(setrlimit(RLIMIT_FSIZE, &before), 0);
    std::signal(SIGXFSZ, on_full);
    ASSERT_TRUE(history);
    EXPECT_THAT(logged_, HasSubstr(file_ + ": File too large; events stay in memory"));
    EXPECT_EQ(history->failure(), "File too large");
    Event late = event(1);
    late.text = "written late";
    history->write(late);
    history.reset();
    const auto events = open()->read(10);
    ASSERT_EQ(events.size(), 2U) << "the earlier one stays";
    EXPECT_EQ(events.back().text, "written late");
}

TEST_F(HistoryFile, BelongsToOneProcess) {
    const auto history = open();
    const auto second = EventHistory::open(file_, [](const std::string&) {});
    ASSERT_FALSE(second);
    EXPECT_THAT(to_line(second.error()), HasSubstr("process " + std::to_string(getpid())));
}

// A busy disk can delay one attempt. A longer interval fails all, because each has a new timer.
TEST_F(HistoryFile, LosesAtMostTheLastSecond) {
    bool has_survived = false;
    for (int attempt = 1; attempt <= 5 && !has_survived; ++attempt) {
        const std::string file = folder_ + "/history" + std::to_string(attempt) + ".db";
        const auto history = EventHistory::open(file, [](const std::string&) {});
        ASSERT_TRUE(history);
        (*history)->write(event(1));
        std::this_thread::sleep_for(std::chrono::milliseconds(1500));
        if (!std::filesystem::exists(file + "-wal")) {
            continue;
        }
        // The files of a killed process.
        const std::string copy = file + ".copy";
        std::filesystem::copy_file(file, copy);
        std::filesystem::copy_file(file + "-wal", copy + "-wal");
        const auto left = EventHistory::open(copy, [](const std::string&) {});
        ASSERT_TRUE(left);
        has_survived = (*left)->read(10).size() == 1;
    }
    EXPECT_TRUE(has_survived);
}

}  // namespace
}  // namespace console
