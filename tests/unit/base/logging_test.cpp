#include "base/logging.hpp"

#include "base/clock.hpp"

#include <gtest/gtest.h>

#include <optional>

namespace patroni {
namespace {

class RequestLog : public ::testing::Test {
protected:
    RequestLog() { use_virtual_time(&time_); }
    ~RequestLog() override { use_virtual_time(nullptr); }

    bool warns(const char* server, const char* path, std::optional<Error> error) {
        bool has_warned = false;
        write_log({LogLevel::warning, [&](const LogEvent&) { has_warned = true; }},
                  {.endpoint = server, .method = "GET", .path = path, .error = std::move(error)},
                  causes_);
        return has_warned;
    }

    const Error refused_{.kind = ErrorKind::connect_refused, .delivery = Delivery::not_sent};
    const Error hung_{.kind = ErrorKind::timeout, .delivery = Delivery::may_have_been_sent};
    VirtualTime time_{};
    WarningCauses causes_;
};

TEST_F(RequestLog, WarnsOfEachServerAndEachKindOfFailure) {
    EXPECT_TRUE(warns("db1", "/patroni", refused_));
    EXPECT_TRUE(warns("db2", "/patroni", refused_));
    EXPECT_TRUE(warns("db1", "/patroni", Error{.kind = ErrorKind::tls}));
    EXPECT_FALSE(warns("db1", "/patroni", Error{.kind = ErrorKind::cancelled}));
    EXPECT_FALSE(warns("db2", "/patroni", std::nullopt));
    EXPECT_FALSE(warns("db1", "/patroni", refused_));
    EXPECT_TRUE(warns("db2", "/patroni", refused_));
}

TEST_F(RequestLog, WarnsOnceOfAHungPathWhileAnotherResponds) {
    EXPECT_TRUE(warns("db1", "/cluster", hung_));
    warns("db1", "/patroni", std::nullopt);
    EXPECT_FALSE(warns("db1", "/cluster", hung_));
    warns("db1", "/cluster", std::nullopt);
    EXPECT_TRUE(warns("db1", "/cluster", hung_));
}

TEST_F(RequestLog, WarnsAgainOnlyAfterALongTimeWithoutThatFailure) {
    EXPECT_TRUE(warns("db1", "/patroni", refused_));
    for (int repeat = 0; repeat < 3; ++repeat) {
        time_.steady += WarningCauses::k_max_silence;
        EXPECT_FALSE(warns("db1", "/patroni", refused_));
    }
    time_.steady += 2 * WarningCauses::k_max_silence;
    EXPECT_TRUE(warns("db1", "/patroni", refused_));
}

/// This would take minutes if each failure visited all others.
TEST_F(RequestLog, CopesWithManyFailingServers) {
    for (int server = 0; server < 100'000; ++server) {
        ASSERT_TRUE(causes_.begins(std::to_string(server), "refused"));
    }
}

}  // namespace
}  // namespace patroni
