#include "monitor/notice_log.hpp"

#include <gmock/gmock.h>

#include <memory>

namespace patroni::monitor {
namespace {

class NoticeLogTest : public ::testing::Test {
protected:
    LogLevel write(const char* server, const Notice& notice) {
        EXPECT_TRUE(log_.admit(notice));
        log_.write(server, notice);
        return last_.level;
    }

    LogEvent last_;
    NoticeLog log_{{LogLevel::debug, [this](const LogEvent& event) { last_ = event; }}};
};

TEST_F(NoticeLogTest, WarnsOnceOfEachCrash) {
    const Notice crash{"WARNING", "57P02", "terminating connection because of crash"};
    EXPECT_EQ(write("db1:5432", crash), LogLevel::warning);
    EXPECT_EQ(write("db1:5432", crash), LogLevel::debug);
    EXPECT_EQ(write("db2:5432", crash), LogLevel::warning);
    log_.on_session_opened("db1:5432");
    EXPECT_EQ(write("db1:5432", crash), LogLevel::warning);
    EXPECT_EQ(write("db2:5432", crash), LogLevel::debug);
}

TEST_F(NoticeLogTest, HasEachNoticeOfAStatementWithItsLevel) {
    for (int repeat = 0; repeat < 2; ++repeat) {
        EXPECT_EQ(write("db1:5432", {"WARNING", "01000", "low stock"}), LogLevel::warning);
        EXPECT_EQ(write("db1:5432", {"NOTICE", "00000", "skipping"}), LogLevel::info);
        EXPECT_EQ(write("db1:5432", {"DEBUG", "00000", "step"}), LogLevel::debug);
    }
}

TEST_F(NoticeLogTest, EscapesTheTextOfTheServer) {
    write("db1:5432", {"NOTICE\r", "00000", "a\n\x1b[2J"});
    EXPECT_EQ(last_.message, R"(PostgreSQL on db1:5432: NOTICE\r: a\n\x1b[2J)");
}

TEST(NoticeRoute, IgnoresAKeyWithoutARoute) {
    int received = 0;
    auto route = std::make_unique<NoticeRoute>([&](const Notice&) { ++received; });
    const void* key = route.get();
    NoticeRoute::deliver(key, {});
    NoticeRoute::deliver(nullptr, {});
    NoticeRoute::deliver(&received, {});
    route.reset();
    NoticeRoute::deliver(key, {});  // NOLINT(clang-analyzer-cplusplus.NewDelete)
    EXPECT_EQ(received, 1);
}

}  // namespace
}  // namespace patroni::monitor
